/**
 * The engine kills, restarts, pauses and resumes the leader's container. The tests share one cluster and depend on
 * their order, and the last checks the history. They run with classic elections, and then with safe ones, whose votes
 * and leases also prevent two leaders at once.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { fetchHistory } from '../../services/lab/client/console-client.ts';
import { compareTerms } from '../../shared/core/protocol.ts';
import type { StateView } from '../../shared/monitor/frames/live-frames.ts';
import {
  type Cluster,
  clockNodes,
  errorBoundOf,
  eventually,
  type Running,
  report,
  since as sinceThen,
  start,
  type Watch,
} from '../helpers/e2e/cluster.ts';
import {
  commandsOf,
  expectedViolations,
  lateSteps,
  leaderships,
  termOf,
  unexpectedVerdicts,
  verdictsOn,
} from '../helpers/integration/history-checks.ts';
import { prepareHistory } from '../helpers/prepare-history.ts';

const NODES = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'mobile', 'laptop'];
const SOLS = 4;
const MASTER = 5;
const SECOND = 1_000;

/** For each mode, the invariant about leaders and the violations that are expected. */
const modes = [
  // A paused leader does not know that it was replaced.
  { mode: 'classic', rule: 'election.one-leader', allowedViolations: ['election.one-leader'] },
  // The lease expires during the pause, and the leader sees that on its clock.
  { mode: 'safe', rule: 'election.one-lease', allowedViolations: [] },
] as const;

describe.each(modes)('with elections that are $mode', ({ mode, rule, allowedViolations }) => {
  let here: Cluster;
  let observed: Watch;
  let end: Running['end'] | undefined;
  /** The true time at which all nodes were first synchronised. */
  let since = 0;
  let newest = termOf('');
  let beforePause = newest;

  const readHistory = async () => prepareHistory(await fetchHistory({ consoleUrl: here.console }), new Set());

  /**
   * Waits until all nodes except `gone` are synchronised and follow `leader` in one new term, and the leader has run
   * several rounds.
   */
  async function waitForLeader(leader: string, gone: readonly string[] = []): Promise<void> {
    const began = performance.now();
    const state = await eventually(`all follow ${leader}`, 60 * SECOND, observed.latest, (latest) => {
      const running = clockNodes(latest).filter(({ name }) => !gone.includes(name));
      const agreed = running.every((node) => node.up && node.leader === leader && node.term === running[0]?.term);
      return (
        agreed &&
        compareTerms(termOf(running[0]?.term), newest) > 0 &&
        running.every(({ clock }) => clock.status === 'synchronized' && clock.boundUs !== null)
      );
    });
    newest = termOf(state.term);
    report(`all in step with ${leader}, in term ${newest.number}, ${sinceThen(began)} after the engine was done`);
    const adjusted = ({ messages }: StateView): number => messages['berkeley.adjust']?.delivered ?? 0;
    await eventually(
      'rounds under it',
      60 * SECOND,
      observed.latest,
      (latest) => adjusted(latest) >= adjusted(state) + 8,
    );
  }

  beforeAll(async () => {
    ({ here, observed, end } = await start({ MODE: mode }, 'console', 'ledger', ...NODES));
    await waitForLeader('master');
    since = (await readHistory()).at(-1)?.trueUs ?? Number.NaN;
  }, 600 * SECOND);

  afterAll(() => end?.(), 120 * SECOND);

  test('a killed leader is replaced by the highest remaining member', async () => {
    await here.compose('kill', 'master');
    await waitForLeader('sols', ['master']);
  });

  test('it leads again after a restart', async () => {
    await here.compose('start', 'master');
    await waitForLeader('master');
  });

  test('a paused leader is replaced too', async () => {
    beforePause = newest;
    await here.compose('pause', 'master');
    await waitForLeader('sols', ['master']);
  });

  test('when it resumes, it steps down before it sends a command, and is elected again', async () => {
    await here.compose('unpause', 'master');
    await waitForLeader('master');

    const history = await readHistory();
    const takeover =
      leaderships(history).find(({ node, term }) => node === SOLS && compareTerms(term, beforePause) > 0) ??
      expect.fail('sols never led');
    const old =
      leaderships(history).findLast(({ node, trueUs }) => node === MASTER && trueUs < takeover.trueUs) ??
      expect.fail('master never led');
    const afterResume = history.filter(({ node, trueUs }) => node === MASTER && trueUs > takeover.trueUs);
    expect(afterResume.find(({ kind }) => kind === 'election.stepped-down')).toMatchObject({ term: old.term });
    expect(commandsOf(old.term, history, takeover.trueUs)).toEqual([]);
  });

  test('no node obeyed an old leader, no clock jumped, and every error bound was correct', async () => {
    const history = await readHistory();
    const verdicts = verdictsOn(history, { mode });
    report(verdicts.map((found) => `${found.rule} ${found.verdict}`).join(', '));
    expect(unexpectedVerdicts(verdicts)).toEqual([]);
    expect(allowedViolations).toEqual(expect.arrayContaining([...expectedViolations(verdicts)]));
    expect(verdicts.map((v) => v.rule)).toContain(rule);
    expect(lateSteps(history, since)).toEqual([]);
    const bounds = observed.answers.flatMap(({ nodes }) => nodes.flatMap((node) => errorBoundOf(node) ?? []));
    expect(bounds.length).toBeGreaterThan(50 * NODES.length);
    expect(bounds.filter(({ gapUs, boundUs }) => gapUs > boundUs)).toEqual([]);
  });
});
