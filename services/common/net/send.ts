/**
 * Sends text frames on a WebSocket with one plain write.
 *
 * `WebSocket.send` writes a frame's header and payload as two corked chunks, which takes Node's streams through their slow path and queues a
 * callback. An idle node does little else than send small frames, so the library only builds the frames here.
 */
import type { Duplex } from 'node:stream';
import * as ws from 'ws';

/** The parts of the library that its type declarations leave out. */
const { Sender } = ws as unknown as { readonly Sender: { frame(data: Buffer, options: object): Buffer[] } };
interface Internals {
  readonly _socket?: Duplex;
  readonly _isServer?: boolean;
}

const textFrame = { fin: true, opcode: 1, rsv1: false, readOnly: false };
const fromServer = { ...textFrame, mask: false };
const fromClient = { ...textFrame, mask: true };

/** The connection must not use compression: the library would then queue its own frames, and these could overtake them. */
export function sendTexts(socket: ws.WebSocket, texts: readonly string[]): void {
  const { _socket: stream, _isServer: isServer } = socket as Internals;
  if (stream === undefined || socket.readyState !== socket.OPEN) {
    for (const text of texts) socket.send(text);
    return;
  }
  const parts: Buffer[] = [];
  for (const text of texts) parts.push(...Sender.frame(Buffer.from(text), isServer ? fromServer : fromClient));
  if (parts.length > 0) stream.write(Buffer.concat(parts));
}
