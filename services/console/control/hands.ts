/**
 * A helper on the host of the containers, `lockstep agent`, which may do to them what nobody inside may: it dials `/agent` with the
 * operator's token, and is asked as a launcher would be. No container ever reaches the engine.
 */

import type { IncomingHttpHeaders } from 'node:http';
import type { WebSocket } from 'ws';
import { parseJson } from '../../../shared/formats/json.ts';
import { keepAlive, patiently } from '../../common/net/liveness.ts';
import { type Access, bearer, mayCommand } from '../server/access.ts';
import type { Door } from '../server/sockets.ts';
import { type ActLine, actLine } from './act-line.ts';
import type { Act } from './outside.ts';

const replaced = 1001;

export class Hands implements Door {
  readonly #access: Access;
  readonly #pingMs: number;
  #held: { readonly socket: WebSocket; readonly line: ActLine } | undefined;

  constructor(access: Access, pingMs: number) {
    this.#access = access;
    this.#pingMs = pingMs;
  }

  /** What they do; `undefined` while nobody lends any. */
  get act(): Act | undefined {
    return this.#held?.line.act;
  }

  /** No browser: it would say where it comes from, and has no way to send the token with it. */
  admits(headers: IncomingHttpHeaders): boolean {
    return headers.origin === undefined && mayCommand(this.#access, bearer(headers));
  }

  /** The helper that came last is asked. */
  opened(socket: WebSocket): void {
    const line = actLine('the helper on the host', (message) => socket.send(JSON.stringify(message)));
    this.#held?.socket.close(replaced, 'another helper took its place');
    this.#held = { socket, line };
    keepAlive(socket, patiently(this.#pingMs));
    socket.on('error', () => socket.terminate());
    socket.on('message', (data) => line.hear(parseJson(String(data))));
    socket.on('close', () => {
      line.lost();
      if (this.#held?.socket === socket) this.#held = undefined;
    });
  }

  close(): void {
    this.#held?.socket.close(replaced, 'the console ends');
  }
}
