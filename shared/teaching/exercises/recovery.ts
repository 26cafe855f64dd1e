/** Crashed processes that come back after a Bully election, one after another. Each starts an election of its own. */

import type { NodeId } from '../../core/protocol.ts';
import { microseconds, milliseconds, seconds, sum } from '../../core/time.ts';
import type { SheetWording } from '../../scenarios/catalog/sheet-wording.ts';
import type { Run, Scenario } from '../../scenarios/scenario.ts';
import { deliveriesOf, eventsOf, processName } from './cluster.ts';
import type { Election, Outcome } from './election.ts';
import type { Namer } from './processes.ts';

/**
 * A recovered process first hears the leader's heartbeat. If it is higher than the leader, it then starts an election by
 * itself. A lower one would just follow, so it is told to start one, as in the textbooks.
 */
export function addRecoveries(
  first: Scenario,
  { ids, down, crashing, recovering, delay }: Election,
  isRealTime: boolean,
): Scenario {
  const timeline = [...first.timeline];
  let span = first.span;
  let leader = Math.max(...ids.filter((id) => ![...down, ...crashing].includes(id)));
  for (const id of recovering) {
    const start = sum(span, isRealTime ? seconds(5) : milliseconds(500));
    timeline.push({ at: span, verb: 'restart', node: processName(id) });
    if (id < leader) timeline.push({ at: start, verb: 'elect', node: processName(id) });
    leader = Math.max(leader, id);
    span = sum(start, microseconds(20 * delay), seconds(isRealTime ? 3 : 0));
  }
  return { ...first, timeline, span };
}

/** The run up to the end of each election. Its `from` is a time between that election and the one before. */
export function splitRun(run: Run): readonly Run[] {
  const cuts = run.scenario.timeline.flatMap(({ verb, at }) => (verb === 'restart' ? [run.from + at] : []));
  return [run.from, ...cuts].map((from, i) => ({
    ...run,
    from: from as Run['from'],
    history: run.history.filter(({ trueUs }) => trueUs < (cuts[i] ?? Number.POSITIVE_INFINITY)),
  }));
}

/** Each ELECTION of a run and its answer, in the lab sheet's wording. A process may ask another more than once. */
export function formatAnswers({ history }: Outcome, nameOf: Namer): readonly string[] {
  const answered = new Set(
    deliveriesOf(history, 'bully.ok').map(
      ({ node, from, message }) => `${[node, from, 'number' in message && message.number]}`,
    ),
  );
  return eventsOf(history, 'message.sent').flatMap(({ node, to, message }) => {
    if (message.kind !== 'bully.election') return [];
    const answer = answered.has(`${[node, to, message.number]}`) ? 'OK' : 'NIL';
    return [`Message from process ${nameOf(to)} to ${nameOf(node)} is ${answer}`];
  });
}

export const formatRecovery = (
  id: NodeId,
  outcome: Outcome,
  nameOf: Namer,
  wording: SheetWording,
): readonly string[] => [
  `Process ${nameOf(id)} has recovered`,
  `Process ${nameOf(id)} is initiating the election`,
  ...formatAnswers(outcome, nameOf),
  `Process ${nameOf(outcome.winner)} ${wording.coordinator}`,
];
