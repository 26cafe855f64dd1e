/**
 * The command `stay`, with which the console kills the holder of the lock. The member requests the critical section,
 * and does not leave it for the given time. In every other way it runs as before: it renews its lease, for example.
 */
import { type Duration, none } from '../../../shared/core/time.ts';
import { notInsideYet } from '../../../shared/monitor/commands/results.ts';
import type { NodeRuntime } from '../runtime.ts';
import type { CommandResult } from './watchers.ts';

/** Succeeds only if the member is inside and will stay. A duration of zero lets it leave. */
export function stayInside(runtime: NodeRuntime, duration: Duration): CommandResult {
  runtime.suspendTimer('mutex.hold', duration);
  if (duration === none) return { ok: true };
  const { state } = runtime;
  // The events of the entry must reach the console before the kill does, and `afterwards` sends them first.
  if (state.role === 'member' && state.mutex?.section?.due === false) return { ok: true, afterwards: () => undefined };
  if (state.role === 'member' && state.mutex?.contender.phase === 'idle')
    runtime.runCommand({ kind: 'command', command: { kind: 'mutex.enter' } });
  return { ok: false, error: notInsideYet };
}
