/**
 * Logs what only the console can know. At intervals, it logs the leader and the spread (the largest difference between
 * two clocks). It also logs nodes that go down or return, the result of each election, and each verdict that becomes
 * `bug`.
 */
import type { Logger } from '../common/log.ts';
import { formatMilliseconds } from '../common/log-text.ts';
import { describeSplitBrain } from './protocol/leaders.ts';
import type { ElectionView, StateView } from './protocol/live-frames.ts';

const statusEveryMs = 10_000;
/** The URL of the web UI is logged this often, so that it is always on the last screen of a quiet cluster's log. */
const urlEveryMs = 60_000;

/**
 * Returns the function to call with each state. `url` is the URL of the web UI, or `undefined` if `lockstep up` prints
 * it instead.
 */
export function progressLogger(
  log: Logger,
  url: string | undefined,
  nowMs: () => number = () => performance.now(),
): (state: StateView) => void {
  const wasUp = new Map<string, boolean>();
  let statusDueMs = nowMs() + statusEveryMs;
  let urlDueMs = nowMs() + urlEveryMs;
  let hasStatus = false;
  let electionBeganUs: number | undefined;
  let rulesWithBug: readonly string[] = [];

  function logNodeChanges({ nodes }: StateView): void {
    for (const { name, up } of nodes) {
      const before = wasUp.get(name);
      if (before === true && !up) log.warn({ peer: name }, `${name} is down`);
      if (before === false && up) log.info({ peer: name }, `${name} is up again`);
      if (up || before !== undefined) wasUp.set(name, up);
    }
  }

  /** Some verdicts describe only the present moment, so the log is the only place that keeps their detail. */
  function logBugs({ verdicts }: StateView): void {
    const bugs = verdicts.filter(({ verdict }) => verdict === 'bug');
    for (const { rule, detail } of bugs)
      if (!rulesWithBug.includes(rule)) log.warn({ rule }, `the verdict of ${rule} is bug: ${detail}`);
    rulesWithBug = bugs.map(({ rule }) => rule);
  }

  return (state) => {
    const now = nowMs();
    logNodeChanges(state);
    logBugs(state);

    const election = state.elections.last;
    if (election !== null && election.beganUs !== electionBeganUs) {
      logElection(log, election);
      electionBeganUs = election.beganUs;
    }

    // The first status is logged as soon as every member has reported, to show the spread before the first correction.
    const isComplete = state.nodes.every(({ role, clock }) => role !== 'member' || clock.errorUs !== null);
    if (now >= statusDueMs || (!hasStatus && isComplete)) {
      logStatus(log, state, (name) => wasUp.has(name));
      hasStatus = true;
      statusDueMs = now + statusEveryMs;
    }

    if (url !== undefined && now >= urlDueMs) {
      log.info(`open the web UI at ${url}`);
      urlDueMs = now + urlEveryMs;
    }
  };
}

function logStatus(log: Logger, { leader, spreadUs, nodes }: StateView, hasBeenUp: (name: string) => boolean): void {
  const down = nodes.filter(({ up }) => !up).map(({ name }) => name);
  const absence = leader === null && !down.some(hasBeenUp) ? 'not up yet' : 'down';
  const splitBrain = describeSplitBrain({ nodes });
  const parts = [
    splitBrain !== undefined
      ? `there are ${splitBrain}`
      : leader === null
        ? 'there is no leader'
        : `the leader is ${leader}`,
    ...(spreadUs === null ? [] : [`the clocks are ${formatMilliseconds(spreadUs)} apart (spread)`]),
    ...(down.length === 0 ? [] : [`${down.join(', ')} ${down.length === 1 ? 'is' : 'are'} ${absence}`]),
  ];
  log.info({ leader, spreadUs, down }, parts.join('; '));
}

function logElection(log: Logger, { algorithm, leader, term, durationUs, messages }: ElectionView): void {
  const sent = Object.values(messages).reduce((sum, { attempted }) => sum + attempted, 0);
  const outcome =
    leader === null
      ? `the ${algorithm} election had no winner`
      : `${leader} won the ${algorithm} election (term ${term?.split('.')[0]})`;
  log.info(
    { algorithm, leader, term, durationUs, sent },
    `${outcome}; it took ${formatMilliseconds(durationUs)} and ${sent} message${sent === 1 ? '' : 's'}`,
  );
}
