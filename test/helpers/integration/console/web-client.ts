/** A WebSocket and HTTP client that talks to the console as the web UI does, without a browser. */
import { request } from 'node:http';
import { inflateRawSync } from 'node:zlib';
import { WebSocket } from 'ws';
import type { ServerFrame, ViewerFrame } from '../../../../shared/monitor/frames/live-frames.ts';

export interface Viewer {
  readonly frames: ServerFrame[];
  readonly closed: Promise<number>;
  readonly socket: WebSocket;
  send(frame: ViewerFrame | string): void;
  /** Resolves with the first frame that matches, whether it has already arrived or arrives later. */
  waitForFrame(matches: (frame: ServerFrame) => boolean): Promise<ServerFrame>;
}

export function openViewer(port: number, headers: Readonly<Record<string, string>> = {}, path = '/live'): Viewer {
  const socket = new WebSocket(`ws://127.0.0.1:${port}${path}`, {
    headers: { origin: `http://127.0.0.1:${port}`, ...headers },
    perMessageDeflate: false,
  });
  const frames: ServerFrame[] = [];
  const waiting = new Set<() => void>();
  const opened = new Promise<void>((resolve) => socket.once('open', resolve));
  socket.on('error', () => undefined);
  socket.on('message', (data: Buffer, isPacked) => {
    for (const line of String(isPacked ? inflateRawSync(data) : data).match(/.+/g) ?? []) frames.push(JSON.parse(line));
    for (const check of waiting) check();
  });
  const closed = new Promise<number>((resolve) => socket.once('close', resolve));
  return {
    frames,
    closed,
    socket,
    send: (frame) => void opened.then(() => socket.send(typeof frame === 'string' ? frame : JSON.stringify(frame))),
    waitForFrame: (matches) =>
      new Promise((resolve) => {
        const check = (): void => {
          const found = frames.find(matches);
          if (found === undefined) return;
          waiting.delete(check);
          resolve(found);
        };
        waiting.add(check);
        check();
      }),
  };
}

/** Resolves with the HTTP status of a refused WebSocket upgrade. */
export const refusalStatus = ({ socket }: Viewer): Promise<number> =>
  new Promise((resolve) => socket.once('unexpected-response', (_, response) => resolve(response.statusCode ?? 0)));

export interface HttpResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly text: string;
}

/** Sends an HTTP request. Unlike `fetch`, it can set any header. */
export function sendRequest(
  port: number,
  path: string,
  { method = 'GET', headers = {}, body }: { method?: string; headers?: Record<string, string>; body?: string } = {},
): Promise<HttpResponse> {
  return new Promise((resolve, reject) => {
    const outgoing = request({ host: '127.0.0.1', port, path, method, headers }, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (part: string) => {
        text += part;
      });
      response.on('end', () => resolve({ status: response.statusCode ?? 0, headers: response.headers, text }));
    });
    outgoing.on('error', reject);
    outgoing.end(body);
  });
}
