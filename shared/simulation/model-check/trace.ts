/**
 * Follows every message and timer through the steps of a counterexample, and derives the constraints on the time
 * between steps.
 */
import { endsOf, type InFlight, type ModelTransition } from './explore.ts';
import { type Constraint, tick } from './schedule.ts';

/**
 * A timer that is set again must be a new object, because `traceOf` detects the restart of a timer by comparing object
 * identities.
 */
export interface Timer {
  readonly timer: string;
  readonly after: number;
}

/** Sets a timer, or clears it if `after` is omitted. The timers stay sorted, so that equal states look equal. */
export function withTimer<T extends Timer>(timers: readonly T[], timer: T['timer'], after?: number): readonly T[] {
  const others = timers.filter((other) => other.timer !== timer);
  return after === undefined ? others : [...others, { timer, after } as T].sort((a, b) => (a.timer < b.timer ? -1 : 1));
}

/** How to read the state of a model. */
export interface Inspector<W> {
  /** The messages in flight, by their kinds. */
  kinds(state: W): InFlight<string>;
  timers(state: W, node: number): readonly Timer[];
}

export interface TracedMessage {
  readonly link: string;
  readonly kind: string;
  /** The message's position among those of its kind on its link, from 1. */
  readonly nth: number;
  readonly sent: number;
  /** The step at which it arrives. */
  outcome: number | 'lost' | 'in-flight';
}

export interface Trace {
  readonly messages: readonly TracedMessage[];
  readonly constraints: readonly Constraint[];
  /** By node: its last step, and the timers that still run after it, each with the step that set it. */
  readonly nodes: ReadonlyMap<number, { readonly last: number; readonly timers: ReadonlyMap<Timer, number> }>;
}

export function traceOf<W>(path: readonly ModelTransition<W>[], inspector: Inspector<W>): Trace {
  const messages: TracedMessage[] = [];
  const constraints: Constraint[] = [];
  const nodes = new Map<number, { last: number; timers: ReadonlyMap<Timer, number> }>();
  const inFlight = (link: string): readonly TracedMessage[] =>
    messages.filter((m) => m.link === link && m.outcome === 'in-flight');

  function recordOutcomes([{ arrives, loses, crashes }]: ModelTransition<W>, step: number): void {
    const removed = arrives ?? loses;
    const message = removed && inFlight(removed.link)[removed.place];
    if (message !== undefined) message.outcome = arrives === undefined ? 'lost' : step;
    if (message !== undefined && arrives !== undefined)
      constraints.push({ earlier: message.sent, later: step, gap: tick });
    for (const m of messages)
      if (m.outcome === 'in-flight' && endsOf(m.link).some((end) => end === crashes)) m.outcome = 'lost';
  }

  function recordSends(state: W, step: number): void {
    for (const [link, kinds] of Object.entries(inspector.kinds(state)))
      for (const kind of kinds.slice(inFlight(link).length)) {
        const nth = messages.filter((m) => m.link === link && m.kind === kind).length + 1;
        messages.push({ link, kind, nth, sent: step, outcome: 'in-flight' });
      }
  }

  function recordNodeStep(node: number, [{ expires }, state]: ModelTransition<W>, step: number): void {
    const before = nodes.get(node);
    if (before !== undefined) constraints.push({ earlier: before.last, later: step, gap: tick });
    for (const [{ timer, after }, setAtStep] of before?.timers ?? []) {
      const isExpiring = expires?.timer === timer;
      if (isExpiring) constraints.push({ earlier: setAtStep, later: step, gap: after });
      constraints.push({ earlier: step, later: setAtStep, gap: isExpiring ? -after : tick - after });
    }
    nodes.set(node, {
      last: step,
      timers: new Map(inspector.timers(state, node).map((timer) => [timer, before?.timers.get(timer) ?? step])),
    });
  }

  for (const [step, transition] of path.entries()) {
    const [{ acts, arrives, expires, crashes }, state] = transition;
    recordOutcomes(transition, step);
    recordSends(state, step);
    const node = acts ?? crashes ?? expires?.node ?? (arrives && endsOf(arrives.link)[1]);
    if (node !== undefined) recordNodeStep(node, transition, step);
  }
  return { messages, constraints, nodes };
}
