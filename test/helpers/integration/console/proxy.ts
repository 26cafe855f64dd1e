/** A minimal reverse proxy. It forwards requests and WebSockets, and changes them as real proxies do. */
import { createServer, type IncomingMessage, request } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface ProxyOptions {
  /** The prefix of every public path. It is removed unless `keepsPath` is set. */
  readonly path?: string;
  readonly keepsPath?: boolean;
  /** Replaces the `Host` header of the request. */
  readonly host?: string;
}

export interface Proxy {
  readonly port: number;
  close(): void;
}

export async function proxyTo(port: number, { path = '', keepsPath = false, host }: ProxyOptions): Promise<Proxy> {
  const forwardedOptions = ({ method, url = '/', headers }: IncomingMessage) => ({
    host: '127.0.0.1',
    port,
    method,
    path: keepsPath ? url : url.slice(path.length),
    headers: {
      ...headers,
      'x-forwarded-for': '203.0.113.7',
      'x-forwarded-proto': 'https',
      ...(host === undefined ? {} : { host }),
    },
  });
  const server = createServer((incoming, response) => {
    const outgoing = request(forwardedOptions(incoming), (upstreamResponse) => {
      response.writeHead(upstreamResponse.statusCode ?? 502, upstreamResponse.headers);
      upstreamResponse.pipe(response);
    });
    outgoing.on('error', () => response.destroy());
    incoming.pipe(outgoing);
  });
  server.on('upgrade', (incoming, socket) => {
    const outgoing = request(forwardedOptions(incoming)).end();
    outgoing.on('error', () => socket.destroy());
    socket.on('error', () => outgoing.destroy());
    outgoing.on('upgrade', (upstreamResponse, upstream) => {
      const headers = Object.entries(upstreamResponse.headers).map(([name, value]) => `${name}: ${value}\r\n`);
      socket.write(`HTTP/1.1 101 Switching Protocols\r\n${headers.join('')}\r\n`);
      socket.pipe(upstream).pipe(socket);
      for (const end of [socket, upstream]) end.on('error', () => [socket, upstream].map((each) => each.destroy()));
    });
    outgoing.on('response', ({ statusCode }) =>
      socket.end(`HTTP/1.1 ${statusCode} Refused\r\nConnection: close\r\n\r\n`),
    );
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    port: (server.address() as AddressInfo).port,
    close: () => {
      server.close();
      server.closeAllConnections();
    },
  };
}
