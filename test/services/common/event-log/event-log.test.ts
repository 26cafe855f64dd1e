/** The log lines that a node derives from its events. */

import pino from 'pino';
import { describe, expect, it } from 'vitest';
import { eventLogger } from '../../../../services/common/event-log/event-log.ts';
import { initialSyncState, withLeader } from '../../../../shared/algorithms/clocks/sync-state.ts';
import { electionNames, isElectionKind } from '../../../../shared/algorithms/elections/index.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { realLimits } from '../../../helpers/unit/clock-limits.ts';

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const nameOf = (id) => names[id - 1] ?? 'other';
const term = { number: 2, node: 5, incarnation: 7 };

async function logOf(events, { level = 'info', average = 'gamma', format = 'text' } = {}) {
  const lines: Record<string, never>[] = [];
  const log = pino(
    { level, formatters: { level: (label) => ({ level: label }) } },
    { write: (line) => lines.push(JSON.parse(line)) },
  );
  const logEvent = eventLogger(log, nameOf, average, format, () => realLimits);
  for (const event of events) logEvent({ node: 1, ...event });
  await Promise.resolve();
  return lines;
}
const sentences = async (events, options?) => (await logOf(events, options)).map(({ level, msg }) => `${level} ${msg}`);
const sent = (to, kind, fields = {}) => ({ kind: 'message.sent', to, message: { kind, ...fields } });

it.each([
  [{ kind: 'election.elected', leader: 5, term }, 'info accepts master as the leader (term 2)'],
  [{ kind: 'election.elected', node: 5, leader: 5, term }, 'info is now the leader (term 2)'],
  [
    { kind: 'election.started', why: '5 is suspected' },
    'info starts an election: the leader, master, seems to be down',
  ],
  [
    { kind: 'election.started', why: '2 passed on 1' },
    'info starts an election: mit forwarded the candidate kmc, which has a lower id',
  ],
  [
    { kind: 'heartbeat.suspected', peer: 5, silent: 875_000, why: 'missed' },
    'warn suspects that master is down: no heartbeat for 875 ms',
  ],
  [
    { kind: 'heartbeat.suspected', peer: 5, silent: 9, why: 'unreachable' },
    'warn suspects that master is down: it refuses connections',
  ],
  [
    { kind: 'message.dropped', to: 2, message: { kind: 'bully.ok' }, why: 'lost' },
    'info OK to mit was lost on the link',
  ],
  [{ kind: 'message.dropped', to: 2, message: { kind: 'berkeley.poll' }, why: 'lost' }, 'debug message.dropped'],
  [
    {
      kind: 'clock.status',
      status: 'free-running',
      why: withLeader(initialSyncState, 5 as never, term as never, 1 as never).why,
    },
    'debug clock is free-running: the leader has changed or restarted',
  ],
  [
    {
      kind: 'clock.status',
      status: 'free-running',
      why: "this node is the new leader, and first reads the group's time",
    },
    "debug clock is free-running: this node is the new leader, and first reads the group's time",
  ],
  [
    { kind: 'mutex.entered', waited: 12_000, token: null },
    'debug entered the critical section with no token, after waiting 12 ms',
  ],
  [
    { kind: 'mutex.recovered', from: 5, message: { kind: 'lamport.ack' } },
    'debug received lamport.ack from master after it was resent',
  ],
  [{ kind: 'mutex.regenerated', term, instead: null }, 'info creates a new token for the lock'],
  [
    { kind: 'mutex.fenced', token: { term, count: 3 }, highest: { term, count: 4 } },
    'warn the ledger rejected its write with token 2/3: the ledger has already seen token 2/4',
  ],
  [
    { kind: 'ledger.refused', from: 5, token: { term, count: 3 }, highest: { term, count: 4 } },
    'warn rejected a stale write from master with token 2/3: it has already seen token 2/4',
  ],
  [
    { kind: 'ledger.refused', from: 5, token: { term, count: 4 }, highest: { term, count: 3 } },
    'warn rejected a stale write from master with token 2/4: it has already seen token 2/3 (it counts as newer, because it is from a switched or restarted lock)',
  ],
  [{ kind: 'ledger.accepted', from: 5, token: null, stale: false }, 'debug ledger.accepted'],
  [
    { kind: 'ledger.accepted', from: 5, token: { term, count: 3 }, stale: true },
    'warn accepted a stale write from master with token 2/3, because fencing is off',
  ],
])('logs %o', async (event, expected) => expect(await sentences([event], { level: 'debug' })).toEqual([expected]));

