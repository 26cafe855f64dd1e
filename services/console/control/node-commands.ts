/**
 * Sends commands to the nodes, and matches their results.
 *
 * A paused node would find a command when it resumes, long after the user was told that it failed. So a command leaves
 * only when the node has answered a ping. Link commands leave at once: they hold for the whole cluster, also if one
 * node takes them late.
 */
import type { WebSocket } from 'ws';
import { isSilent } from '../../../shared/core/node-state.ts';
import { commandTimeoutMs, deliveryErrorsOf, type Result } from '../../../shared/monitor/commands/results.ts';
import type { NodeRecord } from '../../../shared/monitor/nodes/node-record.ts';
import { isLinkCommandName } from '../../../shared/runtime/faults/types.ts';
import type { NodeReply, SendCommand } from './process-control.ts';

export interface NodeCommands {
  readonly send: SendCommand;
  handleResult(id: string, result: Result): void;
  handlePong(socket: WebSocket): void;
  awaitsResult(): boolean;
}

/** `connections` has the connections that are open and authenticated. */
export function createNodeCommands(connections: ReadonlyMap<NodeRecord, WebSocket>): NodeCommands {
  const unsent = new Map<string, { readonly socket: WebSocket; transmit(): void }>();
  const unanswered = new Map<string, (result: Result) => void>();
  let commandCount = 0;

  const send: SendCommand = (node, verb, args) => {
    const socket = connections.get(node);
    const { silent, down } = deliveryErrorsOf(node.name);
    const mayRun = isSilent(node.state) || (node.state === 'starting' && Number.isFinite(node.containerFromUs));
    if (socket === undefined) return Promise.resolve(undelivered(mayRun ? silent : down));
    commandCount += 1;
    const id = `console-${commandCount}`;
    return new Promise((resolve) => {
      const startTimeout = (): NodeJS.Timeout => setTimeout(() => finish(undelivered(silent)), commandTimeoutMs);
      let timeout = startTimeout();
      const finish = (reply: NodeReply): void => {
        clearTimeout(timeout);
        unsent.delete(id);
        unanswered.delete(id);
        resolve(reply);
      };
      const transmit = (): void => {
        clearTimeout(timeout);
        timeout = startTimeout();
        unsent.delete(id);
        unanswered.set(id, ({ ok, error }) => finish({ ok, ...(error !== undefined && { error }) }));
        socket.send(JSON.stringify({ type: 'command', id, verb, args }));
      };
      if (isLinkCommandName(verb)) return transmit();
      unsent.set(id, { socket, transmit });
      socket.ping();
    });
  };

  return {
    send,
    handleResult: (id, result) => unanswered.get(id)?.(result),
    handlePong(socket) {
      for (const command of unsent.values()) if (command.socket === socket) command.transmit();
    },
    awaitsResult: () => unanswered.size > 0,
  };
}

const undelivered = (error: string): NodeReply => ({ ok: false, error, isUndelivered: true });
