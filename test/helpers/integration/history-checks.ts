/** Checks and queries on the history of a cluster of processes or containers. */

import { type Algorithm, electionDefaults, type Mode } from '../../../shared/algorithms/elections/config.ts';
import { isElectionKind } from '../../../shared/algorithms/elections/index.ts';
import { ClockChecker } from '../../../shared/checkers/clock/clock.ts';
import { ElectionChecker } from '../../../shared/checkers/election/election.ts';
import { commandTermOf } from '../../../shared/checkers/election/terms.ts';
import { isFailure, observerAssumptions, type Verdict } from '../../../shared/checkers/verdict.ts';
import type { Assumption } from '../../../shared/core/assumptions.ts';
import { fullNameOf } from '../../../shared/core/message-names.ts';
import { compareTerms, incarnation, nodeId, type Term } from '../../../shared/core/protocol.ts';
import { ppm } from '../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';

export interface ElectionOptions {
  readonly algorithm?: Algorithm;
  readonly mode?: Mode;
}

/** Parses a term as the console shows it. */
export function termOf(text: string | null | undefined): Term {
  const [number = 0, node = 0, start = 0] = (text ?? '').split('.').map(Number);
  return { number, node: nodeId(node), incarnation: incarnation(start) };
}

/** Returns the verdicts of the clock checker and the election checker. */
export function verdictsOn(history: readonly HistoryEvent[], settings: ElectionOptions = {}): readonly Verdict[] {
  const clocks = new ClockChecker({ rho: ppm(200) });
  const elections = new ElectionChecker({ ...electionDefaults, ...settings });
  for (const event of history) {
    clocks.observe(event);
    elections.observe(event);
  }
  return [...clocks.verdicts(), ...elections.verdicts()];
}

/** A busy machine delays the console, pauses nodes and slows messages, and so running nodes may be suspected. */
const brokenByLoad: readonly Assumption[] = ['awake-observer', 'no-long-pause', 'bounded-delay', 'accurate-detector'];

/** Returns the bugs, and the inconclusive verdicts whose cause cannot be a busy machine. */
export const failuresBeyondLoad = (verdicts: readonly Verdict[]): readonly Verdict[] =>
  verdicts.filter(
    (found) =>
      isFailure(found) && (found.verdict === 'bug' || !brokenByLoad.some((one) => one === found.cause?.assumption)),
  );

/** Like `failuresBeyondLoad`, for a run in which the console may miss events or lack a common true time. */
export const unexplainedViolations = (verdicts: readonly Verdict[]): readonly Verdict[] =>
  failuresBeyondLoad(verdicts).filter(
    ({ verdict, cause }) => verdict === 'bug' || !observerAssumptions.some((one) => one === cause?.assumption),
  );

/** Returns the unexplained violations, and any verdict but `holds` of an invariant that survives a leader's faults. */
export function unexpectedVerdicts(verdicts: readonly Verdict[]): readonly Verdict[] {
  const always = [
    'election.one-per-term',
    'election.term-order',
    'election.no-stale-command',
    'clock.bound',
    'clock.monotonic',
  ];
  const missing = always.filter((rule) => !verdicts.some((v) => v.rule === rule));
  if (missing.length > 0) throw new Error(`no verdict for ${missing.join(', ')}`);
  const unexplained = unexplainedViolations(verdicts);
  return verdicts.filter((v) => unexplained.includes(v) || (always.includes(v.rule) && v.verdict !== 'holds'));
}

/** Returns the invariants that were violated because a fault broke their assumptions. */
export const expectedViolations = (verdicts: readonly Verdict[]): readonly string[] =>
  verdicts.filter(({ verdict }) => verdict === 'expected-violation').map(({ rule }) => rule);

/** Returns the steps, after `since`, of clocks that were already synchronised. A change of leader must cause none. */
export function lateSteps(history: readonly HistoryEvent[], since: number): readonly HistoryEvent[] {
  const incarnationKey = ({ node, incarnation }: HistoryEvent): string => `${node}/${incarnation}`;
  const synchronised = new Set(history.filter(({ trueUs }) => trueUs <= since).map(incarnationKey));
  return history.filter((event) => {
    if (event.trueUs <= since) return false;
    if (event.kind === 'clock.status' && event.status === 'synchronized') synchronised.add(incarnationKey(event));
    return synchronised.has(incarnationKey(event)) && 'how' in event && event.how === 'step';
  });
}

/** Returns the events in which a node learned that it is the leader. */
export const leaderships = (history: readonly HistoryEvent[]) =>
  history.flatMap((event) => (event.kind === 'election.elected' && event.leader === event.node ? [event] : []));

/** Returns the commands that the leader of `term` sent after `at`. */
export const commandsOf = (term: Term, history: readonly HistoryEvent[], at: number): readonly HistoryEvent[] =>
  history.filter((event) => {
    const commandTerm = event.kind === 'message.sent' && event.trueUs > at ? commandTermOf(event.message) : undefined;
    return commandTerm !== undefined && event.node === term.node && compareTerms(commandTerm, term) === 0;
  });

/**
 * The election messages to nodes that had started before the send, each as in `bully.ok from 5 to 4`. Only sends with a
 * sequence number above `after` count. No node may stop after the first of them.
 */
export function electionMessages(
  history: readonly HistoryEvent[],
  after = 0,
): { readonly arrived: readonly string[]; readonly missing: readonly string[] } {
  const [arrived, missing]: [string[], string[]] = [[], []];
  for (const sent of history) {
    if (sent.kind !== 'message.sent' || sent.seq <= after || !isElectionKind(sent.message.kind)) continue;
    const ofReceiver = history.filter(({ node }) => node === sent.to);
    if (!ofReceiver.some(({ kind, trueUs }) => kind === 'node.started' && trueUs <= sent.trueUs)) continue;
    const hasArrived = ofReceiver.some(
      (event) =>
        event.kind === 'message.received' &&
        event.from === sent.node &&
        event.sentLamport === sent.lamport &&
        event.trueUs >= sent.trueUs,
    );
    (hasArrived ? arrived : missing).push(`${fullNameOf(sent.message)} from ${sent.node} to ${sent.to}`);
  }
  return { arrived, missing };
}
