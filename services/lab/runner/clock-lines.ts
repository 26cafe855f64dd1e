/** Chooses the clocks' events for a summary. Rounds and readings recur, so it tells one only if something has changed. */

import type { NodeId } from '../../../shared/core/protocol.ts';
import { type Duration, minus, sum } from '../../../shared/core/time.ts';
import { clockLimitsOf } from '../../../shared/runtime/clock-limits.ts';
import type { EventOf, HistoryEvent } from '../../../shared/runtime/history.ts';
import { sentenceOf } from '../../../shared/runtime/sentences/events.ts';
import type { Style } from '../../../shared/runtime/sentences/grammar.ts';
import { listCounted } from '../../../shared/runtime/sentences/round.ts';
import { configOf, type Scenario } from '../../../shared/scenarios/scenario.ts';

/** In other scenarios, the clocks are only the background. */
export const isAboutClocks = ({ election, mutex, tuning, timeline }: Scenario): boolean =>
  tuning?.drifts === 'large' ||
  (election === undefined && mutex === undefined) ||
  timeline.some(({ verb }) => ['clock', 'lie', 'scramble', 'commit'].includes(verb));

/** Returns a function that takes each event, and gives its line if it has one. */
export function createClockExplainer(scenario: Scenario, style: Style): (event: HistoryEvent) => string | undefined {
  const { nameOf, listNodes, formatSigned } = style;
  const { average = 'gamma', firstRound } = scenario.tuning?.berkeley ?? {};
  const told = new Map<string, string>();
  /** The readings of each node's current survey of the time servers. */
  const surveys = new Map<NodeId, Map<NodeId, Duration>>();
  const config = configOf(scenario, 'member');
  let limits = clockLimitsOf(config, config);
  let hasHadRound = false;
  const say = (event: HistoryEvent): string | undefined => sentenceOf(event, style)?.brief;

  function isNew({ node }: HistoryEvent, subject: string, value = ''): boolean {
    const key = `${node} ${subject}`;
    const before = told.get(key);
    told.set(key, value);
    return before !== value;
  }

  /** Tells a round if it counts another number of clocks than the one before, or finds no majority. */
  function tellRound(event: EventOf<'berkeley.round-finished'>): string | undefined {
    const { agreeing, heard, rule, round, counted = [] } = event;
    if (!isNew(event, 'round', `${agreeing} ${heard}`) && rule === average) return undefined;
    const isByFirstRound = rule === firstRound && round === 1 && !hasHadRound;
    hasHadRound = true;
    if (rule === average || counted.length === 0) return say(event);
    const why = isByFirstRound ? `, because the scenario's firstRound is ${rule}` : '';
    return `${say(event)}${why}: ${listCounted(event, style)}`;
  }

  /** Tells a node's first correction, and later ones if they are large. A slew in progress is corrected many times. */
  function tellCorrection(event: EventOf<'cristian.read' | 'berkeley.adjusted' | 'program.adjusted'>) {
    const isFirst = isNew(event, 'corrected');
    const isLarge = Math.abs(event.by) > limits.inSyncUs;
    const hasChanged = isNew(event, 'large', `${isLarge}`);
    return isFirst || (isLarge && (hasChanged || event.how === 'step')) ? say(event) : undefined;
  }

  /** Tells a survey of Marzullo's algorithm whenever other servers agree than before. */
  function tellSurvey(event: EventOf<'marzullo.selected'>): string | undefined {
    const { node, truechimers, falsetickers, by, error } = event;
    const readings = surveys.get(node) ?? [];
    surveys.delete(node);
    if (!isNew(event, 'falsetickers', `${falsetickers}`)) return undefined;
    const offsets = [...readings].sort(([a], [b]) => a - b).map(([of, us]) => `${nameOf(of)} ${formatSigned(us)}`);
    const interval = `${formatSigned(minus(by, error))} to ${formatSigned(sum(by, error))}`;
    return `${nameOf(node)} read ${offsets.join(', ')}, and used the interval ${interval}, on which ${listNodes(truechimers)} agreed`;
  }

  return (event) => {
    switch (event.kind) {
      case 'node.switched':
        limits = clockLimitsOf(config, event);
        return undefined;
      case 'cristian.read':
      case 'berkeley.adjusted':
      case 'program.adjusted':
        return tellCorrection(event);
      case 'berkeley.round-finished':
        return tellRound(event);
      case 'berkeley.round-refused':
        return isNew(event, 'round', event.reason)
          ? `${nameOf(event.node)} corrected no clock, because ${event.reason}`
          : undefined;
      case 'marzullo.sampled':
        surveys.set(event.node, (surveys.get(event.node) ?? new Map()).set(event.of, event.offset));
        return undefined;
      case 'marzullo.selected':
        return tellSurvey(event);
      case 'berkeley.excluded':
      case 'berkeley.readmitted':
      case 'transaction.committed':
        return say(event);
      default:
        return undefined;
    }
  };
}
