/**
 * Sends process commands (kill, restart, pause and so on) over any message channel, and matches the replies to the
 * requests. The receiver is the launcher (the `lockstep up` process), or the agent (`lockstep agent`, which controls
 * the containers from the Docker host).
 *
 * A request may wait at the receiver until the console has reported it as failed. So the receiver asks before it begins.
 * A deadline would not do, because the clock of Docker's virtual machine can differ from the host's.
 */

import type { ProcessCommandName } from '../../../shared/monitor/commands/process-commands.ts';
import type { Result } from '../../../shared/monitor/commands/results.ts';
import { finishWithinMs } from '../../../shared/runtime/faults/types.ts';
import type { RunProcessCommand } from './process-control.ts';

/** The console's request. `ActedMessage` is the reply. */
interface ActMessage {
  readonly type: 'act';
  readonly id: number;
  readonly verb: ProcessCommandName;
  readonly node: string;
  /** The duration in microseconds, after which the command is undone. */
  readonly lasts?: number;
}
interface ActedMessage extends Result {
  readonly type: 'acted';
  readonly id: number;
}

export type ConsoleMessage =
  ActMessage | { readonly type: 'confirmed'; readonly id: number; readonly isWanted: boolean };
export type ReceiverMessage = ActedMessage | { readonly type: 'confirm'; readonly id: number };

export interface ProcessChannel {
  readonly act: RunProcessCommand;
  /** Call this with each incoming message. */
  handleMessage(message: unknown): void;
  /** Fails all pending requests. Call this when the channel closes. */
  handleClose(): void;
}

/** The time in which the receiver must begin a command. */
const beginWithinMs = 15_000;

/** `receiver` names the other side in error messages. */
export function createProcessChannel(receiver: string, send: (message: ConsoleMessage) => void): ProcessChannel {
  const pending = new Map<number, { waitFor(ms: number): void; finish(result: Result): void }>();
  let requestCount = 0;
  return {
    act: (verb, node, lasts) =>
      new Promise((resolve) => {
        requestCount += 1;
        const id = requestCount;
        let timeout: NodeJS.Timeout | undefined;
        const waitFor = (ms: number): void => {
          clearTimeout(timeout);
          timeout = setTimeout(() => finish({ ok: false, error: `${receiver} does not answer` }), ms);
        };
        const finish = (result: Result): void => {
          clearTimeout(timeout);
          pending.delete(id);
          resolve(result);
        };
        pending.set(id, { waitFor, finish });
        waitFor(beginWithinMs);
        send({ type: 'act', id, verb, node, ...(lasts === undefined ? {} : { lasts }) });
      }),
    handleMessage(data) {
      const message = (data ?? {}) as Partial<ReceiverMessage>;
      if (message.id === undefined) return;
      const request = pending.get(message.id);
      if (message.type === 'confirm') {
        request?.waitFor(finishWithinMs);
        send({ type: 'confirmed', id: message.id, isWanted: request !== undefined });
      } else if (message.type === 'acted' && message.ok !== undefined) {
        const { ok, error } = message;
        request?.finish(error === undefined ? { ok } : { ok, error });
      }
    },
    handleClose() {
      for (const { finish } of pending.values()) finish({ ok: false, error: `${receiver} has disconnected` });
    },
  };
}

/** The console closes an agent's WebSocket with this code when another agent connects. */
export const replacedCode = 4000;
