/** The launcher's and the agent's side of `services/console/control/process-channel.ts`. */
import type { Duration } from '../../shared/core/time.ts';
import type { ConsoleMessage, ReceiverMessage } from '../console/control/process-channel.ts';
import type { TimedFaults } from './timed-faults.ts';

export interface ConsoleRequests {
  /** Call this with each incoming message. */
  handleMessage(message: unknown): void;
  /** Call this when the channel closes. The console has then failed all its requests. */
  handleClose(): void;
}

/** A console that is paused must not hold up the node's other commands for good. */
const confirmWithinMs = 15_000;

export function serveConsoleRequests(
  control: TimedFaults['control'],
  send: (message: ReceiverMessage) => void,
): ConsoleRequests {
  const unconfirmed = new Map<number, (isWanted: boolean) => void>();
  let isClosed = false;

  function askConsole(id: number): Promise<boolean> {
    if (isClosed) return Promise.resolve(false);
    let timer: NodeJS.Timeout;
    return new Promise<boolean>((resolve) => {
      unconfirmed.set(id, resolve);
      timer = setTimeout(resolve, confirmWithinMs, false);
      send({ type: 'confirm', id });
    }).finally(() => {
      clearTimeout(timer);
      unconfirmed.delete(id);
    });
  }

  return {
    handleMessage(data) {
      const message = data as ConsoleMessage | undefined;
      if (message?.type === 'confirmed') unconfirmed.get(message.id)?.(message.isWanted);
      if (message?.type !== 'act') return;
      const { id, verb, node, lasts } = message;
      void control(verb, node, lasts as Duration | undefined, () => askConsole(id)).then((result) =>
        send({ type: 'acted', id, ...result }),
      );
    },
    handleClose() {
      isClosed = true;
      for (const answer of unconfirmed.values()) answer(false);
    },
  };
}
