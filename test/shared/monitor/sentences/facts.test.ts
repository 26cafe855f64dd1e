/** The wording of each kind of fact. The oracles in `test/helpers/swarm/` check that the facts are true. */
import { expect, it } from 'vitest';
import { describeChangeInFull } from '../../../../shared/monitor/sentences/changes.ts';
import { convergenceWordings } from '../../../../shared/monitor/sentences/convergence.ts';
import { electionWordings } from '../../../../shared/monitor/sentences/election.ts';
import { describeLastElection } from '../../../../shared/monitor/sentences/election-result.ts';
import { describeFact, describeFacts } from '../../../../shared/monitor/sentences/facts.ts';
import { labelNodeStep, stepWordings } from '../../../../shared/monitor/sentences/node-steps.ts';
import { partitionWordings } from '../../../../shared/monitor/sentences/partition.ts';
import { readingWordings } from '../../../../shared/monitor/sentences/readings.ts';
import { roundWordings } from '../../../../shared/monitor/sentences/round.ts';
import { describeTransition } from '../../../../shared/monitor/sentences/transitions.ts';
import { plain } from '../../../helpers/sim/stories.ts';

const nameOf = (id) => 'pqrstuvw'[id - 1];
const say = (kind, data) => plain(describeFact({ ...data, kind }, nameOf));
/** `12 13` are the links from 1 to 2 and 3. */
const linksOf = (text) => text.split(' ').map(([from, to]) => ({ from: +from, to: +to }));

const result = { winners: [3], terms: [], durationUs: 120e3, sent: 20, delivered: 20, rivals: [] };
const change = { kind: 'crashed', nodes: [3], events: [] };
const cuts = [{ from: 1, to: [2] }];
const lost = (reason, ...receivers) => ({ reason, receivers, hasOneSender: true });
const hop = { from: 2, to: 4, name: 'ELECTION', list: [1, 2], hasGrown: true, skipped: [] };
const outcome = (what, nodes, average = { rule: 'mean', count: 3 }) => ({ leader: 3, result: what, nodes, average });
const moves = (move, ...nodes) => ({ move, nodes, rule: 'mean' });
const spread = (kind, ending = null) => ({ spread: { kind, us: 5e5, nodes: [1], peakUs: null }, ending });
const together = { kind: 'together', withinUs: 1e4, hasLostClock: false, rounds: null };
/** The data of a fact that the table does not give. */
const usual = { node: 1, leader: 3, server: 3, of: 2, nodes: [1, 2], winner: 3, round: 7, rule: 'mean', exchanges: 4 };
const amounts = { us: -2e3, byUs: 1_500, roundTripUs: 4e3, unitUs: 10 };

