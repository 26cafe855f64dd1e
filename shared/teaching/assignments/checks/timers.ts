/** Finds a long timer that was still running when the time ran out. */

import { cite, phrase } from '../phrase.ts';
import { nameOf } from '../text.ts';
import { formatSeconds } from '../trace.ts';
import type { TimedExchange } from '../types.ts';
import type { Hint, Observed, Violation } from './check.ts';
import { runningAt } from './periods.ts';

interface Timer {
  readonly node: number;
  readonly name: string;
  readonly after: number;
  readonly due: number;
  readonly setIn: TimedExchange;
}

type Deadline = Pick<Violation, 'at' | 'nodes'> & { readonly since: number };

/** A timer that takes less than this share of the allowed time cannot be why that time ran out. */
const minShare = 0.1;

function runningTimersOf({ run, steps }: Observed, node: number, at: number): readonly Timer[] {
  const started = runningAt(run, at).get(node) ?? Number.POSITIVE_INFINITY;
  const timers = new Map<string, Timer>();
  for (const setIn of steps.filter((step) => step.node === node && step.at >= started && step.at <= at)) {
    const { input, actions } = setIn;
    if (input.type === 'timer') timers.delete(input.name);
    for (const action of actions) {
      if (action.type === 'cancel_timer') timers.delete(action.name);
      if (action.type === 'set_timer')
        timers.set(action.name, { node, name: action.name, after: action.after, due: setIn.at + action.after, setIn });
    }
  }
  return [...timers.values()];
}

/**
 * Returns a hint if a timer of one of the nodes was running at the deadline. A timer that has expired twice since the
 * cause is left out: it repeats, and has not helped.
 */
export function explainRunningTimer(observed: Observed, { at, since, nodes }: Deadline): Hint | undefined {
  const recent = observed.steps.filter((step) => step.at >= since && step.at <= at);
  const repeats = ({ node, name }: Timer): boolean =>
    recent.filter((step) => step.node === node && step.input.type === 'timer' && step.input.name === name).length >= 2;
  const timers = nodes
    .flatMap((node) => runningTimersOf(observed, node, at))
    .filter((timer) => timer.after >= minShare * (at - since) && !repeats(timer));
  const [first] = timers.toSorted((a, b) => a.due - b.due);
  if (first === undefined) return undefined;
  const running = `of ${nameOf(first.node)} was still running.`;
  // The student must recognise the number in the program, which has seconds.
  const inFull = `The timer ${JSON.stringify(first.name)} ${running} It was set to ${formatSeconds(first.after)}`;
  return (quote) => quote(phrase`${inFull}${cite(first.setIn)}.`, phrase`A timer ${running}`);
}
