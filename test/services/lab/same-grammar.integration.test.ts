/**
 * Gives the same lines to the command line and to a timeline. The cluster is a fake that records what the command line
 * sends.
 */
import { beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { findCluster } from '../../../services/lab/client/find.ts';
import { runLab } from '../../../services/lab/program.ts';
import { messageKinds } from '../../../shared/runtime/wire/wire.ts';
import { commandNames } from '../../../shared/scenarios/command-names.ts';
import { parseTimelineLine } from '../../../shared/scenarios/timeline.ts';

// No command may reach a real cluster.
beforeAll(() => expect(findCluster(undefined).name).toBe('fake'));

const { nodes, sent } = vi.hoisted(() => ({
  nodes: ['kmc', 'mit', 'master', 'mobile'].map((name, i) => ({
    id: i + 1,
    name,
    role: name === 'mobile' ? 'device' : 'member',
    up: true,
  })),
  sent: [],
}));

const context = { nodes, seed: 0, messages: messageKinds };
const inTimeline = (line) => parseTimelineLine(`0s ${line}`, context);

/** Answers with a failure, so that the command does not wait for an outcome. */
function record(words) {
  sent.push(...inTimeline(words.join(' ')).entries);
  return { ok: false, error: 'recorded' };
}

vi.mock('../../../services/lab/client/find.ts', async () => {
  const control = async (verb, node, duration) => record([verb, node, duration === undefined ? '' : `${duration}us`]);
  return {
    findCluster: () => ({ runtime: 'processes', name: 'fake', console: {}, listNodes: () => nodes, control }),
  };
});
vi.mock('../../../services/lab/client/console-client.ts', () => ({
  fetchState: async () => ({ nodes }),
  fetchNewestSeq: async () => 0,
  sendCommand: async (_, { verb, args }) => record([verb, ...args]),
}));
vi.mock('../../../services/lab/runner/timeline.ts', () => ({
  executeTimeline: async ({ timeline }) => void sent.push(...timeline),
}));
vi.mock('../../../services/common/cli/interrupts.ts', () => ({
  createInterruptSignal: () => new AbortController().signal,
}));

beforeEach(() => {
  sent.length = 0;
  vi.spyOn(console, 'log').mockReturnValue();
});

const onCommandLine = (line) => runLab(line.split(' '), { out: () => undefined, err: () => undefined }, {});

const accepted = [
  ...[
    'kill kmc',
    'kill KMC 3s',
    'Kill 2 --for 3 s',
    'kill kmc --FOR=3s',
    'kill --for 3s kmc',
    'wipe mit 1s',
    'pause master 6 s',
  ],
  ...[
    'stop kmc',
    'restart 1',
    'resume MIT',
    'crash kmc',
    'stall kmc 3s',
    'slow kmc 4 --for 3s',
    'step kmc -2s',
    'leap kmc',
    'flip kmc 17',
  ],
  ...[
    'strobe kmc 50ms 3s',
    'drift kmc 200 ppm',
    'wander kmc 5ppm 10s seed=7',
    'sine kmc 50ppm 1min',
    'freeze kmc',
    'thaw kmc',
    'steady kmc',
  ],
  ...[
    'lie kmc 500ms mit, mobile 3s',
    'partition kmc, mit / master --One-Way',
    'delay kmc/mit constant:50ms 3s',
    'lose all 0.1 --for 3s',
  ],
  ...[
    'burst all 0.1 0.2',
    'duplicate kmc 0.1',
    'reorder kmc 0.1',
    'corrupt kmc 0.1',
    'hold kmc/mit 2s message=bully.ok',
    'break all',
    'heal',
  ],
  ...[
    'drop bully.ok kmc:mit --nth 2',
    'elect mit',
    'elect --from MIT',
    'enter 2',
    'enter kmc --within 10 s',
    'scramble',
  ],
  ...[
    'switch --mutex Ricart_Agrawala',
    'switch mutex=off',
    'switch election=ring --clock cristian',
    'switch master mode=safe',
  ],
  ...[
    'nemesis',
    'nemesis 7 30s',
    'nemesis --seed 7 --for 30s --kinds Crash, pause',
    'profile mobile KMC',
    'profile Laptop 2 --seed 3 --for 2min',
  ],
];

it('has a line for every command but commit, which the command line does not have', () => {
  expect(new Set(accepted.map((line) => line.split(' ')[0].toLowerCase()))).toEqual(
    new Set(commandNames.filter((name) => name !== 'commit')),
  );
});

it.each(accepted)('both parse "%s" in the same way', async (line) => {
  await onCommandLine(line);
  expect(sent).not.toEqual([]);
  const { plan: _, ...parsed } = inTimeline(line);
  expect(parsed).toEqual({ ok: true, entries: sent });
});

it.each([
  ...[
    'kill',
    'kill nobody',
    'kill kmc mit',
    'kill kmc 3s --for 3s',
    'kill kmc 11min',
    'pause kmc 1,500ms',
    'stop kmc 3s',
    'resume kmc --for 3s',
  ],
  ...[
    'step kmc 1s 2s',
    'break all 3s',
    'drop bully.ok all 3',
    'elect mobile',
    'elect kmc --from mit',
    'enter mobile',
    'enter kmc --within soon',
  ],
  ...[
    'switch',
    'switch clock=sundial',
    'switch clock=cristian --clock berkeley',
    'switch --election ring --mode safe',
    'scramble kmc',
  ],
  ...[
    'nemesis 7 --seed 8',
    'nemesis --seed -1',
    'nemesis --kinds flood',
    'profile tablet kmc',
    'profile mobile nobody',
    'profile mobile kmc 3s',
  ],
])('both refuse "%s"', async (line) => {
  expect([await onCommandLine(line), sent, inTimeline(line).ok]).toEqual([2, [], false]);
});