const table = [
  ['node-step', 'p and q go down', { step: { kind: 'goes-down' } }],
  ['sends', 'p sends OK to q and r', { name: 'OK', links: linksOf('12 13') }],
  ['sends', 'p and q send OK to r', { name: 'OK', links: linksOf('13 23') }],
  ['sends', 'p sends OK to q and r; q to r', { name: 'OK', links: linksOf('12 13 23') }],
  ['sends', 'p, q and r send 7 OK messages', { name: 'OK', links: linksOf('12 13 14 15 23 24 34') }],
  [
    'sends',
    'p asks for the lock and sends REQUEST to r',
    { name: 'REQUEST', links: linksOf('13'), after: { kind: 'asks' } },
  ],
  ['not-arrived', 'The message to p is lost', lost('lost', 1)],
  ['not-arrived', 'The messages to p and q are still on their way', lost('late', 1, 2)],
  ['not-arrived', 'The message to p is blocked by the partition', lost('cut', 1)],
  ['not-arrived', 'The message to p cannot be delivered', lost('undelivered', 1)],
  ['not-arrived', 'The messages to p and q wait, because they are paused', lost('paused', 1, 2)],
  ['not-arrived', 'The message to p does not arrive, because p is down', lost('receiver-down', 1)],
  [
    'not-arrived',
    '2 messages to p do not arrive, because p is down',
    { ...lost('receiver-down', 1, 1), hasOneSender: false },
  ],
  ['not-arrived', 'The message to p is lost, because its sender goes down', lost('sender-down', 1)],
  ['not-switched', 'p and q did not switch at that time'],

  ['change', plain(describeChangeInFull(change, nameOf)), { change }],
  ['election-start', 'p started the election: it knows no leader', { reason: { kind: 'no-leader' } }],
  ['election-running', 'An election is running'],
  ['election-unfinished', 'The election had not ended at this point'],
  ['election-partial', 'Only part of this election was recorded'],
  ['election-result', 'r won in 120 ms; 20 messages delivered', result],
  [
    'election-result',
    'r won term 2 in 120 ms; 20 messages sent, 15 delivered',
    { ...result, terms: [2], delivered: 15 },
  ],
  [
    'election-result',
    'q and r won terms 2 and 3; 20 messages delivered',
    { ...result, winners: [2, 3], terms: [2, 3], durationUs: null },
  ],
  ['election-result', 'no node won; 1 message sent, 0 delivered', { ...result, winners: [], sent: 1, delivered: 0 }],
  ['election-result', 'r won; only partly recorded; p still led', { ...result, isPartial: true, rivals: [1] }],
  [
    'election-result',
    'r won in 120 ms; 20 messages delivered; p still led on another side of the partition',
    { ...result, rivals: [1], isPartitioned: true },
  ],
  [
    'election-result',
    'r won in 120 ms; 20 messages delivered; the network was partitioned',
    { ...result, isPartitioned: true },
  ],
  ['partition-end', 'The partition ended 2 s after this election began', { afterUs: 2e6 }],
  ['list-sent', 'q starts a list with its id and sends ELECTION [2] to s', { ...hop, list: [2] }],
  [
    'list-sent',
    'q adds its id, skips r (down) and sends ELECTION [1, 2] to s',
    { ...hop, skipped: [{ node: 3, state: 'down' }] },
  ],
  ['list-back', 'The list is back at p, which started it. r has the highest id on it'],
  ['list-maximum', 'max(1, 3) = 3', { list: [1, 3] }],
  ['announced', 'p sends COORDINATOR with id 3 around the ring', { name: 'COORDINATOR' }],
  ['announcement-passes', 'It passes p and q'],
  ['message-sum', '1 OK message', { of: 'all', names: ['OK'] }],
  ['message-sum', 'sent: 2 ELECTION + 1 OK = 3 messages', { of: 'sent', names: ['ELECTION', 'OK', 'ELECTION'] }],
  ['list-sum', '2 initiators × 8 = 16 messages', { counts: [8, 8] }],
  ['list-sum', '2 initiators: 8 + 5 = 13 messages', { counts: [8, 5] }],
  ['one-list-shown', '4 nodes each sent a list. Only p’s is shown', { lists: 4, initiator: 1 }],
  ['winners-shown', 'Showing only messages to and from r', { winners: [3] }],
  ['first-shown', 'Showing the first 500 messages', { count: 500 }],

  [
    'partition',
    'The links from p to q were cut; q and r led at the same time; the partition ended after 4 s',
    { cuts, rivals: { nodes: [2, 3], forUs: null }, lastedUs: 4e6 },
  ],
  ['cuts', 'The network was partitioned: p was cut off from q', { cuts: [...cuts, { from: 2, to: [1] }] }],
  ['cuts', 'Another partition remained: the links from p to q were cut', { cuts, isRest: true }],
  ['rivals', 'p and q led at the same time for 2 s', { forUs: 2e6 }],
  ['rivals', 'at least two of p, q and r led at the same time', { nodes: [1, 2, 3], forUs: null }],
  ['leaders', 'At that moment, there is no leader', { moment: 'beginning', leaders: [] }],
  ['leaders', 'With the links still cut, q and r lead at the same time', { moment: 'still-cut', leaders: [2, 3] }],
  ['leaders', 'At the end of the partition, q is the only leader', { moment: 'end', leaders: [2] }],
  ['leaders', 'After that, r is the only leader', { moment: 'afterwards', leaders: [3] }],
  ['partition-length', 'The partition ended after 4 s', { lastedUs: 4e6 }],
  ['later-steps-omitted', 'Later steps are left out'],

  ['convergence', 'The clocks started 500 ms apart; they do not agree yet', spread('start', { kind: 'open' })],
  [
    'convergence',
    'The clocks started 1 ms apart and moved up to 1 s apart',
    { spread: { kind: 'start', us: 1e3, peakUs: 1e6 }, ending: null },
  ],
  [
    'convergence',
    'The clocks moved up to 500 ms apart; they were still apart at the next change',
    spread('drift', { kind: 'interrupted' }),
  ],
  ['convergence', 'The clocks moved up to 500 ms apart while the synchronisation was stopped', spread('stop')],
  ['convergence', 'The clocks moved up to 500 ms apart during the partition', spread('partition')],
  [
    'convergence',
    'The clocks were 500 ms apart when the console started; later they were within 10 ms',
    spread('console', together),
  ],
  [
    'convergence',
    'The clocks were 500 ms apart after a scramble; they were within 10 ms after 2 rounds (4.3 s from the first round)',
    spread('scramble', { ...together, rounds: { unit: 'round', count: 2, us: 43e5 } }),
  ],
  [
    'convergence',
    'The clocks were 500 ms apart after p’s clock jumped; later those that still ran were within 10 ms',
    spread('jump', { ...together, hasLostClock: true }),
  ],
  ['convergence', 'The clocks were 500 ms apart after the clocks of p jumped', spread('jumps')],
  ['convergence', 'The clocks were up to 500 ms apart when p came back', spread('restarts')],
  ['convergence', 'The clocks were 500 ms apart when p started', spread('join')],
  ['convergence', 'The clocks were 500 ms apart when p came back', spread('restart')],
  ['convergence', 'The clocks were 500 ms apart when the synchronisation was resumed', spread('resumption')],
  ['convergence', 'The clocks were 500 ms apart when the network was healed', spread('heal')],
  ['convergence', 'The clocks were 500 ms apart when a link fault ended', spread('fault-end')],
  ['convergence', 'The clocks were 500 ms apart when a frozen clock ran again', spread('thaw')],
  ['offset-key', 'A clock that is ahead of true time has a positive offset'],
  ['device-key', 'A dashed curve is a device'],
  ['marks-key', 'Each grey line or tick at the top is a change. The table below names them all'],
  ['far-returns', 'Clocks that came back outside the chart: p at −9 s', { clocks: [{ node: 1, us: -9e6 }] }],

  ['round-title', 'Round 7 of the Berkeley algorithm'],
  ['round-subject', 'Round 7'],
  ['round-outcome', 'r adjusted the clocks to the mean of 3 members', outcome('adjusted', [])],
  [
    'round-outcome',
    'r adjusted its own clock to the mean of the other 2',
    outcome('adjusted', [3], { rule: 'mean', count: 2, isOthers: true }),
  ],
  ['round-outcome', 'r adjusted the other clocks to its own time', outcome('adjusted', [], null)],
  ['round-outcome', 'p refused to move to r’s time', outcome('refused', [1], null)],
  ['round-outcome', '4 members cannot move to the mean of 3 members', outcome('frozen', [1, 2, 4, 5])],
  ['round-outcome', 'p did not get the adjustment to the mean of 3 members', outcome('lost', [1])],
  ['round-outcome', 'r told p to move to the mean of 3 members', outcome('told', [1])],
  ['asks-for-times', 'As the leader, it asks for their times in round 7'],
  ['one-poll-shown', 'A round can poll each member several times. One poll per member is shown'],
  [
    'repeats-polls',
    'r repeats a POLL if its REPORT is slow or missing, so it polls p 3 times',
    { repeats: [{ of: 1, polls: 3 }] },
  ],
  ['uses-shortest', 'It uses the shortest round trip'],
  ['no-report', 'It gets no usable REPORT from p and q'],
  ['all-reported', 'Each member has reported its time'],
  ['estimates', 'From these times and the round trips, r estimates each clock’s offset'],
  ['offset-formula', 'offset = reported time + RTT / 2 − own time'],
  ['offset-sum', 'p: 0 + 4 / 2 − 4 = −2 ms'],
  ['times-from-poll', 'Times count from when r sent the POLL, so its own time equals the RTT'],
  ['own-lines', 'Each other member has its own line'],
  ['takes-average', 'r takes the mean of the offsets', { leftOut: [] }],
  ['takes-average', 'r takes the mean of the offsets and leaves out p', { leftOut: [1] }],
  ['leaves-out', 'The mean leaves out p', { leftOut: [1] }],
  ['new-leader', 'r is a new leader, so it counts as the group’s time, −2 ms, not as 0'],
  ['no-reading', 'No reading from p and q'],
  ['own-offset-zero', 'Its own offset is 0'],
  ['average', 'mean = (0 + (−4)) / 2 = −4 / 2 = −2 ms', { terms: [0, -4e3] }],
  ['group-time', 'group’s time = median of 0, −4 = −2 ms', { terms: [0, -4e3] }],
  ['adjustment-sum', 'p: 1 − (−2) = +3 ms, lost', { averageUs: 1e3, move: 'lost' }],
  ['adjustment-rule', 'Each adjustment is the mean minus that clock’s offset'],
  ['adjustment-key', 'Adjustment = mean − offset'],
  ['moves', 'p jumps to the mean at once (a step)', moves('step', 1)],
  ['moves', 'p and q move towards the mean gradually (a slew)', moves('slew', 1, 2)],
  ['moves', 'p cannot move, because its clock is frozen', moves('frozen', 1)],
  ['moves', 'p refuses so large an adjustment', moves('refused', 1)],
  ['moves', 'p ignores its ADJUST', moves('ignored', 1)],
  ['moves', 'p does not move, because its ADJUST does not arrive', moves('lost', 1)],
  ['moves', 'p and q have not adjusted yet', moves('open', 1, 2)],
  ['left-out-key', 'An outlier or a newly started clock may be left out'],
  ['still-adjusted', 'It still gets an adjustment'],
  ['sign-key', 'A clock that is ahead has a positive offset'],
  ['frozen-key', 'A frozen clock’s offset includes its pending adjustments'],
  ['before-key', 'The numbers are the offsets before the adjustment'],
  ['names-key', 'Each name has its offset from r'],

  ['exchange-title', 'Cristian’s algorithm: the shortest of 4 exchanges', { rank: 'shortest' }],
  ['exchange-subject', 'The last of 4 exchanges', { rank: 'last' }],
  ['exchange-subject', 'An exchange', { exchanges: 1 }],
  ['reads-t0', 'p reads its clock, T0, and sends REQUEST to r'],
  ['reads-ts', 'r reads its clock, Ts, and sends that time in a REPLY'],
  ['reads-t1', 'The REPLY arrives when p’s clock shows T1. This gives the round-trip time, RTT'],
  ['assumes-half', 'p assumes that the REPLY took half the round trip'],
  ['accuracy', 'The accuracy of one exchange is ±RTT / 2 = ±2 ms'],
  ['distance', 'p appeared to be 1.5 ms behind r'],
  ['distance-follows', 'So p appeared to be 3 ms ahead of r', { byUs: -3e3 }],
  ['round-trip-sum', 'RTT = T1 − T0 = 9 − 5 = 4 ms', { t0: 5e3, t1: 9e3 }],
  ['new-time-sum', 'new time = Ts + RTT / 2 = 8 + 4 / 2 = 10 ms', { ts: 8e3 }],
  ['exchange-sum', 'adjustment from this exchange = new time − T1 = 10 − 9 = +1 ms', { newTimeUs: 10e3, t1: 9e3 }],
  ['slew-sum', 'minus the unfinished slew = 1.5 − 1 = +0.5 ms', { slewUs: 1e3 }],
  ['adjusted', 'p adjusted its clock by +1.5 ms'],
  ['combines-instead', 'p does not rely on this result, but combines its 4 exchanges'],
  ['combined-adjustment', 'It adjusted its clock by +1.5 ms'],
  ['fits-instead', 'p does not rely on this result, but fits a line to its last 4 exchanges'],
  ['fits', 'p fits a line to its last exchange with q', { exchanges: 1 }],
  ['line-result', 'The line gives q’s offset: −2 ms'],
  [
    'line-result',
    'Its fit misses a bar, so it moves the line to −2 ms. That is its adjustment',
    { of: undefined, isLimited: true },
  ],
  [
    'dots-key',
    'A dot is one exchange, allowing for later drift and adjustments. Its bar is ±RTT / 2, so a slow one says little',
  ],
  ['dots-shown', 'The picture has 32 dots', { count: 32 }],
  ['selection-title', 'A reading with Marzullo’s algorithm'],
  ['selection-subject', 'A reading'],
  ['server-offsets', 'These are the servers’ offsets from p’s clock'],
  ['server-offset', 'q: −2 ms ±1 ms, left out', { boundUs: 1e3, isLeftOut: true }],
  ['bands-key', 'Each server’s clock lies within its band'],
  ['server-errors-key', 'p also allows for each server’s own error, which the bands do not show'],
  ['selected', 'p followed 2 of 3 servers and adjusted its clock by +1.5 ms', { followed: 2, servers: 3 }],
  ['program-title', 'An adjustment by the program on p'],
  ['program-subject', 'An adjustment'],
  ['program-moved', 'p moved its clock by +1.5 ms'],
  ['adoption-title', 'p as the new time server'],
  ['adoption-subject', 'A new time server'],
  ['adopted', 'p moved its clock by +1.5 ms to match the other members'],
  ['last-messages-key', 'The picture has the last messages to and from p'],
  ['adjusted-none', 'p adjusted no clocks. Reason: no majority', { reason: 'no majority' }],
];

