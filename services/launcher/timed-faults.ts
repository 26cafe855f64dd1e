/**
 * Undoes `kill`, `wipe` and `pause` when their duration has passed. If several faults overlap on a node, the node comes
 * back when the last one ends.
 */

import type { Duration } from '../../shared/core/time.ts';
import { type ProcessCommandName, undoCommands } from '../../shared/monitor/commands/process-commands.ts';
import type { Result } from '../../shared/monitor/commands/results.ts';
import type { RunProcessCommand } from '../console/control/process-control.ts';

/** The command that brings back a node that is down or paused, and when it is due. */
export interface PendingUndo {
  readonly undo: ProcessCommandName;
  /** Wall-clock milliseconds, which several programs can compare. `null` if the fault lasts until it is undone. */
  readonly until: number | null;
}

/** Pending undos by node name. */
export type UndoStore = Pick<Map<string, PendingUndo>, 'get'> & {
  set(node: string, pending: PendingUndo): unknown;
  delete(node: string): unknown;
};

export interface ExpiryResult extends Result {
  /** Another fault lasts longer, so the node stays as it is. */
  readonly remains?: true;
  /** This call undid the fault; it had not ended before. */
  readonly undid?: true;
}

export interface TimedFaults {
  /** Commands for one node run in order. `isWanted` is asked when the turn of this one has come. */
  readonly control: (
    command: ProcessCommandName,
    node: string,
    duration?: Duration,
    isWanted?: () => boolean | Promise<boolean>,
  ) => Promise<Result>;
  /** Undoes the faults of a node now, unless one of them lasts beyond `deadline`, in wall-clock milliseconds. */
  expire(node: string, deadline: number): Promise<ExpiryResult>;
  /** Ends the timed faults that `control` began, without waiting for their deadlines. */
  undoAll(): Promise<readonly ExpiryResult[]>;
}

const abandoned: Result = { ok: false, error: 'not done, because its sender has stopped waiting' };

export function createTimedFaults(control: RunProcessCommand, store: UndoStore = new Map()): TimedFaults {
  const deadlines = new Map<string, number>();
  const queues = new Map<string, Promise<unknown>>();

  function enqueue<T>(node: string, run: () => Promise<T>): Promise<T> {
    const done = (queues.get(node) ?? Promise.resolve()).then(run, run);
    queues.set(node, done);
    return done;
  }

  const expire = (node: string, deadline: number): Promise<ExpiryResult> =>
    enqueue(node, async () => {
      const pending = store.get(node);
      if (pending === undefined) return { ok: true };
      if (pending.until === null || pending.until > deadline) return { ok: true, remains: true };
      const result = await control(pending.undo, node);
      if (!result.ok) return result;
      store.delete(node);
      return { ...result, undid: true };
    });

  async function inject(command: ProcessCommandName, node: string, duration: number | undefined): Promise<Result> {
    const undo = undoCommands[command];
    const pending = store.get(node);
    const same = pending?.undo === undo ? pending : undefined;
    // The store may be out of date, because the user may have started the node manually. So try the command: if it is
    // refused, the earlier fault is still active.
    const first = await control(same !== undefined && command === 'wipe' ? 'kill' : command, node);
    const earlier = first.ok ? undefined : same;
    const result = same !== undefined && command === 'wipe' ? await control(command, node) : first;
    const prolongs = command !== 'wipe' && earlier !== undefined && (duration !== undefined || earlier.until !== null);
    if (!result.ok && !prolongs) return result;
    if (undo === undefined) store.delete(node);
    else scheduleUndo(node, undo, duration, earlier);
    return result.ok ? result : { ok: true };
  }

  function scheduleUndo(
    node: string,
    undo: ProcessCommandName,
    duration: number | undefined,
    earlier: PendingUndo | undefined,
  ): void {
    const deadline = Date.now() + (duration ?? 0) / 1_000;
    store.set(node, {
      undo,
      until: duration === undefined || earlier?.until === null ? null : Math.max(deadline, earlier?.until ?? 0),
    });
    if (duration === undefined) return;
    deadlines.set(node, Math.max(deadline, deadlines.get(node) ?? 0));
    // An error is ignored here, because `undoAll` tries again and reports it.
    setTimeout(() => void expire(node, deadline).catch(() => undefined), duration / 1_000).unref();
  }

  return {
    control: (command, node, duration, isWanted) =>
      enqueue(node, async () => ((await isWanted?.()) === false ? abandoned : inject(command, node, duration))),
    expire,
    undoAll: () => Promise.all([...deadlines].map(([node, deadline]) => expire(node, deadline))),
  };
}
