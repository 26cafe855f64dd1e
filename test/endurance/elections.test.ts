/**
 * The leader is lost and comes back, on real processes: whoever leads then serves at once, nobody obeys whoever led
 * before, no clock jumps, and no claim is false at any moment.
 */
import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { ElectionView, StateView } from '../../services/console/protocol/live-frames.ts';
import { fetchHistory, sendCommand } from '../../services/lab/client/console-client.ts';
import { prepareHistory } from '../../services/lab/runner/collected-history.ts';
import type { HistoryEvent } from '../../shared/history.ts';
import { compareTerms, type Term } from '../../shared/protocol.ts';
import { broken, commandsOf, type Held, lateSteps, lessons, reigns, termOf, verdictsOn } from '../integration/course.ts';
import { type Up, up } from '../integration/lab/command-line.ts';

interface Story {
  readonly what: string;
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly held?: Held;
  /** What a leader does, round after round. */
  readonly serves?: string;
}

const members = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const idOf = (name: string): number => members.indexOf(name) + 1;

/** A running cluster of which every state that is looked at is also judged. */
class Cluster {
  readonly #up: Up;
  readonly #serves: string;
  readonly #down = new Set<string>();
  #judged = 0;

  constructor(started: Up, serves = 'berkeley.adjust') {
    this.#up = started;
    this.#serves = serves;
  }

