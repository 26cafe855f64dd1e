/**
 * Every way in which a small model can go on. The nearest states are looked at first, so that the first violation is a shortest one.
 */
export interface Model<W> {
  readonly first: W;
  /** All that can happen next. */
  steps(world: W): readonly Reached<W>[];
  /** The rule that is violated here. `isOver`: nothing can happen any more. */
  violated(world: W, isOver: boolean): string | undefined;
}

/** What happened, in a sentence, and what of it can be made to happen again (`replay.ts`). */
export interface Happening {
  readonly says: string;
  /** A process that does something of its own accord. */
  readonly acts?: number;
  /** The message at this place on this link arrives. */
  readonly arrives?: { readonly link: string; readonly place: number };
  /** The message at this place on this link is lost. */
  readonly loses?: { readonly link: string; readonly place: number };
  /** A timer of this process expires. */
  readonly expires?: { readonly node: number; readonly timer: string };
  /** A process that crashes and restarts. */
  readonly crashes?: number;
}
export type Reached<W> = readonly [by: Happening, world: W];

export interface Searched {
  readonly states: number;
  /** Every state was looked at, or a violation was found before. */
  readonly complete: boolean;
  readonly violation: null | { readonly rule: string; readonly steps: readonly string[] };
}
/** With the worlds that lead to the violation. */
export interface Explored<W> extends Searched {
  readonly way: readonly Reached<W>[];
}

export function explore<W>({ first, steps, violated }: Model<W>, mostStates: number): Explored<W> {
  const ways = new Map<string, { readonly from: string; readonly by?: Reached<W> }>([[keyOf(first), { from: '' }]]);
  const over = (complete: boolean): Explored<W> => ({ states: ways.size, complete, violation: null, way: [] });
  let near: readonly W[] = [first];
  while (near.length > 0) {
    const far: W[] = [];
    for (const world of near) {
      const next = steps(world);
      const rule = violated(world, next.length === 0);
      const name = keyOf(world);
      if (rule !== undefined) {
        const way = wayTo(name);
        return { states: ways.size, complete: true, violation: { rule, steps: way.map(([{ says }]) => says) }, way };
      }
      for (const by of next) {
        const reached = keyOf(by[1]);
        if (ways.has(reached)) continue;
        ways.set(reached, { from: name, by });
        far.push(by[1]);
      }
      if (ways.size > mostStates) return over(false);
    }
    near = far;
  }
  return over(true);

  function wayTo(world: string): readonly Reached<W>[] {
    const way: Reached<W>[] = [];
    for (let at = ways.get(world); at?.by !== undefined; at = ways.get(at.from)) way.unshift(at.by);
    return way;
  }
}

/** The same for the same state, whatever order its sets were filled in. */
const keyOf = (world: unknown): string =>
  JSON.stringify(world, (_, value) =>
    value instanceof Set ? [...value].sort() : value instanceof Map ? [...value].sort(([a], [b]) => (a < b ? -1 : 1)) : value,
  );

/** What is on its way, by directed link, the oldest first; a link on which nothing is has no entry. */
export type OnTheWay<M> = Readonly<Record<string, readonly M[]>>;

export const linkOf = (from: number, to: number): string => `${from}>${to}`;
export const endsOf = (link: string): readonly [from: number, to: number] => link.split('>').map(Number) as [number, number];

export const sent = <M>(links: OnTheWay<M>, link: string, message: M): OnTheWay<M> => sorted({ ...links, [link]: [...(links[link] ?? []), message] });

export const removeMessage = <M>(links: OnTheWay<M>, link: string, place: number): OnTheWay<M> =>
  sorted({ ...links, [link]: (links[link] ?? []).toSpliced(place, 1) });

/** Two worlds in which the same is on its way are the same. */
const sorted = <M>(links: OnTheWay<M>): OnTheWay<M> =>
  Object.fromEntries(
    Object.entries(links)
      .filter(([, messages]) => messages.length > 0)
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  );
