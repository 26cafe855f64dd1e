/** Tests the log sentence of each notable event, and that other events have none. */
import { describe, expect, it } from 'vitest';
import { type Sentence, toLogSentence } from '../../../../shared/monitor/sentences/events.ts';
import { event } from '../../../helpers/unit/frames.ts';

const names = ['nobody', 'kmc', 'mit', 'tapmi', 'sols', 'master'];
/** The sentence for an event of node 1, which is kmc. */
const sentenceOf = (kind: string, fields: Readonly<Record<string, unknown>>): Sentence | undefined =>
  toLogSentence(event(1, kind, fields), (id) => names[Number(id)] ?? `node ${String(id)}`);
const plain = (text: string | undefined): string | undefined => text?.replaceAll('\u00a0', ' ');

describe('a sentence', () => {
  it.each([
    [
      'marzullo.selected',
      { by: -1_200, how: 'slew', error: 900, truechimers: [2, 3, 5], falsetickers: [4] },
      'kmc slewed its clock by −1.20 ms: 3 of 4 servers agree, not sols',
      'plain',
    ],
    [
      'marzullo.selected',
      { by: 350_000, how: 'step', error: 900, truechimers: [2, 3], falsetickers: [] },
      'kmc stepped its clock by +350.0 ms: 2 of 2 servers agree',
      'warn',
    ],
    [
      'mutex.entered',
      { waited: 12_000, token: { term: { number: 2 }, count: 7 } },
      'kmc entered the critical section with token 2/7, after waiting 12 ms',
      'plain',
    ],
    [
      'mutex.entered',
      { waited: 12_000, token: null },
      'kmc entered the critical section with no token, after waiting 12 ms',
      'plain',
    ],
    ['mutex.blocked', { on: [2, 3] }, 'kmc cannot enter the critical section: no answer from mit and tapmi', 'warn'],
    ['election.forgotten', { term: { number: 9 } }, 'kmc forgot term 9, which no member knows any more', 'warn'],
    [
      'mutex.recovered',
      { from: 2, message: { kind: 'lamport.ack' } },
      'kmc received lamport.ack from mit after it was resent',
      'plain',
    ],
    ['mutex.blocked', { on: [] }, 'kmc can ask for the lock again', 'good'],
    [
      'mutex.fenced',
      { token: { term: { number: 2 }, count: 7 }, highest: { term: { number: 2 }, count: 8 } },
      'the ledger rejected kmc’s write with token 2/7: the ledger has already seen token 2/8',
      'warn',
    ],
    ['mutex.regenerated', { term: { number: 3 } }, 'kmc created a new token for the lock', 'warn'],
    [
      'marzullo.refused',
      { reason: 'no majority, only 2 of 5 agree' },
      'kmc found no set of servers that it can trust: no majority, only 2 of 5 agree',
      'warn',
    ],
    [
      'berkeley.excluded',
      { of: 2, offset: 41_000, why: 'beyond-gamma' },
      'kmc left mit out of the average: its clock is too far from the others',
      'bad',
    ],
    [
      'berkeley.excluded',
      { of: 2, offset: -2_000_000, why: 'frozen' },
      'kmc left mit out of the average: its clock has stopped',
      'bad',
    ],
    ['berkeley.readmitted', { of: 2, offset: 100 }, 'kmc included mit in the average again', 'good'],
    [
      'cristian.disproved',
      { leastDelay: 2_000, roundTrip: 3_100 },
      'kmc measured a round trip of 3.1 ms, which is shorter than the configured minimum delay allows',
      'warn',
    ],
    [
      'cristian.failed',
      { of: 5, reason: 'contradiction' },
      'kmc could not read the clock of master: the samples contradict each other',
      'warn',
    ],
    [
      'cristian.failed',
      { of: 5, reason: 'server-not-synchronized' },
      'kmc could not read the clock of master: that clock is not synchronised yet',
      'warn',
    ],
    ['program.adjusted', { by: -2_000, how: 'step' }, 'kmc stepped its clock by −2.00 ms', 'plain'],
    [
      'node.lies',
      { by: 50_000, to: [2, 3] },
      'kmc started to lie about the time by +50.00 ms, to mit and tapmi',
      'bad',
    ],
    ['node.lies', { by: -50_000, to: [] }, 'kmc started to lie about the time by −50.00 ms, to all nodes', 'bad'],
    ['node.lies', { by: 0, to: [] }, 'kmc stopped lying about the time', 'good'],
    [
      'clock.status',
      { status: 'synchronized', why: 'a sample was accepted' },
      'kmc knows its offset, within an error bound',
      'good',
    ],
    [
      'clock.status',
      { status: 'disrupted', why: 'a clock jumped: -41.000ms against the leader' },
      'kmc is disrupted: a clock jumped: -41.000ms against the leader',
      'bad',
    ],
    ['clock.status', { status: 'unknown', why: 'no sample' }, 'kmc is not in sync: no sample', 'warn'],
    [
      'election.started',
      { number: 3, why: '5 is suspected' },
      'kmc started an election: the leader, master, seems to be down',
      'warn',
    ],
    [
      'election.elected',
      { leader: 1, term: { number: 3, node: 1, incarnation: 7 } },
      'kmc became the leader (term 3)',
      'good',
    ],
    [
      'election.elected',
      { leader: 5, term: { number: 4, node: 5, incarnation: 7 } },
      'kmc accepted master as the leader (term 4)',
      'plain',
    ],
    [
      'election.stepped-down',
      { term: { number: 3, node: 1, incarnation: 7 }, why: 'another node won an election' },
      'kmc is no longer the leader: another node won an election',
      'warn',
    ],
    [
      'election.stepped-down',
      { why: '5 leads by now' },
      'kmc is no longer the leader: master is the leader of a newer term',
      'warn',
    ],
    [
      'election.started',
      { number: 2, why: '5 asked' },
      'kmc started an election: it received ELECTION from master',
      'warn',
    ],
    [
      'election.refused',
      { term: { number: 2 }, why: 'its grant to 5 still runs' },
      'kmc refused to vote in term 2: its vote for master is still valid',
      'warn',
    ],
    [
      'election.stale',
      { from: 5, message: 'berkeley.poll', term: { number: 1 } },
      'kmc ignored a message from master’s old term 1',
      'warn',
    ],
    ['election.skipped', { past: 5 }, 'kmc skipped master in the ring, because it cannot be reached', 'warn'],
    [
      'election.orphan',
      { hops: 10 },
      'kmc removed a message from the ring after 10 hops: its initiator is gone',
      'warn',
    ],
    ['election.granted', { term: { number: 3, node: 4, incarnation: 7 } }, 'kmc voted for sols (term 3)', 'plain'],
    [
      'election.refused',
      { term: { number: 3, node: 4 }, why: 'a lease runs' },
      'kmc refused to vote in term 3: a lease runs',
      'warn',
    ],
    [
      'heartbeat.suspected',
      { peer: 5, silent: 875_000, why: 'missed' },
      'kmc suspects that master is down: no heartbeat for 875 ms',
      'warn',
    ],
    [
      'heartbeat.suspected',
      { peer: 5, silent: 150_000, why: 'unreachable' },
      'kmc suspects that master is down: it refuses connections',
      'warn',
    ],
    ['heartbeat.trusted', { peer: 5, start: 7 }, 'kmc receives heartbeats from master', 'good'],
    ['heartbeat.stalled', { gap: 2_000_000 }, 'kmc did not run for up to 2 s: it was paused or too busy', 'bad'],
  ])('of %s %j', (kind, fields, text, tone) => {
    const sentence = sentenceOf(kind, fields);
    expect([plain(sentence?.text), sentence?.tone]).toEqual([text, tone]);
  });

  it.each([
    [{ fault: 'step', by: -500_000 }, 'kmc’s clock jumped by −500.0 ms'],
    [{ fault: 'drift', rate: 400 }, 'kmc’s clock runs 400 ppm fast from now on'],
    [{ fault: 'freeze' }, 'kmc’s clock is frozen'],
    [{ fault: 'thaw' }, 'kmc’s clock runs again from its frozen time'],
    [{ fault: 'wander', deviation: 5, seed: 1 }, 'kmc’s clock wanders: its rate changes by about 5 ppm each second'],
    [{ fault: 'strobe', by: 20_000 }, 'kmc’s clock repeatedly jumps by +20.00 ms and back'],
    [
      { fault: 'sine', amplitude: 50, period: 10_000_000 },
      'kmc’s clock runs fast and slow in turn, by up to 50 ppm, with a period of 10 s',
    ],
    [{ fault: 'flip', bit: 15 }, 'kmc’s clock jumped by 32.8 ms: bit 15 flipped'],
    [{ fault: 'steady' }, 'kmc’s clock runs steadily again'],
  ])('for the fault %j', (fields, text) => {
    expect(plain(sentenceOf('clock.fault', fields)?.text)).toBe(text);
  });
});

it('has no sentence for single samples', () => {
  for (const kind of [
    'cristian.compared',
    'cristian.sampled',
    'berkeley.sampled',
    'marzullo.sampled',
    'marzullo.ignored',
    'toString',
  ])
    expect(sentenceOf(kind, {})).toBeUndefined();
});

it.each([
  [[5, 5, 18], [6, 2, 1], 'token 6/1'],
  [[6, 2, 12], [5, 5, 17], 'token 5/17 (it counts as newer, because it is from a switched or restarted lock)'],
  [[2, 1, 18], [2, 2, 4], 'token 2/4 (term 2 of mit counts as newer than term 2 of kmc)'],
  [[2, 1, 18], [2, 1, 4, 2], 'token 2/4 (term 2 of kmc counts as newer than term 2 before its restart)'],
])('says why token %j is older than %j, if the numbers do not', (rejected, seen, ending) => {
  const [token, highest] = [rejected, seen].map(([number, node, count, incarnation = 1]) => ({
    term: { number, node, incarnation },
    count,
  }));
  expect(sentenceOf('mutex.fenced', { token, highest }).text.split('already seen ')[1]).toBe(ending);
});
