/**
 * The causal order of a program's steps (Lamport 1978, "happened before"). It shows which algorithm a program runs,
 * whatever its messages are called.
 *
 * A *chain* from one step to another is a sequence of messages, in which each message is sent after the one before it
 * has arrived.
 */
import type { TimedExchange } from '../types.ts';
import type { Observed } from './check.ts';

export interface CausalStep extends TimedExchange {
  /** The position among the steps of all nodes. */
  readonly index: number;
  /** The step that sent this step's message, also an undelivered one, or that set its timer. */
  readonly trigger: CausalStep | undefined;
  /**
   * A vector clock: for each node, its latest step that happened before this step. For the own node, it is this step.
   */
  readonly known: ReadonlyMap<number, CausalStep>;
}

function orderSteps({ steps }: Pick<Observed, 'steps'>): readonly CausalStep[] {
  const latest = new Map<number, CausalStep>();
  const timers = new Map<string, CausalStep>();
  /** By the id of a message, the step that sent it. */
  const sends = new Map<number | undefined, CausalStep>();

  return steps.map((exchange, index) => {
    const { node, input, actions, sent = [], received } = exchange;
    const trigger = input.type === 'timer' ? timers.get(`${node} ${input.name}`) : sends.get(received);
    // After a restart, a node knows only what it has stored.
    const known = new Map(input.type === 'init' && input.stored === null ? [] : latest.get(node)?.known);
    const sender = input.type === 'message' ? trigger : undefined;
    for (const [id, other] of sender?.known ?? []) if (other.index > (known.get(id)?.index ?? -1)) known.set(id, other);
    const step: CausalStep = { ...exchange, index, trigger, known };
    known.set(node, step);
    latest.set(node, step);
    for (const id of sent) sends.set(id, step);
    for (const action of actions) if (action.type === 'set_timer') timers.set(`${node} ${action.name}`, step);
    return step;
  });
}

const orders = new WeakMap<Observed['steps'], readonly CausalStep[]>();

/** The steps of a run with their causes. Several checks read them, so they are computed once for each run. */
export function causalStepsOf(observed: Pick<Observed, 'steps'>): readonly CausalStep[] {
  const steps = orders.get(observed.steps) ?? orderSteps(observed);
  orders.set(observed.steps, steps);
  return steps;
}

export const happenedBefore = (first: CausalStep, second: CausalStep): boolean =>
  (second.known.get(first.node)?.index ?? -1) >= first.index;

/** The other node whose message a step handles, if there is one. */
export const senderOf = ({ node, input }: TimedExchange): number | undefined =>
  input.type === 'message' && input.peer !== node ? input.peer : undefined;

/** Goes from a step to its trigger as long as `isPassed` holds, and returns the step at which that ends. */
export function traceBack(step: CausalStep, isPassed: (step: CausalStep) => boolean): CausalStep {
  let current = step;
  while (current.trigger !== undefined && isPassed(current)) current = current.trigger;
  return current;
}

/**
 * The step that began a node's reaction. Timers, undelivered messages and messages to the node itself only continue a
 * reaction.
 */
export const originOf = (step: CausalStep): CausalStep => traceBack(step, (each) => senderOf(each) === undefined);
