/** Frames that bypass `WebSocket.send` arrive whole, and in order with those that do not. */
import { once } from 'node:events';
import { expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { sendTexts } from '../../services/common/net/send.ts';

it.each(['client', 'server'])('a %s sends texts of every length class', async (side) => {
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1' });
  await once(server, 'listening');
  const client = new WebSocket(`ws://127.0.0.1:${server.address().port}`);
  const [[accepted]] = await Promise.all([once(server, 'connection'), once(client, 'open')]);
  onTestFinished(() => {
    client.terminate();
    server.close();
  });
  const [sender, receiver] = side === 'client' ? [client, accepted] : [accepted, client];
  const received: string[] = [];
  receiver.on('message', (data, binary) => received.push(binary ? 'binary' : String(data)));
  const texts = ['', 'µs €', ...[125, 126, 65_535].map((length) => 'x'.repeat(length))];
  const long = ['before', 'x'.repeat(65_536)];
  const send = vi.spyOn(sender, 'send');
  sender.send('first');
  sendTexts(sender, texts);
  sendTexts(sender, []);
  sendTexts(sender, long);
  sender.send('last');
  sender.close();
  await once(receiver, 'close');
  expect(received).toEqual(['first', ...texts, ...long, 'last']);
  expect(send.mock.calls.map(([text]) => text)).toEqual(['first', ...long, 'last']);
});