  async act(verb: 'kill' | 'restart' | 'pause' | 'resume', node: string): Promise<void> {
    expect(await sendCommand(this.#up, { id: randomUUID(), verb, args: [node] })).toEqual({ ok: true });
    if (verb === 'kill' || verb === 'pause') this.#down.add(node);
    else this.#down.delete(node);
  }

  /** As an operator has it. */
  async elect(from: string): Promise<void> {
    expect(await this.#up.lab('elect', '--from', from)).toMatchObject({ code: 0, out: expect.stringContaining(`${from} called for an election: `) });
  }

  /** Everybody who runs, devices too, follows `leader` in one term, later than `after`, and is in step; and it serves on and on. */
  async follows(leader: string, after: Term = termOf('')): Promise<Term> {
    const followed = await this.#until((state) => {
      const running = state.nodes.filter(({ name, role }) => role !== 'ledger' && !this.#down.has(name));
      const inStep = running.every(({ up, clock }) => up && clock.status === 'synchronized' && clock.boundUs !== null);
      const agreed = running.every((node) => node.leader === leader) && new Set(running.map(({ term }) => term)).size === 1;
      return inStep && agreed && compareTerms(termOf(state.term), after) > 0;
    });
    await this.#until((state) => this.#served(state) >= this.#served(followed) + 2 * members.length);
    return termOf(followed.term);
  }

  /** The first election later than `after` that is over, with what it cost. */
  async cost(after: Term): Promise<ElectionView> {
    const { elections } = await this.#until(({ elections: { last } }) => last !== null && compareTerms(termOf(last.term), after) > 0);
    return elections.last ?? expect.fail('it was there');
  }

  /** Goes on until more than `count` claims were checked in all. A slow machine gives fewer states in the same time. */
  async checkClaims(count: number): Promise<void> {
    await this.#until(() => this.#judged > count);
  }

  async course(): Promise<readonly HistoryEvent[]> {
    return prepareHistory(await fetchHistory(this.#up), new Set([...this.#down].map(idOf)));
  }

  #served({ messages }: StateView): number {
    return messages[this.#serves]?.delivered ?? 0;
  }

  #until(is: (state: StateView) => boolean): Promise<StateView> {
    return this.#up.until((state) => {
      for (const { name, clock } of state.nodes) {
        const { offsetUs, trueOffsetUs, boundUs } = clock;
        if (offsetUs === null || trueOffsetUs === null || boundUs === null) continue;
        this.#judged += 1;
        expect(Math.abs(offsetUs - trueOffsetUs), `${name} claims ${offsetUs} +- ${boundUs} us`).toBeLessThanOrEqual(boundUs + 3);
      }
      return is(state);
    });
  }
}

async function start({ args = [], env = {}, serves }: Story): Promise<{ cluster: Cluster; first: Term; since: number }> {
  const cluster = new Cluster(await up(args, { SETTLE_MS: '1000', CLOCK_PERIOD_MS: '500', ...env }), serves);
  const first = await cluster.follows('master');
  return { cluster, first, since: (await cluster.course()).at(-1)?.trueUs ?? Number.NaN };
}

const stories: readonly Story[] = [
  { what: 'by Bully' },
  { what: "by Bully, with Cristian's clocks", args: ['--clock', 'cristian'], serves: 'cristian.reply' },
  { what: 'on a ring', env: { ELECTION: 'ring' }, held: { algorithm: 'ring' } },
  { what: 'by votes', args: ['--mode', 'safe'], held: { mode: 'safe' } },
];

it.each(stories)('a leader elected $what is succeeded when it is killed or paused, and leads again when it is back', async (story) => {
  const { cluster, first, since } = await start(story);
  await cluster.act('kill', 'master');
  const second = await cluster.follows('sols', first);
  await cluster.act('restart', 'master');
  const third = await cluster.follows('master', second);

  const killed = await cluster.course();
  const verdicts = verdictsOn(killed, story.held);
  expect(broken(verdicts)).toEqual([]);
  expect(lessons(verdicts)).toEqual([]);
  expect(lateSteps(killed, since)).toEqual([]);
  const again = reigns(killed).findLast(({ node }) => node === idOf('master'));
  expect(again?.incarnation).toBeGreaterThan(reigns(killed).find(({ node }) => node === idOf('master'))?.incarnation ?? Number.NaN);

  await cluster.act('pause', 'master');
  const fourth = await cluster.follows('sols', third);
  await cluster.act('resume', 'master');
  await cluster.follows('master', fourth);

  const course = await cluster.course();
  const found = verdictsOn(course, story.held);
  expect(broken(found)).toEqual([]);
  // Who stands still does not know that it leads no more. Plain elections cannot help that; leases can.
  expect(['election.one-leader'].filter(() => story.held?.mode !== 'safe')).toEqual(expect.arrayContaining([...lessons(found)]));
  expect(lateSteps(course, since)).toEqual([]);

  // Whoever was paused leads no more before it does anything in its old term.
  const fall = reigns(course).find(({ node, term }) => node === idOf('sols') && compareTerms(term, third) > 0) ?? expect.fail('sols never led');
  const old = reigns(course).findLast(({ node, trueUs }) => node === idOf('master') && trueUs < fall.trueUs) ?? expect.fail('master never led');
  const woken = course.filter(({ node, trueUs }) => node === idOf('master') && trueUs > fall.trueUs);
  expect(woken.find(({ kind }) => kind === 'election.stepped-down')).toMatchObject({ term: old.term });
  expect(commandsOf(old.term, course, fall.trueUs)).toEqual([]);
  await cluster.checkClaims(200);
});

describe('elections by Bully', () => {
  it('find the highest who is left, when two leaders are killed in a row', async () => {
    const { cluster, first, since } = await start({ what: 'by Bully' });
    await cluster.act('kill', 'master');
    await cluster.act('kill', 'sols');
    await cluster.follows('tapmi', first);
    const course = await cluster.course();
    const verdicts = verdictsOn(course);
    expect([...broken(verdicts), ...lessons(verdicts)]).toEqual([]);
    expect(lateSteps(course, since)).toEqual([]);
    expect(reigns(course).at(-1)?.node).toBe(idOf('tapmi'));
  });

  it('end as they were before, in a newer term, when one is called for while the leader lives', async () => {
    const { cluster, first, since } = await start({ what: 'by Bully' });
    await cluster.elect('kmc');
    await cluster.follows('master', first);
    const course = await cluster.course();
    const verdicts = verdictsOn(course);
    expect([...broken(verdicts), ...lessons(verdicts)]).toEqual([]);
    expect(lateSteps(course, since)).toEqual([]);
    expect(course.filter(({ kind, node }) => kind === 'election.started' && node === idOf('kmc'))).not.toEqual([]);
  });

  it('cost what the closed forms allow, as the control room says', async () => {
    const { cluster, first } = await start({ what: 'by Bully' });
    let before = first;
    let cost: ElectionView;
    // On a machine that is busy a frame may come too late, and the forms promise nothing. Another election may be spared that.
    do {
      await cluster.elect('mit');
      cost = await cluster.cost(before);
      before = termOf(cost.term);
      expect(cost.verdict.verdict, cost.verdict.detail).not.toBe('bug');
    } while (cost.verdict.verdict !== 'holds');
    expect(cost).toMatchObject({ algorithm: 'bully', mode: 'classic', initiators: ['mit'], crashed: [], leader: 'master' });
    expect(cost.messages['bully.election']?.expected.attempted).toEqual({ least: 0, most: 6 });
    expect(cost.messages['bully.coordinator']).toMatchObject({ attempted: 4, delivered: 4, expected: { attempted: { least: 4, most: 4 } } });
    expect(cost.messages['bully.ok']?.delivered).toBeGreaterThanOrEqual(3);
    expect(cost.delivered).toBeLessThanOrEqual(16);
    expect(cost.expected).toEqual({ least: 4, most: 16 });
  });
});
