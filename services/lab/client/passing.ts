/** Undoes `kill`, `wipe` and `pause` when their time is over. If several overlap on a node, the last to end undoes them. */
import { type Act, type OutsideVerb, type Result, undone } from '../../console/control/outside.ts';

/** How a node that is down or paused gets back, and when. */
export interface PendingUndo {
  readonly undo: OutsideVerb;
  /** Wall-clock milliseconds, which several programs can compare. `null` if the fault lasts until it is undone. */
  readonly until: number | null;
}

/** By node. */
export type UndoStore = Pick<Map<string, PendingUndo>, 'get'> & {
  set(node: string, pending: PendingUndo): unknown;
  delete(node: string): unknown;
};

export interface Expired extends Result {
  /** Another fault lasts longer, so the node stays as it is. */
  readonly remains?: true;
  /** This call undid the fault; it had not ended before. */
  readonly undid?: true;
}

export interface Passing {
  readonly act: Act;
  /** Undoes the faults of a node now, unless one of them lasts beyond `deadline`, in wall-clock milliseconds. */
  expire(node: string, deadline: number): Promise<Expired>;
  /** Ends the timed faults that `act` began, without waiting for their time. */
  over(): Promise<readonly Expired[]>;
}

export function passing(act: Act, store: UndoStore = new Map()): Passing {
  const deadlines = new Map<string, number>();
  const queues = new Map<string, Promise<unknown>>();

  function inTurn<T>(node: string, run: () => Promise<T>): Promise<T> {
    const done = (queues.get(node) ?? Promise.resolve()).then(run, run);
    queues.set(node, done);
    return done;
  }

  const expire = (node: string, deadline: number): Promise<Expired> =>
    inTurn(node, async () => {
      const pending = store.get(node);
      if (pending === undefined) return { ok: true };
      if (pending.until === null || pending.until > deadline) return { ok: true, remains: true };
      const result = await act(pending.undo, node);
      if (!result.ok) return result;
      store.delete(node);
      return { ...result, undid: true };
    });

  async function begin(verb: OutsideVerb, node: string, lasts: number | undefined): Promise<Result> {
    const undo = undone[verb];
    const pending = store.get(node);
    const same = pending?.undo === undo ? pending : undefined;
    // The store may be out of date, if someone started the node by hand. Only a refusal shows that the earlier fault is still active.
    const first = await act(same !== undefined && verb === 'wipe' ? 'kill' : verb, node);
    const earlier = first.ok ? undefined : same;
    const result = same !== undefined && verb === 'wipe' ? await act(verb, node) : first;
    const prolongs = verb !== 'wipe' && earlier !== undefined && (lasts !== undefined || earlier.until !== null);
    if (!result.ok && !prolongs) return result;
    if (undo === undefined) store.delete(node);
    else remember(node, undo, lasts, earlier);
    return result.ok ? result : { ok: true };
  }

  function remember(node: string, undo: OutsideVerb, lasts: number | undefined, earlier: PendingUndo | undefined): void {
    const deadline = Date.now() + (lasts ?? 0) / 1_000;
    store.set(node, { undo, until: lasts === undefined || earlier?.until === null ? null : Math.max(deadline, earlier?.until ?? 0) });
    if (lasts === undefined) return;
    deadlines.set(node, Math.max(deadline, deadlines.get(node) ?? 0));
    // `over` tries again and reports the error.
    setTimeout(() => void expire(node, deadline).catch(() => undefined), lasts / 1_000).unref();
  }

  return {
    act: (verb, node, lasts) => inTurn(node, () => begin(verb, node, lasts)),
    expire,
    over: () => Promise.all([...deadlines].map(([node, deadline]) => expire(node, deadline))),
  };
}
