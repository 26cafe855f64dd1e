/**
 * The leader fails and returns, on real processes. The new leader works at once, no node obeys the old leader, no clock
 * jumps, and every error bound stays correct.
 */
import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { fetchHistory, sendCommand } from '../../../services/lab/client/console-client.ts';
import { compareTerms, type Term } from '../../../shared/core/protocol.ts';
import type { ElectionView, StateView } from '../../../shared/monitor/frames/live-frames.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { shareOfDay } from '../../../tools/suites/long/date.ts';
import {
  commandsOf,
  type ElectionOptions,
  expectedViolations,
  lateSteps,
  leaderships,
  termOf,
  unexpectedVerdicts,
  verdictsOn,
} from '../../helpers/integration/history-checks.ts';
import { type TestCluster, up } from '../../helpers/integration/lab/command-line.ts';
import { prepareHistory } from '../../helpers/prepare-history.ts';

interface Case {
  readonly what: string;
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly held?: ElectionOptions;
  /** The kind of message that shows that the leader is working. */
  readonly serves?: string;
}

const members = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const idOf = (name: string): number => members.indexOf(name) + 1;

/** A running cluster. The error bounds of every state that is read are checked. */
class Cluster {
  readonly #up: TestCluster;
  readonly #serves: string;
  readonly #down = new Set<string>();
  #checked = 0;

  constructor(started: TestCluster, serves = 'berkeley.adjust') {
    this.#up = started;
    this.#serves = serves;
  }

  async act(verb: 'kill' | 'restart' | 'pause' | 'resume', node: string): Promise<void> {
    expect(await sendCommand(this.#up, { id: randomUUID(), verb, args: [node] })).toEqual({ ok: true });
    if (verb === 'kill' || verb === 'pause') this.#down.add(node);
    else this.#down.delete(node);
  }

  /** Starts an election from the command line. */
  async elect(from: string): Promise<void> {
    expect(await this.#up.lockstep('elect', '--from', from)).toMatchObject({
      code: 0,
      out: expect.stringContaining(`${from} started an election: `),
    });
  }

  /**
   * Waits until all running members and devices are synchronised and follow `leader` in one term later than `after`,
   * and the leader keeps working.
   */
  async follows(leader: string, after: Term = termOf('')): Promise<Term> {
    const followed = await this.#until((state) => {
      const running = state.nodes.filter(({ name, role }) => role !== 'ledger' && !this.#down.has(name));
      const inStep = running.every(({ up, clock }) => up && clock.status === 'synchronized' && clock.boundUs !== null);
      const agreed =
        running.every((node) => node.leader === leader) && new Set(running.map(({ term }) => term)).size === 1;
      return inStep && agreed && compareTerms(termOf(state.term), after) > 0;
    });
    await this.#until((state) => this.#served(state) >= this.#served(followed) + 2 * members.length);
    return termOf(followed.term);
  }

  /** Returns the first finished election later than `after`, with its message cost. */
  async cost(after: Term): Promise<ElectionView> {
    const { elections } = await this.#until(
      ({ elections: { last } }) => last !== null && compareTerms(termOf(last.term), after) > 0,
    );
    return elections.last ?? expect.fail('no election has finished');
  }

  /**
   * Waits until more than `count` error bounds were checked in total. A slow machine gives fewer states in the same
   * time.
   */
  async checkClaims(count: number): Promise<void> {
    await this.#until(() => this.#checked > count);
  }

  async history(): Promise<readonly HistoryEvent[]> {
    return prepareHistory(await fetchHistory(this.#up), new Set([...this.#down].map(idOf)));
  }

  #served({ messages }: StateView): number {
    return messages[this.#serves]?.delivered ?? 0;
  }

  #until(matches: (state: StateView) => boolean): Promise<StateView> {
    return this.#up.until((state) => {
      for (const { name, clock } of state.nodes) {
        const { offsetFromLeaderUs, trueOffsetFromLeaderUs, boundUs } = clock;
        if (offsetFromLeaderUs === null || trueOffsetFromLeaderUs === null || boundUs === null) continue;
        this.#checked += 1;
        expect(
          Math.abs(offsetFromLeaderUs - trueOffsetFromLeaderUs),
          `${name} claims ${offsetFromLeaderUs} +- ${boundUs} us`,
        ).toBeLessThanOrEqual(boundUs + 3);
      }
      return matches(state);
    });
  }
}

async function start({ args = [], env = {}, serves }: Case): Promise<{ cluster: Cluster; first: Term; since: number }> {
  // The history is checked against the limits of real drifts.
  const settings = { DRIFTS: 'real', SETTLE_MS: '1000', CLOCK_PERIOD_MS: '500', ...env };
  const cluster = new Cluster(await up(args, settings), serves);
  const first = await cluster.follows('master');
  return { cluster, first, since: (await cluster.history()).at(-1)?.trueUs ?? Number.NaN };
}

