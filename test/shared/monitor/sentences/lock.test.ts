/** The wording of the lock's facts. `test/helpers/swarm/lock-oracle.ts` checks that the facts are true. */
import { expect, it } from 'vitest';
import { describeFact } from '../../../../shared/monitor/sentences/facts.ts';
import { lockWordings } from '../../../../shared/monitor/sentences/lock.ts';
import { plain } from '../../../helpers/sim/stories.ts';

const nameOf = (id) => 'pqrstu'[id - 1];
const crash = { how: 'crashed', phase: 'held', role: 'follower', hadToken: false, waiters: [] };
const ending = (kind) => ({ ...crash, outcome: { kind, node: 2, afterUs: 2e6 } });
const took = (of, names, lost = 0) => ({ waitUs: 5e3, end: 'left', cost: { of, names, lost } });
const step = (kind, data) => ({ step: { kind, node: 1, atUs: 3e6, ...data } });
const reclaim = (why) => step('reclaimed', { from: 2, why, grantedUs: 1e6 });

const table = [
  ['crash', 'p crashed while holding the lock; q and r had to wait for p', { ...crash, waiters: ['q', 'r'] }],
  ['crash', 'p crashed while holding the lock; q entered 2 s later', ending('entered')],
  ['crash', 'p crashed while holding the lock; the lock recovered after 2 s, when q entered', ending('recovered')],
  [
    'crash',
    'p crashed while holding the lock; the lock had not recovered by the next change, 2 s later',
    ending('interrupted'),
  ],
  [
    'crash',
    'p, the leader, stopped while waiting for the lock',
    { ...crash, how: 'stopped', phase: 'wanted', role: 'leader' },
  ],
  ['crash', 'p crashed while holding the TOKEN', { ...crash, phase: 'idle', hadToken: true }],
  ['crash', 'p crashed while not using the lock', { ...crash, phase: 'idle' }],
  ['crash', 'p, the coordinator, crashed', { ...crash, phase: 'idle', role: 'coordinator' }],
  ['crash', 'p was still down', { ...crash, how: 'still-down' }],
  ['crowd', '2 nodes competed for the lock; the entry order was q and p', { count: 2, order: [2, 1] }],
  [
    'crowd',
    '6 nodes competed for the lock; the entry order was 2, 1, 3, 4, 5, 6',
    { count: 6, order: [2, 1, 3, 4, 5, 6] },
  ],
  ['crowd', '3 nodes competed for the lock; 1 of the 3 entered', { count: 3, order: [2] }],
  ['overlap', 'p and q held the lock at the same time', { count: 1 }],
  [
    'overlap',
    'p and q held the lock at the same time, during a partition; 2 more overlaps followed',
    { count: 3, isPartitioned: true },
  ],
  ['still-waiting', 'p is still waiting for the lock it requested'],
  ['entered-beside', 'p held the lock at the same time as q', { others: [2] }],
  ['entered', 'p entered at once and still holds the lock', { waitUs: 0, end: 'inside' }],
  ['entered', 'p entered and crashed in the critical section', { waitUs: null, end: 'crashed' }],
  ['entered', 'p entered after 5 ms. Entry and exit took no messages', took('entry-and-exit', [])],
  [
    'entered',
    'p entered after 5 ms. Entry and exit took 2 messages: REQUEST and GRANT',
    took('entry-and-exit', ['REQUEST', 'GRANT']),
  ],
  [
    'entered',
    'p entered after 5 ms. The entry took 2 TOKEN messages, not counting 1 lost message',
    took('entry', ['TOKEN', 'TOKEN'], 1),
  ],
  [
    'entered',
    'p entered after 5 ms. Before leaving, it sent or received 3 messages: 2 A and 1 B',
    took('any-entry', ['A', 'B', 'A']),
  ],
  ['lock-at-first', 'At first, nobody holds the lock or is waiting for it', { inside: [], waiting: [] }],
  ['lock-at-first', 'At first, p holds the lock, and q and r are waiting', { inside: [1], waiting: [2, 3] }],
  ['lock-at-first', 'At first, p and q hold the lock', { inside: [1, 2], waiting: [] }],
  ['lock-at-first', 'At first, q is waiting', { inside: [], waiting: [2] }],
  ['has-token', 'p has the TOKEN'],
  ['lock-step', 'p became the leader and asked who has the TOKEN', step('leader')],
  [
    'lock-step',
    'p was elected and took over. A new coordinator grants nothing for 1 s, because a node may still be inside',
    step('coordinator', { graceUs: 1e6 }),
  ],
  ['lock-step', 'A GRANT from p went to q, which was down', step('undelivered', { to: 2, message: 'GRANT' })],
  ['lock-step', 'p took the lock back from q, 2 s after the last GRANT: its lease had expired', reclaim('lease')],
  ['lock-step', 'p took the lock back from q: it had restarted', reclaim('restart')],
  ['lock-step', 'p took the lock back from q: it seemed to be down', reclaim('suspicion')],
  ['lock-step', 'The lock started without a TOKEN, so p created the first one', step('regenerated', { isFirst: true })],
  [
    'lock-step',
    'The leader, p, asked who had the TOKEN. No node that replied had it, so p created a new one',
    step('regenerated'),
  ],
  ['lock-step', 'p skipped q and passed the TOKEN to the next node', step('skipped', { past: 2, isOnRing: true })],
  ['lock-step', 'p stopped waiting for q, which it suspected', step('skipped', { past: 2 })],
  ['lock-step', 'p’s lease expired while it was in the critical section', step('lapsed')],
  ['lock-step', 'The ledger rejected p’s write: it had seen a newer fencing token', step('fenced')],
  ['lock-step', 'q waited for REPLY from p', step('waited', { waits: [{ node: 'q', message: 'REPLY', from: ['p'] }] })],
  ['lock-step', 'p got the lock next', step('entered')],
  ['step-after-crash', '+2 s: p restarted.', { ...step('restarted'), afterUs: 2e6 }],
  ['nobody-enters', 'For 2 s after the crash, nobody enters', { us: 2e6 }],
  ['holders-now', 'Now p and q hold the lock at the same time'],
  ['lock-messages', 'delivered in this time: 2 A + 1 B = 3 messages', { names: ['A', 'B', 'A'] }],
  ['timestamps', 'request timestamps: q 7', { requests: [{ node: 2, timestamp: 7 }] }],
  ['lock-rule', 'Your own program does this', { algorithm: 'program' }],
  ['resent', 'p resent its REQUEST because q had gone down', { name: 'REQUEST', peer: 2 }],
  ['is-coordinator', 'The coordinator does not send messages to itself'],
  ['timestamp-key', 'A request is (timestamp, id). The lowest goes first'],
  ['timestamp-base', 'Each timestamp is the node’s Lamport clock minus 1,200', { base: 1_200 }],
  ['diagram-part', 'Part 2 of the same diagram', { number: 2 }],
  ['later-steps-hidden', 'Later steps are not shown'],
  ['messages-unknown', 'Some messages are unknown'],
  ['grey-messages-key', 'Grey messages belong to other entries'],
  ['other-messages-hidden', 'Some messages of other entries are hidden'],
];

it.each(table)('%s: %s', (kind, sentence, data) =>
  expect(plain(describeFact({ node: 1, nodes: [1, 2], ...data, kind }, nameOf))).toBe(sentence),
);

it('has a row for each kind of fact', () =>
  expect(new Set(table.map(([kind]) => kind))).toEqual(new Set(Object.keys(lockWordings))));
