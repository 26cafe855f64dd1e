/**
 * Logs a node's events. Algorithms never log: every line about them is derived here from an event, so the log and the
 * history cannot disagree.
 *
 * An election message that goes to several nodes in one step is logged as one line. So the number of lines for a Bully
 * election grows only linearly with the number of nodes.
 */

import { fullNameOf } from '../../../shared/core/message-names.ts';
import type { ClockLimits } from '../../../shared/runtime/clock-limits.ts';
import type { EventOf, HistoryEvent } from '../../../shared/runtime/history.ts';
import { Reclaims } from '../../../shared/runtime/sentences/reclaims.ts';
import { firstRoundExplainer } from '../first-round.ts';
import type { LogFormat, Logger } from '../log.ts';
import { ClockStory } from './clock-story.ts';
import { LastingConditions } from './conditions.ts';
import {
  describeMessage,
  isCorrection,
  isElectionMessage,
  type LineContext,
  type LogLine,
  lineOf,
  type NameOf,
} from './log-lines.ts';

interface Broadcast {
  readonly kind: string;
  readonly description: string;
  readonly to: string[];
}

/**
 * Returns the function to call with each event. `average` is the configured averaging method of the Berkeley algorithm.
 * `limitsNow` tells an ordinary correction from a large one. `afterStep` must run its argument when all events of the present step have been logged.
 */
export function eventLogger(
  log: Logger,
  nameOf: NameOf,
  average: string,
  format: LogFormat,
  limitsNow: () => ClockLimits,
  isAbsent: LineContext['isAbsent'] = () => false,
  afterStep: (flush: () => void) => void = queueMicrotask,
): (event: HistoryEvent) => void {
  let wasCorrected = false;
  const clockStory = new ClockStory(limitsNow);
  const conditions = new LastingConditions();
  const suspects = new Set<number>();
  const reclaims = new Reclaims();
  const explainFirstRound = firstRoundExplainer(nameOf, { showsAdjustments: true });
  let pending: Broadcast | undefined;

  function flush(): void {
    if (pending === undefined) return;
    const { kind, description, to } = pending;
    pending = undefined;
    log.info({ event: 'message.sent', message: kind, to }, `sends ${description} to ${to.join(', ')}`);
  }

  function addRecipient({ message, to }: EventOf<'message.sent'>): void {
    const description = describeMessage(message, nameOf);
    if (pending?.description !== description) {
      flush();
      pending = { kind: fullNameOf(message), description, to: [] };
      afterStep(flush);
    }
    pending.to.push(nameOf(to));
  }

  function retell(event: HistoryEvent, line: LogLine): LogLine {
    for (const ending of conditions.end(event)) log.info({ event: event.kind }, ending);
    return conditions.retell(event, clockStory.retell(event, line));
  }

  return (event) => {
    if (event.kind === 'message.sent' && isElectionMessage(event.message)) addRecipient(event);
    // Three in four events are messages, and they have no other line above level debug.
    if ((event.kind === 'message.sent' || event.kind === 'message.received') && !log.isLevelEnabled('debug')) return;
    // With AVERAGE=mean or median, every round would be explained.
    if (!wasCorrected || !('rule' in event && event.rule === average))
      for (const line of explainFirstRound(event) ?? []) log.info({ event: event.kind }, line);
    const line = lineOf(reclaims.explain(event), { nameOf, average, format, wasCorrected, suspects, isAbsent });
    const told = retell(event, line);
    // Only the text format leaves out routine entries and repeated warnings.
    const level = told.level === 'debug' && format === 'json' ? line.level : told.level;
    wasCorrected ||= isCorrection(event);
    if (event.kind === 'heartbeat.suspected' && level !== 'debug') suspects.add(event.peer);
    if (event.kind === 'heartbeat.trusted') suspects.delete(event.peer);
    if (level === 'debug') {
      if (log.isLevelEnabled('debug')) log.debug({ event }, told.text);
      return;
    }
    flush();
    log[level]({ event: event.kind }, told.text);
  };
}
