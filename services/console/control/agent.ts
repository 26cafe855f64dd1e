/**
 * The console's side of the connection to the agent (`lockstep agent`). The agent runs on the Docker host and controls
 * the containers, so no container needs access to the Docker engine. The agent connects to `/agent` with the operator
 * token. It receives the same requests as the launcher (the `lockstep up` process, which controls nodes that run
 * without Docker).
 */

import type { IncomingHttpHeaders } from 'node:http';
import type { WebSocket } from 'ws';
import { parseJson } from '../../../shared/core/json.ts';
import { keepAlive, slowKeepAlive } from '../../common/net/liveness.ts';
import { type Access, bearerTokenOf, mayCommand } from '../access/access.ts';
import type { SocketEndpoint } from '../access/sockets.ts';
import { createProcessChannel, type ProcessChannel, replacedCode } from './process-channel.ts';
import type { RunProcessCommand } from './process-control.ts';

const goingAwayCode = 1001;

export class Agent implements SocketEndpoint {
  readonly #access: Access;
  readonly #pingMs: number;
  #current: { readonly socket: WebSocket; readonly channel: ProcessChannel } | undefined;

  constructor(access: Access, pingMs: number) {
    this.#access = access;
    this.#pingMs = pingMs;
  }

  /** Sends a process command to the agent; `undefined` while no agent is connected. */
  get act(): RunProcessCommand | undefined {
    return this.#current?.channel.act;
  }

  /** Rejects browsers: they always send an Origin header, and cannot add the token header to a WebSocket. */
  admits(headers: IncomingHttpHeaders): boolean {
    return headers.origin === undefined && mayCommand(this.#access, bearerTokenOf(headers));
  }

  /** The newest agent replaces the previous one. */
  handleOpen(socket: WebSocket): void {
    const channel = createProcessChannel('the agent', (message) => socket.send(JSON.stringify(message)));
    this.#current?.socket.close(replacedCode);
    this.#current = { socket, channel };
    keepAlive(socket, slowKeepAlive(this.#pingMs));
    socket.on('error', () => socket.terminate());
    socket.on('message', (data) => channel.handleMessage(parseJson(String(data))));
    socket.on('close', () => {
      channel.handleClose();
      if (this.#current?.socket === socket) this.#current = undefined;
    });
  }

  close(): void {
    this.#current?.socket.close(goingAwayCode, 'the console is shutting down');
  }
}
