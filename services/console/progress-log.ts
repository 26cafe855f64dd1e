/**
 * Logs what only the console can know. At intervals, it logs the leader and the spread. It also logs nodes that go down
 * or return, clocks that do not agree, the result of each election, each switch of an algorithm, and each verdict that
 * becomes `bug`.
 */

import { describeDuration } from '../../shared/core/text/duration.ts';
import type { Duration } from '../../shared/core/time.ts';
import { absentNodesOf } from '../../shared/monitor/facts/waits.ts';
import type { ElectionView, SetupView, StateView } from '../../shared/monitor/frames/live-frames.ts';
import { leadershipOf, nodeTransitionsBetween } from '../../shared/monitor/frames/transitions.ts';
import { titleOf } from '../../shared/monitor/sentences/algorithms.ts';
import { describeCircumstances } from '../../shared/monitor/sentences/caveats.ts';
import { partNames } from '../../shared/monitor/sentences/changes.ts';
import { describeLastResult } from '../../shared/monitor/sentences/election-result.ts';
import { describeTransition } from '../../shared/monitor/sentences/transitions.ts';
import { judgeClocks, keyOfObstacle } from '../../shared/runtime/clock-agreement.ts';
import type { Choice } from '../../shared/runtime/node/setup.ts';
import { formatChoice } from '../../shared/runtime/node/switch-arguments.ts';
import { describeInFull } from '../../shared/runtime/sentences/clock-agreement.ts';
import { switchedParts } from '../../shared/runtime/sentences/events.ts';
import type { Logger } from '../common/log.ts';

type KnownSetup = Pick<StateView, 'clockLimits'> & { readonly setup: SetupView };

const statusEveryMs = 10_000;
/** The URL of the web UI is logged this often, so that it is always on the last screen of a quiet cluster's log. */
const urlEveryMs = 60_000;

/** The log has nothing new to say while the answer stays the same. */
const answersOfClocks = {
  agree: 'agree',
  'too-few': 'agree',
  converging: 'apart',
  apart: 'apart',
  stopped: 'apart',
  'no-member': 'no-member',
} as const;

/**
 * Returns the function to call with each state. `url` is the URL of the web UI, or `undefined` if `lockstep up` prints
 * it instead. `restartCommandOf` gives the shell command that restarts a node's container, if that would bring it back now.
 */