const classicCases: readonly Case[] = [
  { what: 'by Bully' },
  { what: "by Bully, with Cristian's clocks", args: ['--clock', 'cristian'], serves: 'cristian.reply' },
  { what: 'on a ring', env: { ELECTION: 'ring' }, held: { algorithm: 'ring' } },
];
const safeCase: Case = { what: 'by votes', args: ['--mode', 'safe'], held: { mode: 'safe' } };

it.each([...shareOfDay(classicCases), safeCase])(
  'a leader elected $what is replaced when it is killed or paused, and leads again when it returns',
  async (testCase) => {
    const { cluster, first, since } = await start(testCase);
    await cluster.act('kill', 'master');
    const second = await cluster.follows('sols', first);
    await cluster.act('restart', 'master');
    const third = await cluster.follows('master', second);

    const killed = await cluster.history();
    const verdicts = verdictsOn(killed, testCase.held);
    expect(unexpectedVerdicts(verdicts)).toEqual([]);
    expect(expectedViolations(verdicts)).toEqual([]);
    expect(lateSteps(killed, since)).toEqual([]);
    const latest = leaderships(killed).findLast(({ node }) => node === idOf('master'));
    expect(latest?.incarnation).toBeGreaterThan(
      leaderships(killed).find(({ node }) => node === idOf('master'))?.incarnation ?? Number.NaN,
    );

    await cluster.act('pause', 'master');
    const fourth = await cluster.follows('sols', third);
    await cluster.act('resume', 'master');
    await cluster.follows('master', fourth);

    const history = await cluster.history();
    const found = verdictsOn(history, testCase.held);
    expect(unexpectedVerdicts(found)).toEqual([]);
    // A paused leader does not know that it was replaced. Classic elections cannot prevent that, but leases can.
    expect(['election.one-leader'].filter(() => testCase.held?.mode !== 'safe')).toEqual(
      expect.arrayContaining([...expectedViolations(found)]),
    );
    expect(lateSteps(history, since)).toEqual([]);

    // The resumed leader steps down before it sends any command in its old term.
    const takeover =
      leaderships(history).find(({ node, term }) => node === idOf('sols') && compareTerms(term, third) > 0) ??
      expect.fail('sols never led');
    const old =
      leaderships(history).findLast(({ node, trueUs }) => node === idOf('master') && trueUs < takeover.trueUs) ??
      expect.fail('master never led');
    const afterResume = history.filter(({ node, trueUs }) => node === idOf('master') && trueUs > takeover.trueUs);
    expect(afterResume.find(({ kind }) => kind === 'election.stepped-down')).toMatchObject({ term: old.term });
    expect(commandsOf(old.term, history, takeover.trueUs)).toEqual([]);
    await cluster.checkClaims(200);
  },
);

describe('elections by Bully', () => {
  it('elect a running leader again in a newer term, with a message cost within the formulas', async () => {
    // The formulas apply only if every answer arrives in time and no running node is suspected.
    const env = { ELECTION_OK_MS: '3000', HEARTBEAT_MS: '1000' };
    const { cluster, first, since } = await start({ what: 'by Bully', env });
    // For ELECTION_OK_MS after its victory, the leader answers an election by repeating its term.
    const quietUs = (events) =>
      events.findLast(({ node }) => node === idOf('master')).trueUs -
      events.findLast(({ kind }) => kind === 'election.elected').trueUs;
    await expect.poll(async () => quietUs(await cluster.history()), { interval: 500 }).toBeGreaterThan(3_100_000);
    await cluster.elect('mit');
    const cost = await cluster.cost(first);
    await cluster.follows('master', first);
    const history = await cluster.history();
    const verdicts = verdictsOn(history);
    expect([...unexpectedVerdicts(verdicts), ...expectedViolations(verdicts)]).toEqual([]);
    expect(lateSteps(history, since)).toEqual([]);
    expect(history.filter(({ kind, node }) => kind === 'election.started' && node === idOf('mit'))).not.toEqual([]);

    expect(cost.verdict.verdict, cost.verdict.detail).toBe('holds');
    expect(cost).toMatchObject({
      algorithm: 'bully',
      mode: 'classic',
      initiators: ['mit'],
      crashed: [],
      leader: 'master',
    });
    expect(cost.messages['bully.election']?.expected.attempted).toEqual({ least: 0, most: 6 });
    expect(cost.messages['bully.coordinator']).toMatchObject({
      attempted: 4,
      delivered: 4,
      expected: { attempted: { least: 4, most: 4 } },
    });
    expect(cost.messages['bully.ok']?.delivered).toBeGreaterThanOrEqual(3);
    expect(cost.delivered).toBeLessThanOrEqual(16);
    expect(cost.expected).toEqual({ least: 4, most: 16 });
  });
});
