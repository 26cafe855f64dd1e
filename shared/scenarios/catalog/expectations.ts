/** Expectations and helpers that the clock scenarios share. */

import { amount, clause, joinClauses, type Text } from '../../core/text/clause.ts';
import { milliseconds } from '../../core/time.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import { type ClockAt, errorAt, pendingAt } from '../../runtime/oracle.ts';
import { type Expectation, finalClocks, type Run } from '../scenario.ts';

/**
 * Every clock ends within its error bound, and any two clocks differ by at most twice the largest bound. A correction
 * that is still being slewed counts as complete. This matters after a delayed reading: the remaining correction can
 * exceed the bound that a later, better reading gives.
 */
export const endsSynchronised: Expectation = {
  says: 'every clock ends within its error bound, and after slewing any two clocks differ by at most twice the largest bound',
  instead: (run) => {
    const clocks = finalClocks(run);
    const each = run.scenario.nodes.map(({ id, name }) => clause`${name} ${describeClock(clocks.get(id))}`);
    return joinClauses(each, ', ');
  },
  met: (run) => {
    const clocks = [...finalClocks(run).values()];
    const end = run.history.at(-1)?.trueUs ?? run.from;
    const errors = run.scenario.nodes
      .flatMap(({ name }) => runEventsOfKind(run, 'clock.line', name).slice(-1))
      .map((segment) => errorAt(segment, end) + pendingAt(segment, end));
    const bounds = clocks.map((c) => c.boundUs);
    if (clocks.length !== run.scenario.nodes.length || bounds.some((b) => b === null)) return false;
    const within = clocks.every(
      (c) => Math.abs((c.offsetFromLeaderUs ?? 0) - (c.trueOffsetFromLeaderUs ?? 0)) <= (c.boundUs ?? 0) + 3,
    );
    return within && Math.max(...errors) - Math.min(...errors) <= 2 * Math.max(...bounds.map((b) => b ?? 0));
  },
};

function describeClock(clock: ClockAt | undefined): Text {
  if (clock === undefined) return 'is down';
  return clause`has the error ${amount(clock.errorUs, 'offset')} and ${clock.boundUs === null ? 'no bound' : clause`the bound ${amount(clock.boundUs, 'bound')}`}`;
}

/** Checks that the clocks differed at the start. Otherwise `endsSynchronised` would prove nothing. */
export const startsUnsynchronised: Expectation = {
  says: `the clocks begin more than 100 ms apart`,
  met: (run) => {
    const segments = runEventsOfKind(run, 'clock.line').toReversed();
    const initialErrors = new Map(segments.map((e) => [e.node, e.errorUs]));
    return Math.max(...initialErrors.values()) - Math.min(...initialErrors.values()) > milliseconds(100);
  },
};

/** All events of a kind at the named node, or at all nodes. */
export function runEventsOfKind<K extends HistoryEvent['kind']>(
  { history, scenario }: Run,
  kind: K,
  name?: string,
): readonly EventOf<K>[] {
  const id = scenario.nodes.find((n) => n.name === name)?.id;
  return history.filter((e): e is EventOf<K> => e.kind === kind && (name === undefined || e.node === id));
}

export const countEvents = (run: Run, kind: HistoryEvent['kind'], name?: string): number =>
  runEventsOfKind(run, kind, name).length;