export function progressLogger(
  log: Logger,
  url: string | undefined,
  nowMs: () => number = () => performance.now(),
  restartCommandOf: (node: string) => string | undefined = () => undefined,
): (state: StateView) => void {
  let previous: StateView | undefined;
  const nodesThatRan = new Set<string>();
  let statusDueMs = nowMs() + statusEveryMs;
  let urlDueMs = nowMs() + urlEveryMs;
  let hasStatus = false;
  let logged: ElectionView | undefined;
  let rulesWithBug: readonly string[] = [];
  /** The last entry about the clocks. */
  let saidOfClocks = 'agree';
  let knownSetup: KnownSetup | null = null;
  let circumstances: readonly string[] = [];
  let killedNodes: readonly string[] = [];

  function logCircumstances(state: StateView): void {
    const before = circumstances;
    circumstances = describeCircumstances(state);
    for (const text of circumstances) if (!before.includes(text)) log.warn(text);
  }

  /** A start is logged only once it has succeeded, and only if it is not the node's first. */
  function logNodeChanges(after: StateView): void {
    for (const transition of nodeTransitionsBetween(previous, after)) {
      const { name, before, state } = transition;
      if (nodesThatRan.has(name) && (state === 'running' || ![before, state].includes('starting')))
        log[state === 'running' ? 'info' : 'warn']({ peer: name }, describeTransition(transition));
    }
    for (const { name, state } of after.nodes) if (state === 'running') nodesThatRan.add(name);
    previous = after;
  }

  /** Such a node's container still runs, so `docker compose start` would do nothing. */
  function logKilledNodes({ nodes, faults }: StateView): void {
    const isKilled = (name: string): boolean => faults.some(({ verb, args }) => verb === 'kill' && args[0] === name);
    const killed = nodes
      .filter(({ name, state }) => state === 'down' && isKilled(name) && restartCommandOf(name) !== undefined)
      .map(({ name }) => name);
    for (const name of killed.filter((each) => !killedNodes.includes(each)))
      log.info(`to bring ${name} back, press Restart in the web UI, or type: ${restartCommandOf(name)}`);
    killedNodes = killed;
  }

  function logSwitch({ setup, clockLimits }: StateView): void {
    const before = knownSetup;
    knownSetup = setup === null ? before : { setup, clockLimits };
    if (setup === null || before === null) return;
    const valuesOf = (one: KnownSetup): Choice => ({
      period: one.clockLimits.periodUs as Duration,
      sync: 'on',
      ...one.setup,
    });
    const is = valuesOf({ setup, clockLimits });
    const was = valuesOf(before);
    for (const part of switchedParts.filter((each) => is[each] !== was[each]))
      log.info(`${partNames[part]} is now ${formatChoice(is[part])} (it was ${formatChoice(was[part])})`);
  }

  /** Some verdicts describe only the present moment, so the log is the only place that keeps their detail. */
  function logBugs({ verdicts }: StateView): void {
    const bugs = verdicts.filter(({ verdict }) => verdict === 'bug');
    for (const bug of bugs.filter(({ rule }) => !rulesWithBug.includes(rule)))
      log.warn({ rule: bug.rule }, `the verdict of ${bug.rule} is bug: ${bug.detail}`);
    rulesWithBug = bugs.map(({ rule }) => rule);
  }

  function logElection({ elections: { last } }: StateView): void {
    if (last === null) return;
    const { algorithm, leader, term, durationUs, sent, delivered } = last;
    const fields = { algorithm, leader, term, durationUs, sent, delivered };
    // A candidate that was paused can win an election that had seemed to be over.
    const isNew = last.beganUs !== logged?.beganUs || leader !== logged.leader;
    const subject = isNew ? `election (${titleOf(algorithm)})` : 'the same election, after a late message';
    if (isNew || delivered !== logged?.delivered) log.info(fields, `${subject}: ${describeLastResult(last)}`);
    logged = last;
  }

  /** Clocks that become stuck or free, agree again or lose their last member are logged at once. Others are logged with each status. */
  function logClocks(state: StateView, hasStatusLine: boolean): void {
    const agreement = judgeClocks(state);
    const { kind } = agreement;
    const hasStarted = state.nodes.some(({ name, role }) => role === 'member' && nodesThatRan.has(name));
    if (kind === 'no-member' && !hasStarted) return;
    const answer = kind === 'stuck' ? keyOfObstacle(agreement) : answersOfClocks[kind];
    const isNews = answer !== saidOfClocks && (answer !== 'apart' || saidOfClocks !== 'agree');
    if (!isNews && (!hasStatusLine || answer === 'agree')) return;
    saidOfClocks = answer;
    const text = describeInFull(agreement, undefined, state.spreadUs);
    log[isNews && kind === 'stuck' ? 'warn' : 'info']({ clocks: agreement }, text);
  }

  return (state) => {
    const now = nowMs();
    logCircumstances(state);
    logNodeChanges(state);
    logKilledNodes(state);
    logSwitch(state);
    logBugs(state);
    logElection(state);

    // The first status is logged as soon as every member has reported, to show the spread before the first correction.
    const isComplete = state.nodes.every(({ role, clock }) => role !== 'member' || clock.errorUs !== null);
    const isStatusDue = now >= statusDueMs || (!hasStatus && isComplete);
    if (isStatusDue) {
      logStatus(log, state);
      hasStatus = true;
      statusDueMs = now + statusEveryMs;
    }
    logClocks(state, isStatusDue);

    if (url !== undefined && now >= urlDueMs) {
      log.info(`open the web UI at ${url}`);
      urlDueMs = now + urlEveryMs;
    }
  };
}

function logStatus(log: Logger, cluster: StateView): void {
  const { leader, spreadUs, nodes, mutex } = cluster;
  const absent = nodes.filter(({ up }) => !up);
  const down = absent.map(({ name }) => name);
  const absences = [...new Set(absent.map(({ state }) => state))].map((state) => {
    const names = absent.filter((node) => node.state === state).map(({ name }) => name);
    return `${names.join(', ')} ${names.length === 1 ? 'is' : 'are'} ${state}`;
  });
  const neededByLock = absentNodesOf(mutex?.obstacle);
  const parts = [
    describeTransition(leadershipOf({ ...cluster, term: null })),
    ...(spreadUs === null ? [] : [`the members' clocks are ${describeDuration(spreadUs)} apart (spread)`]),
    ...absences,
    ...(neededByLock.length === 0 ? [] : [`the lock is waiting for ${neededByLock.join(', ')}`]),
  ];
  log.info({ leader, spreadUs, down }, parts.join('; '));
}
