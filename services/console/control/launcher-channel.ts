/**
 * The IPC channel to the launcher (the `lockstep up` process), if the launcher started this process. The launcher kills
 * and restarts the nodes, which has to be done from outside their processes.
 *
 * If the launcher dies, the channel closes and this process exits too, so that no orphan processes remain.
 */
import type { Duration } from '../../../shared/core/time.ts';
import type { ProcessCommandName } from '../../../shared/monitor/commands/process-commands.ts';
import type { Result } from '../../../shared/monitor/commands/results.ts';
import { createProcessChannel } from './process-channel.ts';
import type { RunProcessCommand } from './process-control.ts';

/** Reports a process command that the launcher received directly, not from the console. */
export interface DoneMessage extends Result {
  readonly type: 'done';
  readonly verb: ProcessCommandName;
  readonly node: string;
  /** The launcher undoes the command after this time. */
  readonly lasts?: Duration | undefined;
}

/** A warning for the terminal, because the console's log goes to a file. */
export interface WarningMessage {
  readonly type: 'warning';
  readonly text: string;
}

export interface LauncherChannel {
  readonly act: RunProcessCommand;
  ready(): void;
  warn(text: string): void;
}

/** Returns `undefined` if no launcher started this process. */
export function connectToLauncher(
  onDisconnect: () => void,
  onDone: (message: DoneMessage) => void,
): LauncherChannel | undefined {
  const send = process.send?.bind(process);
  if (send === undefined) return undefined;
  const { act, handleMessage } = createProcessChannel('the launcher', (message) => void send(message));
  process.on('disconnect', onDisconnect);
  process.on('message', (message) => {
    if ((message as { readonly type?: unknown }).type === 'done') onDone(message as DoneMessage);
    else handleMessage(message);
  });
  return {
    act,
    ready: () => void send({ type: 'ready' }),
    warn: (text) => void send({ type: 'warning', text } satisfies WarningMessage),
  };
}