it.each([
  [{ kind: 'clock.status', status: 'disrupted', why: 'drift 900 ppm' }, 'info clock is disrupted: drift 900 ppm'],
  [
    { kind: 'berkeley.round-refused', round: 3, reason: 'no majority' },
    'warn Berkeley round 3 corrected no clock: no majority',
  ],
  [
    { kind: 'cristian.failed', of: 5, reason: 'timeout' },
    'warn could not read the clock of master: no answer arrived in time',
  ],
])('has a JSON entry at once for %o', async (event, expected) =>
  expect(await sentences([event], { format: 'json' })).toEqual([expected]),
);

it.each([
  [
    { kind: 'cristian.failed', of: 5, reason: 'server-not-synchronized' },
    { kind: 'cristian.read', by: 1, how: 'slew' },
  ],
  [
    { kind: 'berkeley.round-refused', round: 1, reason: 'why' },
    { kind: 'berkeley.adjusted', by: 1, how: 'slew' },
  ],
])('warns of %o in text only if it lasts, and then once', async (failure, success) => {
  async function levels(times, format = 'text') {
    const events = [success, ...times.map((s) => ({ ...failure, trueUs: s * 1e6 })), success];
    return (await logOf(events, { format })).slice(1).map(({ level }) => level);
  }
  expect(await levels([0, 2])).toEqual([]);
  expect(await levels([0, 2, 4, 6, 8, 10])).toEqual(['warn', 'info']);
  expect(await levels([0, 2], 'json')).toEqual(['warn', 'warn']);
});

it('logs the status of a clock after a change of leader at level info in JSON, and not in text', async () => {
  const event = {
    kind: 'clock.status',
    status: 'free-running',
    why: withLeader(initialSyncState, 5 as never, term as never, 1 as never).why,
  };
  expect(await logOf([event], { format: 'json' })).toMatchObject([{ level: 'info', event: 'clock.status' }]);
  expect(await logOf([event], { format: 'text' })).toEqual([]);
});

it('says in text that a clock is synchronised only after it has said otherwise, and in JSON always', async () => {
  const status = (status, why = '') => ({ kind: 'clock.status', status, why });
  const synchronised = status('synchronized');
  const afterElection = status('free-running', withLeader(initialSyncState, 5 as never, term as never, 1 as never).why);
  const events = [
    ...[synchronised, afterElection, synchronised],
    ...[status('unknown', 'no reading'), afterElection, synchronised],
    ...[afterElection, synchronised],
  ];
  const withSegments = events.flatMap((event) => [event, { ...event, kind: 'clock.line', pendingUs: 0, offsetUs: 0 }]);
  expect(await sentences(withSegments)).toEqual([
    'info clock is not synchronised: no reading',
    'info clock is synchronised',
  ]);
  expect(await logOf(events, { format: 'json' })).toMatchObject(
    events.map(() => ({ level: 'info', event: 'clock.status' })),
  );
});

it('puts the kind in the key `event`, and at level debug the whole event', async () => {
  const events = [{ kind: 'node.stopped', how: 'left' }, sent(2, 'berkeley.poll')];
  expect((await logOf(events, { level: 'debug' })).map(({ event }) => event)).toEqual([
    'node.stopped',
    { node: 1, ...events[1] },
  ]);
});

it.each([
  ['berkeley.adjusted', 'Berkeley'],
  ['cristian.read', 'Cristian'],
  ['marzullo.selected', 'Marzullo'],
])('logs the first %s even if it is a slew, and later only steps', async (kind, name) => {
  const corrections = [
    { kind, how: 'slew', by: 1_250 },
    { kind, how: 'slew', by: 300 },
    { kind, how: 'step', by: -250_000 },
  ];
  expect(await sentences(corrections)).toEqual([
    `info first clock correction (${name}): moves its clock forward by 1.25 ms, gradually`,
    `info clock correction (${name}): moves its clock back by 250 ms, in one step`,
  ]);
});

it('logs a sign of life only from a peer that it suspects', async () => {
  const trusted = { kind: 'heartbeat.trusted', peer: 5 };
  const lines = await sentences([
    trusted,
    { kind: 'heartbeat.suspected', peer: 5, why: 'unreachable' },
    trusted,
    trusted,
  ]);
  expect(lines.slice(1)).toEqual(['info no longer suspects master']);
});

it('logs that a Berkeley round used the median only if another average is configured', async () => {
  const rounds = ['median', 'gamma'].map((rule, i) => ({ kind: 'berkeley.round-finished', round: i + 1, rule }));
  expect(await sentences(rounds)).toEqual([
    expect.stringMatching(/^info Berkeley round 1 used the median instead of AVERAGE=gamma/),
  ]);
  expect(await sentences(rounds.slice(0, 1), { average: 'median' })).toEqual([]);
});

