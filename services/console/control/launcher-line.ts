/**
 * The line to the launcher that started this process, if one did: who kills processes must be outside of them.
 *
 * When the launcher dies its line closes, and the process ends too: nobody should have to look for what is left of a
 * cluster.
 */
import type { Duration } from '../../../shared/time.ts';
import { actLine } from './act-line.ts';
import type { Act, OutsideVerb, Result } from './outside.ts';

/** What the launcher did to a node because it was asked itself. */
export interface DoneMessage extends Result {
  readonly type: 'done';
  readonly verb: OutsideVerb;
  readonly node: string;
  /** The launcher undoes it after this time. */
  readonly lasts?: Duration | undefined;
}

export interface LauncherLine {
  readonly act: Act;
  ready(): void;
}

/** `undefined` where nobody launched us. */
export function launcherLine(ended: () => void, done: (what: DoneMessage) => void): LauncherLine | undefined {
  const say = process.send?.bind(process);
  if (say === undefined) return undefined;
  const { act, hear } = actLine('the launcher', (message) => void say(message));
  process.on('disconnect', ended);
  process.on('message', (message) => {
    if ((message as { readonly type?: unknown }).type === 'done') done(message as DoneMessage);
    else hear(message);
  });
  return { act, ready: () => void say({ type: 'ready' }) };
}
