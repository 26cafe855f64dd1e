/**
 * Sends process commands (kill, restart, pause and so on) over any message channel, and matches the replies to the
 * requests. The receiver is the launcher (the `lockstep up` process), or the agent (`lockstep agent`, which controls
 * the containers from the Docker host).
 */

import type { ProcessCommandName } from '../../../shared/monitor/commands/process-commands.ts';
import type { Result } from '../../../shared/monitor/commands/results.ts';
import type { RunProcessCommand } from './process-control.ts';

/** The console's request. `ActedMessage` is the reply. */
export interface ActMessage {
  readonly type: 'act';
  readonly id: number;
  readonly verb: ProcessCommandName;
  readonly node: string;
  /** The duration in microseconds, after which the command is undone. */
  readonly lasts?: number;
}
export interface ActedMessage extends Result {
  readonly type: 'acted';
  readonly id: number;
}

export interface ProcessChannel {
  readonly act: RunProcessCommand;
  /** Call this with each incoming message. It ignores everything but replies. */
  handleMessage(message: unknown): void;
  /** Fails all pending requests. Call this when the channel closes. */
  handleClose(): void;
}

const replyTimeoutMs = 15_000;

/** `receiver` names the other side in error messages. */
export function createProcessChannel(receiver: string, send: (message: ActMessage) => void): ProcessChannel {
  const pending = new Map<number, (result: Result) => void>();
  let requestCount = 0;
  return {
    act: (verb, node, lasts) =>
      new Promise((resolve) => {
        requestCount += 1;
        const id = requestCount;
        const timeout = setTimeout(() => finish({ ok: false, error: `${receiver} does not answer` }), replyTimeoutMs);
        const finish = (result: Result): void => {
          clearTimeout(timeout);
          pending.delete(id);
          resolve(result);
        };
        pending.set(id, finish);
        send({ type: 'act', id, verb, node, ...(lasts === undefined ? {} : { lasts }) });
      }),
    handleMessage(message) {
      const { type, id, ok, error } = (message ?? {}) as Partial<ActedMessage>;
      if (type !== 'acted' || id === undefined || ok === undefined) return;
      pending.get(id)?.(error === undefined ? { ok } : { ok, error });
    },
    handleClose() {
      for (const finish of pending.values()) finish({ ok: false, error: `${receiver} has disconnected` });
    },
  };
}
