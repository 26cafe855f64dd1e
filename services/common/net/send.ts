/**
 * Sends text frames on a WebSocket with one plain write.
 *
 * `WebSocket.send` writes a frame's header and payload as two corked chunks, which takes Node's streams through their slow path and queues a
 * callback. An idle node does little else than send small frames, so the frames are built here (RFC 6455, section 5.2).
 */
import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';

/** The parts of the library that its type declarations leave out. */
interface Internals {
  readonly _socket?: Duplex;
  readonly _isServer?: boolean;
}

const finalTextFrame = 0x81;
const maskBit = 0x80;
/** Payloads below the first length have a header of 2 bytes, and those below the second one of 4 bytes. The library sends longer ones. */
const [shortLength, longLength] = [126, 65_536];

/**
 * Use this only between Lockstep's own programs. A client must mask its frames, and this one uses the mask zero, which changes no byte. A random mask
 * protects proxies from the scripts of a web page, and these connections have neither.
 *
 * The connection must not use compression: the library would then queue its own frames, and these could overtake them.
 */
export function sendTexts(socket: WebSocket, texts: readonly string[]): void {
  const { _socket: stream, _isServer: isServer } = socket as Internals;
  const maskBytes = isServer ? 0 : 4;
  const lengths = texts.map((text) => Buffer.byteLength(text));
  if (stream === undefined || socket.readyState !== socket.OPEN || lengths.some((length) => length >= longLength)) {
    for (const text of texts) socket.send(text);
    return;
  }
  if (texts.length === 0) return;
  const frames = Buffer.allocUnsafe(lengths.reduce((total, length) => total + (length < shortLength ? 2 : 4) + maskBytes + length, 0));
  let end = 0;
  for (const [i, length] of lengths.entries()) {
    frames[end++] = finalTextFrame;
    frames[end++] = Math.min(length, shortLength) | (isServer ? 0 : maskBit);
    if (length >= shortLength) end = frames.writeUInt16BE(length, end);
    if (!isServer) end = frames.writeUInt32BE(0, end);
    end += frames.write(texts[i] as string, end);
  }
  stream.write(frames);
}
