/** An explicit-state model checker. The search is breadth-first, so the first counterexample is a shortest one. */
import type { Sliced } from '../simulator/slices.ts';

export interface Model<W> {
  readonly initial: W;
  /** All transitions that are possible in this state. */
  steps(state: W): readonly ModelTransition<W>[];
  /** The invariant that this state violates, if any. `isFinal` means that no transition is possible. */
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

const statesPerSlice = 64;

export function* explore<W>(
  { initial, steps, findViolation }: Model<W>,
  maxStates: number,
): Search<SearchResultWithPath<W>> {
  const visited = new Map<string, { readonly from: string; readonly by?: ModelTransition<W> }>([
    [keyOf(initial), { from: '' }],
  ]);
  const noViolation = (complete: boolean): SearchResultWithPath<W> => ({
    states: visited.size,
    complete,
    violation: null,
    path: [],
  });
  let frontier: readonly W[] = [initial];
  let expanded = 0;
  for (let depth = 0; frontier.length > 0; depth++) {
    const nextFrontier: W[] = [];
    for (const state of frontier) {
      if (++expanded % statesPerSlice === 0 && (yield { states: visited.size, depth })) return noViolation(false);
      const next = steps(state);
      const rule = findViolation(state, next.length === 0);
      const key = keyOf(state);
      if (rule !== undefined) {
        const path = pathTo(key);
        return {
          states: visited.size,
          complete: true,
          violation: { rule, steps: path.map(([{ says }]) => says) },
          path,
        };
      }
      for (const transition of next) {
        const reached = keyOf(transition[1]);
        if (visited.has(reached)) continue;
        visited.set(reached, { from: key, by: transition });
        nextFrontier.push(transition[1]);
      }
      if (visited.size > maxStates) return noViolation(false);
    }
    frontier = nextFrontier;
  }
  return noViolation(true);

  function pathTo(state: string): readonly ModelTransition<W>[] {
    const path: ModelTransition<W>[] = [];
    for (let at = visited.get(state); at?.by !== undefined; at = visited.get(at.from)) path.unshift(at.by);
    return path;
  }
}

/** A canonical key for a state, independent of the insertion order of its sets and maps. */
const keyOf = (state: unknown): string =>
  JSON.stringify(state, (_, value) =>
    value instanceof Set
      ? [...value].sort()
      : value instanceof Map
        ? [...value].sort(([a], [b]) => (a < b ? -1 : 1))
        : value,
  );

/** The messages in flight by directed link, oldest first. An empty link has no entry. */
export type InFlight<M> = Readonly<Record<string, readonly M[]>>;

export const linkOf = (from: number, to: number): string => `${from}>${to}`;
export const endsOf = (link: string): readonly [from: number, to: number] =>
  link.split('>').map(Number) as [number, number];

export const addMessage = <M>(links: InFlight<M>, link: string, message: M): InFlight<M> =>
  normalise({ ...links, [link]: [...(links[link] ?? []), message] });

export const removeMessage = <M>(links: InFlight<M>, link: string, place: number): InFlight<M> =>
  normalise({ ...links, [link]: (links[link] ?? []).toSpliced(place, 1) });

/** Sorts the links and drops empty ones, so that equal states get equal keys. */
const normalise = <M>(links: InFlight<M>): InFlight<M> =>
  Object.fromEntries(
    Object.entries(links)
      .filter(([, messages]) => messages.length > 0)
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  );