it('logs the sum of a round that takes the mean, but only of the first if every round does', async () => {
  const round = (number) => [
    { kind: 'berkeley.sampled', of: 2, offset: -10_040 },
    {
      kind: 'berkeley.round-finished',
      round: number,
      rule: 'mean',
      counted: [
        { of: 1, offset: 0 },
        { of: 2, offset: -10_040 },
      ],
    },
    { kind: 'berkeley.adjusted', by: -5_020, how: 'slew' },
  ];
  expect(await sentences([...round(1), ...round(2)])).toContainEqual(expect.stringContaining('round 2: the mean is'));
  expect(await sentences([...round(1), ...round(2)], { average: 'mean' })).toEqual([
    "info Berkeley round 1: each clock minus kmc's clock, in ms: kmc 0, mit -10.0",
    'info Berkeley round 1: the mean is (0 - 10.0) / 2 = -10.0 / 2 = -5.0 ms; every clock moves to the mean',
    'info Berkeley round 1: each adjustment is the mean minus the offset, in ms: kmc -5.0, mit +5.0',
    'info first clock correction (Berkeley): moves its clock back by 5.02 ms, gradually',
  ]);
});

describe('election messages', () => {
  it('are one line for all recipients, in the order of the events', async () => {
    const events = [
      sent(2, 'bully.ok'),
      { kind: 'election.started', why: '2 asked' },
      sent(4, 'bully.election'),
      sent(3, 'berkeley.poll'),
      sent(5, 'bully.election'),
    ];
    expect(await logOf(events)).toMatchObject([
      { msg: 'sends OK to mit' },
      { msg: 'starts an election: it received ELECTION from mit' },
      {
        msg: 'sends ELECTION to sols, master',
        event: 'message.sent',
        message: 'bully.election',
        to: ['sols', 'master'],
      },
    ]);
  });

  it.each([
    [sent(3, 'ring.election', { list: [1, 2] }), 'ELECTION (list: kmc, mit)'],
    [sent(3, 'ring.coordinator', { term, hops: 1, list: [1, 5] }), 'COORDINATOR (winner master)'],
    [sent(3, 'chang-roberts.election', { candidate: 2 }), 'ELECTION (candidate mit)'],
    [sent(3, 'hirschberg-sinclair.probe', { candidate: 2, phase: 1 }), 'PROBE (candidate mit, phase 1)'],
    [sent(3, 'timed.masterup', { term }), 'MASTERUP'],
  ])('name the nodes in %o', async (event, description) =>
    expect(await sentences([event])).toEqual([`info sends ${description} to tapmi`]),
  );

  const base = scenarios.find(({ name }) => name === 'split-classic');
  it.each(electionNames)(
    'of a simulated %s election are all logged, and no reason names a node by id',
    async (algorithm) => {
      const { history } = runScenario({ ...base, election: { ...base?.election, algorithm } } as never);
      const messages = history.flatMap((event) =>
        event.kind === 'message.sent' && isElectionKind(event.message.kind) ? [event] : [],
      );
      const lines = await logOf(history);
      const logged = lines
        .filter(({ event }) => event === 'message.sent')
        .flatMap(({ message, to }) => (to as string[]).map((name) => [message, name]));
      expect(messages[0]?.message.kind).toContain(`${algorithm}.`);
      expect(logged).toEqual(messages.map(({ message, to }) => [message.kind, nameOf(to)]));
      const reasons = lines.filter(({ event }) => event === 'election.started' || event === 'election.stepped-down');
      expect(reasons.length).toBeGreaterThan(0);
      expect(reasons.filter(({ msg }) => /\d/.test(msg))).toEqual([]);
    },
  );
});

it('says that a holder has restarted, unless a suspicion is the cause', async () => {
  const suspected = { kind: 'heartbeat.suspected', peer: 2, silent: 875_000, why: 'missed', trueUs: 1e6 };
  const reasonAt = async (trueUs, format) =>
    (await sentences([suspected, { kind: 'mutex.reclaimed', from: 2, why: 'crashed', trueUs }], { format })).at(-1);
  expect(await reasonAt(9e6, 'text')).toBe('info takes the lock back from mit: it has restarted');
  expect(await reasonAt(1e6, 'text')).toBe('info takes the lock back from mit: it seems to be down');
  expect(await reasonAt(9e6, 'json')).toBe('info takes the lock back from mit: it has restarted');
});

it('logs a wait for the lock only in JSON, because every member has one after a crash', async () => {
  const events = [
    { kind: 'mutex.blocked', on: [5, 2] },
    { kind: 'mutex.blocked', on: [] },
  ];
  expect(await sentences(events)).toEqual([]);
  expect(await sentences(events, { format: 'json' })).toEqual([
    'warn cannot enter the critical section: no answer from master, mit',
    'info can ask for the lock again',
  ]);
});
