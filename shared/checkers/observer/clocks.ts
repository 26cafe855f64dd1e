/**
 * Detects broken clock assumptions: raw clocks that drift too much, jump, or change rate abruptly, and nodes that
 * report a false time.
 */

import { maxSteadyWander, steadyWindow } from '../../algorithms/clocks/estimation/steady-rates.ts';
import type { NodeId } from '../../core/protocol.ts';
import { amount, clause } from '../../core/text/clause.ts';
import { elapsed, later, type Ppm, type TrueTime } from '../../core/time.ts';
import { frozenPpm } from '../../runtime/clock-agreement.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { forever } from '../broken-assumptions.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import type { AssumptionTracker } from './assumption-tracker.ts';

/** A rate that a clock had until the given time. */
interface PastRate {
  readonly rate: Ppm;
  readonly until: TrueTime;
}

const keyOf = ({ node, incarnation, seq }: HistoryEvent): string => `${node} ${incarnation} ${seq}`;

export function observeClocks(tracker: AssumptionTracker): EventHandlers {
  const { cluster, brokenAssumptions } = tracker;
  const { drift: rho } = tracker.limits;
  const rates = new Map<NodeId, Ppm>();
  const strobing = new Set<NodeId>();
  /** By node: the key of the latest fault that set its rate. */
  const rateFaults = new Map<NodeId, string>();
  const pastRates = new Map<NodeId, readonly PastRate[]>();

  /**
   * Returns the change of a clock's rate within the last minute, if the change is too large for a steady oscillator
   * (one whose rate changes only slowly).
   */
  function detectRateJump(node: NodeId, rate: Ppm, at: TrueTime): number | undefined {
    const last = rates.get(node);
    rates.set(node, rate);
    if (last === undefined || last === rate) return undefined;
    const recent = [...(pastRates.get(node) ?? []), { rate: last, until: at }].filter(
      ({ until }) => elapsed(until, at) <= steadyWindow,
    );
    const outlier = recent.find(
      ({ rate: before, until }) => Math.abs(rate - before) > maxSteadyWander * Math.sqrt(elapsed(until, at) / 1e6 + 1),
    );
    // After a jump, discard the earlier rates: steadiness is measured from here.
    pastRates.set(node, outlier === undefined ? recent : []);
    return outlier && rate - outlier.rate;
  }

  return {
    'clock.line': (segment, node, at) => {
      if (rho === undefined) return;
      const { driftPpm: rate } = segment;
      if (rate === rates.get(node) && Math.abs(rate) <= rho) return;
      const clock = clause`the clock of ${cluster.name(node)}`;
      const wasFrozen = rates.get(node) === frozenPpm;
      const fault = rateFaults.get(node) ?? `bounded-drift ${node}`;
      const by = detectRateJump(node, rate, at);
      tracker.setBroken(
        segment,
        'bounded-drift',
        [node],
        Math.abs(rate) > rho,
        rate === frozenPpm
          ? clause`${clock} froze`
          : clause`${clock} drifts by ${rate} ppm, more than the assumed ${rho} ppm`,
        { fault, size: { ppm: Math.abs(rate) - rho } },
      );
      // Other nodes keep using their earlier measurements of this clock for `steadyWindow`.
      const until = later(at, steadyWindow);
      if (by === undefined) return;
      const change = wasFrozen
        ? clause`${clock} runs again after it was frozen`
        : clause`the rate of ${clock} jumped by ${by.toFixed(0)} ppm`;
      tracker.recordBroken(segment, 'steady-rates', [node], rate === frozenPpm ? clause`${clock} froze` : change, {
        until,
        fault,
        // A clock that runs normally again gains nothing more.
        size: { ppm: wasFrozen ? 0 : Math.abs(by) },
      });
    },
    'clock.fault': (event) => {
      const { node, trueUs: at } = event;
      if (['drift', 'freeze', 'wander', 'sine'].includes(event.fault)) rateFaults.set(node, keyOf(event));
      if (event.fault === 'strobe') strobing.add(node);
      else if (event.fault === 'steady' || event.fault === 'wander' || event.fault === 'sine') strobing.delete(node);
      else if (strobing.has(node)) return;
      brokenAssumptions.end('continuous-clocks', [node], at);
      if (event.fault !== 'step' && event.fault !== 'strobe' && event.fault !== 'flip') return;
      const by = event.fault === 'flip' ? 2 ** event.bit : event.by;
      const description = clause`the clock of ${cluster.name(node)} jumped by ${amount(by)}`;
      tracker.recordBroken(event, 'continuous-clocks', [node], description, {
        until: event.fault === 'strobe' ? forever : at,
        fault: keyOf(event),
        size: { us: Math.abs(by) },
      });
    },
    // Injected faults end when the node restarts.
    'node.started': ({ node, trueUs: at }) => {
      if (strobing.delete(node)) brokenAssumptions.end('continuous-clocks', [node], at);
      brokenAssumptions.end('honest-clocks', [node], at);
    },
    'node.lies': (event) => {
      const { node, by } = event;
      tracker.setBroken(
        event,
        'honest-clocks',
        [node],
        by !== 0,
        clause`${cluster.name(node)} reports a time that is wrong by ${amount(by)}`,
        { fault: keyOf(event), size: { us: Math.abs(by) } },
      );
    },
  };
}
