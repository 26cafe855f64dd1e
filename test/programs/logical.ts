/** Variants, bugs and imitations of the logical clocks, as edits of their JavaScript solutions. They run in this process. */
import { launchInProcess } from './examples.ts';

type Name = 'lamport-clock' | 'vector-clock';
type Edit = readonly [text: string, replacement: string];

export const launchLogical = (name: Name, edits: readonly Edit[]) => launchInProcess(`solutions/${name}.mjs`, ...edits);

const maximum = 'this.time = Math.max(this.time, message.time);';
const merge = 'for (const key of Object.keys(vector))';
const instead = (report: string): Edit => ['this.report(this.time)', `this.report(${report})`];
const onReceipt = (code: string): Edit => [');\n    this.tick();\n  }', `);\n    ${code}\n  }`];
const beforeSend = (code: string): Edit => ['onSend(peer) {\n    this.tick();', `onSend(peer) {\n    ${code}`];

export const logicalVariants: Readonly<Record<Name, Readonly<Record<string, readonly Edit[]>>>> = {
  'lamport-clock': {
    'every event ticks first': [],
    'a receipt does not tick': [onReceipt('')],
    'a start at 1, and a tick after each event': [
      ['time = 0', 'time = 1'],
      ['this.time += 1;\n    this.report(this.time);', 'this.report(this.time++);'],
    ],
    'a tick after each event, but none for a receipt': [
      ['this.time += 1;\n    this.report(this.time);', 'this.report(this.time++);'],
      onReceipt(''),
    ],
    'another step on each node': [['+= 1', '+= 4 + 2 * this.id']],
    'the id breaks ties': [instead('[this.time, this.id]')],
    'the id as a fraction': [instead('this.time + this.id / 10')],
  },
  'vector-clock': {
    'a list': [],
    'a receipt does not tick': [onReceipt('')],
    'a map without the zeros': [
      ['this.nodes.map(() => 0)', '{ [this.id]: 0 }'],
      ['this.id - 1', 'this.id'],
    ],
    'a start at 1, and a step of 2': [
      ['() => 0', '() => 1'],
      ['+= 1', '+= 2'],
    ],
    'a tick after each event': [
      ['() => 0', '(id) => (id === this.id ? 1 : 0)'],
      [
        'this.vector[this.own] += 1;\n    this.report(this.vector);',
        'this.last = [...this.vector]; this.report(this.last); this.vector[this.own] += 1;',
      ],
      ['structuredClone(this.vector)', 'this.last'],
      ['{ vector: this.vector }', '{ vector: this.last }'],
    ],
  },
};

/** Each row has the first stage that the bug fails, and a part of the explanation. */
export const logicalBugs: readonly (readonly [Name, bug: string, stage: string, says: RegExp, ...Edit[]])[] = [
  ['lamport-clock', 'takes no maximum', 'two-nodes', /lamport.*takes the maximum/, [maximum, '']],
  [
    'lamport-clock',
    'copies the time of a message',
    'two-nodes',
    /never goes back/,
    [maximum, 'this.time = Number(message.time);'],
  ],
  ['lamport-clock', 'does not tick before a send', 'two-nodes', /also a send/, beforeSend('this.report(this.time);')],
  [
    'lamport-clock',
    'reports a receipt without a tick',
    'two-nodes',
    /do not report/,
    onReceipt('this.report(this.time);'),
  ],
  [
    'lamport-clock',
    'sends the time before the tick',
    'two-nodes',
    /lamport.*receives from.*timestamp of its send/,
    ['time: this.time', 'time: this.time - 1'],
  ],
  ['lamport-clock', 'puts the id first', 'two-nodes', /lamport/, instead('[this.id, this.time]')],
  ['lamport-clock', 'sends to every node', 'chains', /events.*exactly one/, ['this.send(peer, ', 'this.broadcast(']],
  ['vector-clock', 'takes no maximum', 'two-nodes', /vector.*whole vector/, [merge, 'for (const key of [])']],
  [
    'vector-clock',
    'merges only the entry of the sender',
    'chains',
    /vector.*For every entry/,
    [merge, 'for (const key of [_ - 1])'],
  ],
  ['vector-clock', 'does not tick before a send', 'two-nodes', /also a send/, beforeSend('this.report(this.vector);')],
  [
    'vector-clock',
    'shares its vector',
    'recall',
    /recall.*must not change/,
    ['structuredClone(this.vector)', 'this.vector'],
  ],
  [
    'vector-clock',
    'copies the vector of a message',
    'two-nodes',
    /never goes back/,
    ['Math.max(this.vector[key] ?? 0, ', '('],
  ],
  [
    'vector-clock',
    'adds the vectors',
    'two-nodes',
    /concurrent/,
    ['Math.max(this.vector[key] ?? 0, ', '(this.vector[key] + '],
  ],
  [
    'vector-clock',
    'also ticks the entry of the sender',
    'two-nodes',
    /concurrent/,
    onReceipt('this.vector[_ - 1]++; this.tick();'),
  ],
  ['vector-clock', 'has the same entry for all nodes', 'two-nodes', /concurrent/, ['this.id - 1', '0']],
  [
    'vector-clock',
    'reports only its own entry',
    'two-nodes',
    /wrong form/,
    ['this.report(this.vector)', 'this.report(this.vector[this.own])'],
  ],
];

interface Counts {
  readonly id: number;
  readonly now: number;
  readonly clock: number;
  readonly step: number;
  readonly receipts: number;
}

/** Timestamps that need nothing from the messages. */
export const guesses: Readonly<Record<string, (counts: Counts) => number>> = {
  now: ({ now }) => now,
  clock: ({ clock }) => clock,
  step: ({ step }) => step,
  'step and id': ({ step, id }) => step * 10 ** id,
  'now, and a long time for each receipt': ({ now, receipts }) => now + 60e6 * receipts,
  'clock, doubled for each receipt': ({ clock, receipts }) => clock * 2 ** receipts,
  'step, and many for each receipt': ({ step, receipts }) => step + 1_000 * receipts,
};
