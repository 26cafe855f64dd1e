/** The parts of a scenario that all exercises share, and helpers that find events in a run's history. */

import type { NodeId } from '../../core/protocol.ts';
import { type Duration, microseconds, milliseconds, none, ppm, seconds } from '../../core/time.ts';
import { constantDelay } from '../../runtime/faults/delay.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import type { Scenario, ScenarioNode } from '../../scenarios/scenario.ts';

export const linkDelay = milliseconds(10);
/** No exercise runs this long. */
export const never = seconds(3_600);
/** The largest clock offset that a real node accepts in the environment variable OFFSET_MS. */
export const maxRealOffset = seconds(3_600);

/** Clock synchronisation is off, so that the run has only the messages of its exercise. */
export const baseScenario = (name: string, title: string): Omit<Scenario, 'nodes' | 'span'> => ({
  name: `exercise-${name}`,
  title,
  seed: 1,
  clock: 'berkeley',
  tuning: { berkeley: { settle: never } },
  delay: constantDelay(linkDelay),
  loss: 0,
  timeline: [],
  expectations: [],
});

/** The nearest offset from `-limit` to `limit`. */
export const limitOffset = (offset: number, limit: Duration): Duration =>
  microseconds(Math.max(-limit, Math.min(limit, offset)));

export const processName = (id: NodeId): string => `p${id}`;

export const processNode = (id: NodeId): ScenarioNode => ({
  id,
  name: processName(id),
  role: 'member',
  offset: none,
  drift: ppm(0),
});

export const eventsOf = <K extends HistoryEvent['kind']>(
  history: readonly HistoryEvent[],
  kind: K,
): readonly EventOf<K>[] => history.filter((event): event is EventOf<K> => event.kind === kind);

/** The events about the messages of these kinds. */
export const messageEventsOf = (history: readonly HistoryEvent[], kinds: readonly string[]): readonly HistoryEvent[] =>
  history.filter(
    (event) => 'message' in event && typeof event.message === 'object' && kinds.includes(event.message.kind),
  );

export const deliveriesOf = (history: readonly HistoryEvent[], kind: string): readonly EventOf<'message.received'>[] =>
  eventsOf(history, 'message.received').filter(({ message }) => message.kind === kind);
