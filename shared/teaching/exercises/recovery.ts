/** Crashed processes that come back after a Bully election, one after another. Each starts an election of its own. */
import type { NodeId } from '../../core/protocol.ts';
import { matchName } from '../../core/text/names.ts';
import { microseconds, milliseconds, seconds, sum } from '../../core/time.ts';
import type { Run, Scenario } from '../../simulation/scenario/scenario.ts';
import { deliveriesOf, eventsOf, processName } from './cluster.ts';
import type { Election, Outcome } from './election.ts';
import { InputError } from './input.ts';
import { parseIds } from './process-input.ts';

/** With more elections, the diagram cannot be read. */
const maxRecoveries = 3;

export function parseRecoveries(text: string | undefined, { down }: Election): readonly NodeId[] {
  if (text === undefined || matchName(text, ['none']) !== undefined) return [];
  const ids = parseIds('recover', text);
  const running = ids.find((id) => !down.includes(id));
  if (running !== undefined)
    throw new InputError('recover', `process ${running} has not crashed, so it cannot recover: add it to --down`);
  if (ids.length > maxRecoveries)
    throw new InputError('recover', `found ${ids.length} processes, expected at most ${maxRecoveries}`);
  return ids;
}

/**
 * A recovered process first hears the leader's heartbeat. If it is higher than the leader, it then starts an election by
 * itself. A lower one would just follow, so it is told to start one, as in the textbooks.
 */
export function addRecoveries(
  first: Scenario,
  recovering: readonly NodeId[],
  { ids, down, delay }: Election,
  isRealTime: boolean,
): Scenario {
  const timeline = [...first.timeline];
  let [span, leader] = [first.span, Math.max(...ids.filter((id) => !down.includes(id)))];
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

/** The election of a recovered process, in the lab sheet's wording. */
export function formatRecovery(id: NodeId, { history, winner }: Outcome): readonly string[] {
  const answers = deliveriesOf(history, 'bully.ok');
  const asked = eventsOf(history, 'message.sent').filter(({ message }) => message.kind === 'bully.election');
  return [
    `Process ${id} has recovered`,
    `Process ${id} is initiating the election`,
    ...asked.map(({ node, to }) => {
      const isAnswered = answers.some((answer) => answer.node === node && answer.from === to);
      return `Message from process ${to} to ${node} is ${isAnswered ? 'OK' : 'NIL'}`;
    }),
    `Process ${winner} is new coordinator`,
  ];
}