it.each(table)('%s: %s', (kind, sentence, data = {}) =>
  expect(say(kind, { ...usual, ...amounts, ...data })).toBe(sentence),
);

it('has a sentence for each kind, and no two tables share a kind', () => {
  const tables = [
    stepWordings,
    electionWordings,
    partitionWordings,
    convergenceWordings,
    roundWordings,
    readingWordings,
  ];
  expect([...new Set(table.map(([kind]) => kind))]).toEqual(tables.flatMap(Object.keys));
});

it('ends each sentence of a text with a full stop', () =>
  expect(describeFacts([{ kind: 'offset-key' }, { kind: 'device-key' }], nameOf)).toBe(
    `${say('offset-key')}. ${say('device-key')}.`,
  ));

it.each([
  ['goes-down', 'down', 'p goes down'],
  ['is-paused', 'paused', 'p is paused'],
  ['becomes-unreachable', 'unreachable', 'p becomes unreachable'],
  ['responds-again', 'resumes', 'p responds again'],
  ['starts-up', 'starts up', 'p starts up'],
  ['misses-heartbeat', 'no heartbeat', 'p gets no heartbeat from the leader'],
  ['cannot-connect', 'no connection', 'p cannot connect to the leader'],
  ['has-no-leader', 'has no leader', 'p has no leader'],
  ['starts-election', 'calls election', 'p starts an election'],
  ['gets-late-message', 'late message', 'p gets a message from an earlier election'],
  ['steps-down', 'steps down', 'p steps down'],
  ['switches', 'switches', 'p switches'],
  ['opens-lock', 'opens the lock', 'p opens the new lock'],
  ['asks', 'wants lock', 'p asks for the lock'],
  ['enters', 'enters', 'p enters the critical section'],
  ['enters-at-once', 'enters', 'p enters as soon as it asks'],
  ['leaves', 'leaves', 'p leaves the critical section'],
  ['has-higher-id', 'higher id than r', 'p has a higher id than r'],
  ['suspects', 'suspects r', 'p suspects r'],
  ['follows', 'follows r', 'p follows r'],
  ['wins', 'wins term 2', 'p becomes the leader (term 2)'],
  ['adjusts', '+1.5 ms', 'p adjusts its clock by +1.5 ms'],
  ['waits', 'waited 100 ms', 'p has waited 100 ms since sending ELECTION'],
  ['gets-no-reply', 'waited 100 ms: no OK', 'p has waited 100 ms since sending ELECTION: no OK'],
  [
    'gets-late-reply',
    'waited 100 ms: OK too late',
    'p has waited 100 ms since sending ELECTION, and receives OK only after that',
  ],
])('the step %s has the label "%s"', (kind, label, sentence) => {
  const step = { kind, peer: 3, term: 2, byUs: 1_500, us: 1e5, request: 'ELECTION', reply: 'OK' };
  expect([plain(labelNodeStep(step, nameOf)), say('node-step', { nodes: [1], step })]).toEqual([label, sentence]);
});

it.each([
  [['p', 'q'], 'p and q started an election: r won term 2 in 120 ms; 34 messages sent, 28 delivered'],
  [['p', 'q', 'r', 's'], '4 nodes started an election: r won term 2 in 120 ms; 34 messages sent, 28 delivered'],
])('tells a terminal the last election of %j', (initiators, sentence) =>
  expect(
    describeLastElection({ initiators, winners: ['r'], term: '2.3.1', durationUs: 120e3, sent: 34, delivered: 28 }),
  ).toBe(sentence),
);

const leading = (name, term) => ({ name, term, leader: name, up: true, state: 'running' });

it.each([
  [{ kind: 'node', name: 'p', state: 'paused' }, 'p is paused'],
  [{ kind: 'node', name: 'p', state: 'running' }, 'p is up and running'],
  [{ kind: 'no-leader' }, 'there is no leader'],
  [{ kind: 'leader', name: 'r', term: '2' }, 'the leader is r (term 2)'],
  [
    { kind: 'split-brain', nodes: [leading('q', '2.2.1'), leading('r', '1.3.1')] },
    'there are 2 leaders: q (term 2), r (term 1)',
  ],
])('announces the transition %j', (transition, sentence) => expect(describeTransition(transition)).toBe(sentence));
