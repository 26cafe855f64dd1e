/** Tests the web UI's compressed connection to the console, over a fake WebSocket. */
import { once } from 'node:events';
import { deflateRawSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { openCompressedSocket } from '../../../../../services/web/data/connection/compressed-socket.ts';
import type { Socket } from '../../../../../services/web/data/connection/live.ts';

class FakeWebSocket {
  static readonly OPEN = WebSocket.OPEN;
  static newest: FakeWebSocket;
  readyState: number = WebSocket.OPEN;
  readonly sent: string[] = [];
  onmessage?: (event: { readonly data: ArrayBuffer }) => void;
  constructor() {
    FakeWebSocket.newest = this;
  }
  send(text: string): void {
    this.sent.push(text);
  }
  receive(text: string): void {
    this.onmessage?.({ data: new Uint8Array(deflateRawSync(text)).buffer });
  }
}

let socket: Socket;
let received: unknown[];
let arrivals: EventTarget;
beforeEach(() => {
  vi.stubGlobal('WebSocket', FakeWebSocket);
  socket = openCompressedSocket(new URL('ws://127.0.0.1/live'));
  received = [];
  arrivals = new EventTarget();
  socket.onmessage = ({ data }) => {
    received.push(data);
    arrivals.dispatchEvent(new Event('arrival'));
  };
});
afterEach(() => vi.unstubAllGlobals());

it('delivers messages in order, however long each takes to decompress', async () => {
  const long = 'a'.repeat(3_000_000);
  for (const text of [long, 'short', 'last']) FakeWebSocket.newest.receive(text);
  while (received.length < 3) await once(arrivals, 'arrival');
  expect(received).toEqual([long, 'short', 'last']);
});

it('delivers each line of a message separately', async () => {
  FakeWebSocket.newest.receive('first\nsecond\n');
  FakeWebSocket.newest.receive('third\n');
  while (received.length < 3) await once(arrivals, 'arrival');
  expect(received).toEqual(['first', 'second', 'third']);
});

it('drops a message that is decompressed after the handler was removed', async () => {
  FakeWebSocket.newest.receive('late');
  await Promise.resolve();
  socket.onmessage = null;
  const other = openCompressedSocket(new URL('ws://127.0.0.1/live'));
  other.onmessage = () => arrivals.dispatchEvent(new Event('arrival'));
  FakeWebSocket.newest.receive('a'.repeat(3_000_000));
  await once(arrivals, 'arrival');
  expect(received).toEqual([]);
});

it('sends nothing on a closing socket', () => {
  socket.send('before');
  FakeWebSocket.newest.readyState = 2;
  socket.send('after');
  expect(FakeWebSocket.newest.sent).toEqual(['before']);
});
