/**
 * Typical bugs of students, each as a small edit of a correct Python program, with the invariant under which it must
 * fail.
 */
import { copyFileSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export interface Bug {
  readonly assignment: string;
  readonly name: string;
  readonly invariant: string;
  /** A file of test/programs/prototype/. */
  readonly file: string;
  /** Each text occurs once in the file. */
  readonly edits: readonly (readonly [text: string, replacement: string])[];
}

type Row = readonly [name: string, invariant: string, ...edits: Bug['edits']];
const bugsOf = (assignment: string, file: string, rows: readonly Row[]): Bug[] =>
  rows.map(([name, invariant, ...edits]) => ({ assignment, name, invariant, file, edits }));

const priority = '(self.asked, self.id) < (message["time"], peer)';
const addHandler = (before: string, lines: readonly string[]) =>
  [before, `${lines.join('\n    ')}\n\n    ${before}`] as const;

const lockBugs: readonly Row[] = [
  ['has no tie-break, and replies', 'mutex.exclusion', [priority, 'self.asked < message["time"]']],
  ['has no tie-break, and defers', 'mutex.progress', [priority, 'self.asked <= message["time"]']],
  ['replies while inside', 'mutex.exclusion', ['self.state == "held" or ', '']],
  [
    'does not advance the Lamport time on receipt',
    'mutex.exclusion',
    ['self.time = max(self.time, message["time"])', 'pass'],
  ],
  ['orders requests by id alone', 'mutex.exclusion', [priority, 'self.id < peer']],
  [
    'compares with its current time, not that of its request',
    'mutex.exclusion',
    ['(self.asked, self.id) <', '(self.time, self.id) <'],
  ],
  [
    'stamps requests with the physical clock',
    'mutex.exclusion',
    ['self.asked, self.state, self.missing = self.time,', 'self.asked, self.state, self.missing = self.clock,'],
  ],
  ['enters after the first reply', 'mutex.permission', ['if not self.missing:', 'if True:']],
  ['never answers deferred requests', 'mutex.progress', ['for peer in self.deferred:', 'for peer in []:']],
  ['remembers only one deferred request', 'mutex.progress', ['self.deferred.append(peer)', 'self.deferred = [peer]']],
  ['waits for a reply from itself', 'mutex.progress', ['"wanted", set(self.peers)', '"wanted", set(self.nodes)']],
  ['stays in the state "held" after leaving', 'mutex.progress', ['self.state = "idle"\n        for', 'for']],
  [
    'takes a suspicion for a reply',
    'mutex.exclusion',
    addHandler('def on_release', ['def on_suspect(self, peer):', '    self.on_message(peer, {"type": "reply"})']),
  ],
  [
    'enters after a timeout',
    'mutex.exclusion',
    [
      'self.broadcast("request", time=self.asked)',
      'self.broadcast("request", time=self.asked)\n        self.set_timer("give up", 2.5)',
    ],
    addHandler('def on_release', [
      'def on_timer(self, name):',
      '    for peer in self.peers:',
      '        self.on_message(peer, {"type": "reply"})',
    ]),
  ],
];

export const bugs: readonly Bug[] = [
  ...bugsOf('ricart-agrawala', 'ricart_agrawala.py', [
    ...lockBugs,
    ['never clears the deferred list', 'program.cost', ['        self.deferred = []\n', '']],
    [
      'announces each release',
      'program.cost',
      ['self.deferred = []\n', 'self.deferred = []\n        self.broadcast("release")\n'],
      ['elif self.state == "wanted":', 'elif self.state == "wanted" and message["type"] == "reply":'],
    ],
    ['ignores the restart of a peer', 'mutex.progress', ['def on_reset', 'def unused']],
    [
      'keeps the reply of a peer that has restarted',
      'mutex.exclusion',
      [
        'if self.state == "wanted":\n            self.missing.add(peer)',
        'if self.state == "wanted" and peer in self.missing:',
      ],
    ],
    ['enters twice', 'program.protocol', ['self.state = "idle"\n        for', 'self.enter()\n        for']],
    [
      'stamps requests with the real time',
      'program.determinism',
      ['self.time += 1', 'import time; self.time = time.time_ns()'],
    ],
  ]),
  ...bugsOf('mutex', 'ricart_agrawala.py', [lockBugs[0], lockBugs[1]] as Row[]),

  ...bugsOf('bully', 'bully.py', [
    ['has no timeout for the coordinator', 'election.agreement', ['self.set_timer("no coordinator", 0.4)', 'pass']],
    ['tells nobody that it has won', 'election.agreement', ['self.broadcast("coordinator")', 'pass']],
    [
      'holds no election on recovery',
      'election.causality',
      ['None, False\n        self.on_elect()', 'max(self.nodes), False\n        self.follow(self.leader)'],
    ],
    [
      'ignores OK',
      'election.highest',
      ['self.cancel_timer("no ok")\n                self.set_timer("no coordinator", 0.4)', 'pass'],
    ],
    ['never sends OK', 'election.highest', ['self.send(peer, "ok")', 'pass']],
    ['waits less than a round trip for OK', 'election.highest', ['"no ok", 0.1', '"no ok", 0.005']],
    ['asks the lower nodes', 'election.highest', ['if peer > self.id:', 'if peer < self.id:']],
    ['asks only the next higher node', 'election.highest', ['if peer > self.id:', 'if peer == self.id + 1:']],
    [
      'answers OK, but holds no election of its own',
      'election.agreement',
      ['self.send(peer, "ok")\n            self.on_elect()', 'self.send(peer, "ok")'],
    ],
    ['does not follow itself', 'election.agreement', ['self.decide(self.id)', 'self.busy = False']],
    ['ignores the failure detector', 'election.agreement', ['def on_suspect', 'def unused']],
    [
      'stays busy after its first election',
      'election.agreement',
      ['self.leader, self.busy = leader, False', 'self.leader = leader'],
    ],
    [
      'leaves the timer for the coordinator running',
      'election.termination',
      ['        self.cancel_timer("no coordinator")\n', ''],
    ],
    [
      'draws its timeout without the seed',
      'program.determinism',
      ['"no ok", 0.1', '"no ok", 0.1 + __import__("random").SystemRandom().random() / 10'],
    ],
  ]),
  ...bugsOf('bully', 'ring.py', [['is a ring election', 'bully.announcement']]),

  ...bugsOf('ring', 'ring.py', [
    ['stops at a dead successor', 'election.agreement', ['def on_undelivered', 'def unused']],
    [
      'does not wrap around',
      'program.protocol',
      ['(self.nodes.index(after) + 1) % len(self.nodes)', 'self.nodes.index(after) + 1'],
    ],
    ['elects the last node of the list', 'election.highest', ['self.leader = max(ids)', 'self.leader = ids[-1]']],
    [
      'does not pass on the result',
      'election.agreement',
      ['self.pass_on(self.id, {**message, "told": message["told"] + [self.id]})', 'pass'],
      ['self.set_timer("lost", 1)', 'pass'],
    ],
    [
      'passes on the result for ever',
      'election.termination',
      ['elif self.id not in message["told"]:', 'else:'],
      ['message["told"] + [self.id]', '[]'],
    ],
    [
      'broadcasts the result',
      'ring.neighbours',
      [
        'self.pass_on(self.id, {**message, "told": message["told"] + [self.id]})',
        'message["told"] or self.broadcast("coordinator", ids=ids, told=[self.id])',
      ],
    ],
    ['starts again before a round can end', 'program.cost', ['"lost", 1', '"lost", 0.005']],
  ]),
  ...bugsOf('ring', 'bully.py', [['is a Bully election', 'ring.round']]),
  ...bugsOf('election', 'bully.py', [
    ['tells nobody that it has won', 'election.agreement', ['self.broadcast("coordinator")', 'pass']],
    ['always follows the first node', 'election.agreement', ['self.follow(leader)', 'self.follow(self.nodes[0])']],
  ]),

  ...bugsOf('cristian', 'cristian.py', [
    ['forgets half the round trip', 'clock.bound', [' + trip / 2 - self.clock', ' - self.clock']],
    [
      'forgets half the round trip, and claims no bound',
      'clock.precision',
      [' + trip / 2 - self.clock, bound=trip / 2', ' - self.clock'],
    ],
    [
      'adds the whole round trip',
      'clock.precision',
      [' + trip / 2 - self.clock, bound=trip / 2', ' + trip - self.clock'],
    ],
    ['claims a bound of zero', 'clock.bound', ['bound=trip / 2', 'bound=0']],
    ['never applies the correction', 'clock.precision', ['self.adjust(', 'dict(by=']],
    [
      'corrects in the wrong direction',
      'clock.precision',
      ['message["time"] + trip / 2 - self.clock, bound=trip / 2', 'self.clock - message["time"] - trip / 2'],
    ],
    ['synchronises only once', 'clock.precision', ['self.set_timer("ask", 2)', 'pass']],
    [
      'asks again only after a reply',
      'clock.precision',
      ['self.set_timer("ask", 2)', 'pass'],
      ['trip = self.now', 'self.set_timer("ask", 2)\n            trip = self.now'],
    ],
    ['ignores a change of leader', 'clock.precision', ['self.leader = leader', 'self.leader = max(self.nodes)']],
  ]),
  ...bugsOf('cristian', 'berkeley.py', [['averages the clocks', 'clock.validity']]),
  ...bugsOf('berkeley', 'berkeley.py', [
    ['has the wrong sign for the average', 'clock.validity', ['by=mean - ahead', 'by=-mean - ahead']],
    ['never applies the correction', 'clock.precision', ['self.adjust(message["by"])', 'print(message["by"])']],
    [
      'leaves the leader’s clock out of the average',
      'clock.validity',
      ['/ len(self.ahead)', '/ max(1, len(self.ahead) - 1)'],
    ],
    ['sends every node the same correction', 'clock.precision', ['by=mean - ahead', 'by=mean']],
    ['ignores the delay of a report', 'clock.precision', [' + (self.now - message["sent"]) / 2', '']],
    [
      'waits for the report of a node that is down',
      'clock.precision',
      ['        else:\n            mean', '        elif len(self.ahead) == len(self.nodes):\n            mean'],
    ],
  ]),
  ...bugsOf('berkeley', 'cristian.py', [['follows the leader', 'clock.validity']]),
  ...bugsOf('clock', 'cristian.py', [
    [
      'sets each clock to the time since its start',
      'clock.validity',
      ['self.set_timer("ask", 0.5)', 'self.adjust(self.now - self.clock)'],
    ],
    ['synchronises only once', 'clock.precision', ['self.set_timer("ask", 2)', 'pass']],
  ]),
];

const prototypes = join(import.meta.dirname, 'prototype');

export function applyEdits({ file, edits }: Bug): string {
  return edits.reduce(
    (source, [text, replacement]) => {
      const parts = source.split(text);
      if (parts.length !== 2)
        throw new Error(`${file} has ${JSON.stringify(text)} ${parts.length - 1} times, expected once`);
      return parts.join(replacement);
    },
    readFileSync(join(prototypes, file), 'utf8'),
  );
}

/** Writes the program and its library into a new temporary folder, which the caller removes. */
export function writeBug(bug: Bug): { readonly command: readonly string[]; readonly cwd: string } {
  const cwd = mkdtempSync(join(tmpdir(), 'lockstep-bug-'));
  copyFileSync(join(prototypes, 'lockstep.py'), join(cwd, 'lockstep.py'));
  writeFileSync(join(cwd, bug.file), applyEdits(bug));
  return { command: ['python3', bug.file], cwd };
}
