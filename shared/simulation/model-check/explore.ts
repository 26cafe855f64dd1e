/**
 * An explicit-state model checker. The search is breadth-first, so the first counterexample is a shortest one.
 *
 * It stores no state, but only a fingerprint and the step that led to it. When a state's turn comes, it is computed
 * again from the initial state. So the steps of a model must be pure.
 */
import type { Sliced } from '../simulator/slices.ts';
import { fingerprintOf } from './fingerprint.ts';
import { VisitedStates } from './visited-states.ts';

export interface Model<W> {
  readonly initial: W;
  /** All steps that are possible in this state. */
  steps(state: W): readonly PossibleStep<W>[];
  /** The invariant that this state violates, if any. `isFinal` means that no step is possible. */
  findViolation(state: W, isFinal: boolean): string | undefined;
}

/**
 * One step of a counterexample: a sentence that describes it, and the data to replay it
 * (`shared/simulation/model-check/replay.ts`).
 */
export interface ModelStep {
  readonly says: string;
  /** The node that starts an election or requests the lock. */
  readonly acts?: number;
  /** The message at this position on this link arrives. */
  readonly arrives?: { readonly link: string; readonly place: number };
  /** The message at this position on this link is lost. */
  readonly loses?: { readonly link: string; readonly place: number };
  /** A timer of this node expires. */
  readonly expires?: { readonly node: number; readonly timer: string };
  /** The node that crashes and restarts. */
  readonly crashes?: number;
}
/** `take` computes the state after the step. It is a function, because a search often needs only one of the steps. */
export type PossibleStep<W> = readonly [by: ModelStep, take: () => W];
export type ModelTransition<W> = readonly [by: ModelStep, state: W];

export interface SearchResult {
  readonly states: number;
  /**
   * True if the search visited every state or stopped at a violation. False if it reached the state limit or its caller
   * stopped it.
   */
  readonly complete: boolean;
  readonly violation: null | { readonly rule: string; readonly steps: readonly string[] };
}
/** The result, with the transitions that lead to the violation. */
export interface SearchResultWithPath<W> extends SearchResult {
  readonly path: readonly ModelTransition<W>[];
}

export interface SearchProgress {
  readonly states: number;
  /** No sequence of fewer steps than this leads to a violation. */
  readonly depth: number;
}
export type Search<Result> = Sliced<Result, SearchProgress>;

/** A visited state, with all steps that are possible in it. */
interface Expanded<W> {
  readonly index: number;
  readonly state: W;
  readonly next: readonly PossibleStep<W>[];
}

const statesPerSlice = 64;

export function* explore<W>(
  { initial, steps, findViolation }: Model<W>,
  maxStates: number,
): Search<SearchResultWithPath<W>> {
  const visited = new VisitedStates(fingerprintOf(initial));
  /** By depth, the latest state that was computed. Consecutive states share most of their ancestors. */
  const latest: Expanded<W>[] = [];
  const noViolation = (complete: boolean): SearchResultWithPath<W> => ({
    states: visited.size,
    complete,
    violation: null,
    path: [],
  });
  let index = 0;
  for (let depth = 0; index < visited.size; depth++) {
    for (const endOfDepth = visited.size; index < endOfDepth; index++) {
      if ((index + 1) % statesPerSlice === 0 && (yield { states: visited.size, depth })) return noViolation(false);
      const { state, next } = expand(index, depth);
      const rule = findViolation(state, next.length === 0);
      if (rule !== undefined) {
        const path = pathTo(index, depth);
        return {
          states: visited.size,
          complete: true,
          violation: { rule, steps: path.map(([{ says }]) => says) },
          path,
        };
      }
      for (const [step, [, take]] of next.entries()) visited.add(fingerprintOf(take()), index, step);
      if (visited.size > maxStates) return noViolation(false);
    }
  }
  return noViolation(true);

  function expand(index: number, depth: number): Expanded<W> {
    const known = latest[depth];
    if (known?.index === index) return known;
    const state = depth === 0 ? initial : stepTo(index, depth)[1]();
    const expanded = { index, state, next: steps(state) };
    latest[depth] = expanded;
    return expanded;
  }

  function stepTo(index: number, depth: number): PossibleStep<W> {
    return expand(visited.parentOf(index), depth - 1).next[visited.stepOf(index)] as PossibleStep<W>;
  }

  function pathTo(index: number, depth: number): readonly ModelTransition<W>[] {
    if (depth === 0) return [];
    const [by] = stepTo(index, depth);
    return [...pathTo(visited.parentOf(index), depth - 1), [by, expand(index, depth).state]];
  }
}

/** The messages in flight by directed link, oldest first. An empty link has no entry. */
export type InFlight<M> = Readonly<Record<string, readonly M[]>>;

export const linkOf = (from: number, to: number): string => `${from}>${to}`;
export const endsOf = (link: string): readonly [from: number, to: number] => {
  const arrow = link.indexOf('>');
  return [Number(link.slice(0, arrow)), Number(link.slice(arrow + 1))];
};

export const addMessage = <M>(links: InFlight<M>, link: string, message: M): InFlight<M> =>
  withMessages(links, link, [...(links[link] ?? []), message]);

export const removeMessage = <M>(links: InFlight<M>, link: string, place: number): InFlight<M> =>
  withMessages(links, link, (links[link] ?? []).toSpliced(place, 1));

/** Replaces the messages on one link. The links stay sorted, and none is empty, so that equal states get equal fingerprints. */
function withMessages<M>(links: InFlight<M>, link: string, messages: readonly M[]): InFlight<M> {
  const names = Object.keys(links);
  const result: Record<string, readonly M[]> = {};
  for (const name of names) if (name < link) result[name] = links[name] as readonly M[];
  if (messages.length > 0) result[link] = messages;
  for (const name of names) if (name > link) result[name] = links[name] as readonly M[];
  return result;
}
