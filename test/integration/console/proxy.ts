/** A reverse proxy, as small as one can be: it hands requests and sockets on, changed as such programs change them. */
import { createServer, type IncomingMessage, request } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface Manner {
  /** What stands before each path outside; kept where it is handed on. */
  readonly path?: string;
  readonly keepsPath?: boolean;
  /** The `Host` that it sends instead of the one that it was asked for. */
  readonly host?: string;
}

export interface Proxy {
  readonly port: number;
  close(): void;
}

export async function proxyTo(port: number, { path = '', keepsPath = false, host }: Manner): Promise<Proxy> {
  const handedOn = ({ method, url = '/', headers }: IncomingMessage) => ({
    host: '127.0.0.1',
    port,
    method,
    path: keepsPath ? url : url.slice(path.length),
    headers: { ...headers, 'x-forwarded-for': '203.0.113.7', 'x-forwarded-proto': 'https', ...(host === undefined ? {} : { host }) },
  });
  const server = createServer((asked, answer) => {
    const further = request(handedOn(asked), (answered) => {
      answer.writeHead(answered.statusCode ?? 502, answered.headers);
      answered.pipe(answer);
    });
    asked.pipe(further);
  });
  server.on('upgrade', (asked, socket) => {
    const further = request(handedOn(asked)).end();
    further.on('upgrade', (answered, beyond) => {
      const headers = Object.entries(answered.headers).map(([name, value]) => `${name}: ${value}\r\n`);
      socket.write(`HTTP/1.1 101 Switching Protocols\r\n${headers.join('')}\r\n`);
      socket.pipe(beyond).pipe(socket);
      for (const end of [socket, beyond]) end.on('error', () => [socket, beyond].map((both) => both.destroy()));
    });
    further.on('response', ({ statusCode }) => socket.end(`HTTP/1.1 ${statusCode} Refused\r\nConnection: close\r\n\r\n`));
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
