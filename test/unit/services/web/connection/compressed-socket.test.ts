/** The page's line to the control room, over a socket that the test opens, speaks on and closes. */
import { once } from 'node:events';
import { deflateRawSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { openCompressedSocket } from '../../../../../services/web/connection/compressed-socket.ts';
import type { Socket } from '../../../../../services/web/connection/live.ts';

class Given {
  static readonly OPEN = WebSocket.OPEN;
  static newest: Given;
  readyState: number = WebSocket.OPEN;
  readonly sent: string[] = [];
  onmessage?: (event: { readonly data: ArrayBuffer }) => void;
  constructor() {
    Given.newest = this;
  }
  send(text: string): void {
    this.sent.push(text);
  }
  hear(text: string): void {
    this.onmessage?.({ data: new Uint8Array(deflateRawSync(text)).buffer });
  }
}

let line: Socket;
let heard: unknown[];
let told: EventTarget;
beforeEach(() => {
  vi.stubGlobal('WebSocket', Given);
  line = openCompressedSocket(new URL('ws://127.0.0.1/live'));
  heard = [];
  told = new EventTarget();
  line.onmessage = ({ data }) => {
    heard.push(data);
    told.dispatchEvent(new Event('told'));
  };
});
afterEach(() => vi.unstubAllGlobals());

it('hands on texts in the order in which they were sent, however long each takes to unpack', async () => {
  const long = 'a'.repeat(3_000_000);
  for (const text of [long, 'short', 'last']) Given.newest.hear(text);
  while (heard.length < 3) await once(told, 'told');
  expect(heard).toEqual([long, 'short', 'last']);
});

it('hands on each line of a message for itself', async () => {
  Given.newest.hear('first\nsecond\n');
  Given.newest.hear('third\n');
  while (heard.length < 3) await once(told, 'told');
  expect(heard).toEqual(['first', 'second', 'third']);
});

it('tells nobody of what is unpacked after the page has turned away', async () => {
  Given.newest.hear('late');
  await Promise.resolve();
  line.onmessage = null;
  const other = openCompressedSocket(new URL('ws://127.0.0.1/live'));
  other.onmessage = () => told.dispatchEvent(new Event('told'));
  Given.newest.hear('a'.repeat(3_000_000));
  await once(told, 'told');
  expect(heard).toEqual([]);
});

it('says nothing on a socket that closes', () => {
  line.send('before');
  Given.newest.readyState = 2;
  line.send('after');
  expect(Given.newest.sent).toEqual(['before']);
});
