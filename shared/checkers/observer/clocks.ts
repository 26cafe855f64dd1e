/** Raw clocks that drift too much, whose rate jumps, or that jump themselves; and processes that tell another clock than they have. */
import { remembered, steadiest } from '../../clocks/estimation/steady-rates.ts';
import type { NodeId } from '../../protocol.ts';
import { elapsed, later, type Ppm, type TrueTime } from '../../time.ts';
import { forever, ms } from '../breaches.ts';
import type { Fold } from '../rule.ts';
import type { Monitor } from './monitor.ts';

/** A crystal ran at `rate` until then. */
interface Ran {
  readonly rate: Ppm;
  readonly until: TrueTime;
}

export function clocks(monitor: Monitor): Fold {
  const { cluster, breaches } = monitor;
  const { drift: rho } = monitor.limits;
  const rates = new Map<NodeId, Ppm>();
  const strobing = new Set<NodeId>();
  const earlier = new Map<NodeId, readonly Ran[]>();

  /** By how much the rate of a crystal is another than it was in the last minute, where that is more than a steady one's can be. */
  function moved(node: NodeId, rate: Ppm, at: TrueTime): number | undefined {
    const last = rates.get(node);
    rates.set(node, rate);
    if (last === undefined || last === rate) return undefined;
    const ran = [...(earlier.get(node) ?? []), { rate: last, until: at }].filter(({ until }) => elapsed(until, at) <= remembered);
    const far = ran.find(({ rate: before, until }) => Math.abs(rate - before) > steadiest * Math.sqrt(elapsed(until, at) / 1e6 + 1));
    // What it was before is over: only from here on can it be steady again.
    earlier.set(node, far === undefined ? ran : []);
    return far && rate - far.rate;
  }

  return {
    'clock.line': (line) => {
      if (rho === undefined) return;
      const { node, driftPpm: rate, trueUs: at } = line;
      if (rate === rates.get(node) && Math.abs(rate) <= rho) return;
      const clock = `the raw clock of ${cluster.name(node)}`;
      const by = moved(node, rate, at);
      monitor.stands(line, 'bounded-drift', [node], Math.abs(rate) > rho, `${clock} drifts by ${rate} ppm, more than the ${rho} ppm assumed`);
      // So long do others rely on what they heard of it before.
      const until = later(at, remembered);
      if (by !== undefined) monitor.breaks(line, 'steady-rates', [node], `the rate of ${clock} moved by ${by.toFixed(0)} ppm at once`, { until });
    },
    'clock.fault': (event) => {
      const { node, trueUs: at } = event;
      if (event.fault === 'strobe') strobing.add(node);
      else if (event.fault === 'steady' || event.fault === 'wander' || event.fault === 'sine') strobing.delete(node);
      else if (strobing.has(node)) return;
      breaches.end('continuous-clocks', [node], at);
      if (event.fault !== 'step' && event.fault !== 'strobe' && event.fault !== 'flip') return;
      const says = `the raw clock of ${cluster.name(node)} jumped by ${ms(event.fault === 'flip' ? 2 ** event.bit : event.by)}`;
      monitor.breaks(event, 'continuous-clocks', [node], says, { until: event.fault === 'strobe' ? forever : at });
    },
    // Injected faults end with the process.
    'node.started': ({ node, trueUs: at }) => {
      if (strobing.delete(node)) breaches.end('continuous-clocks', [node], at);
      breaches.end('honest-clocks', [node], at);
    },
    'node.lies': (event) => {
      const { node, by } = event;
      monitor.stands(event, 'honest-clocks', [node], by !== 0, `${cluster.name(node)} tells a clock that is wrong by ${ms(by)}`);
    },
  };
}
