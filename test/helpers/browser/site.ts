/** Serves the static site from a plain file server, under a path prefix, as GitHub Pages does. */
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';

export const folder = 'dist/site';
const types: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain',
};

export interface Site {
  readonly url: string;
  /** The requested paths, oldest first. */
  readonly requests: readonly string[];
  stop(): Promise<void>;
}

export async function serveSite(): Promise<Site> {
  const requests: string[] = [];
  const base = '/lockstep/';
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url ?? '', 'http://site');
    requests.push(pathname);
    const path = pathname.startsWith(base) ? join(folder, pathname.slice(base.length) || 'index.html') : '';
    const file = await readFile(path).catch(() => undefined);
    const headers = {
      'content-type': types[extname(path)] ?? 'application/octet-stream',
      'cache-control': 'max-age=600',
    };
    response.writeHead(file === undefined ? 404 : 200, headers).end(file);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${base}`,
    requests,
    async stop() {
      server.close();
      server.closeAllConnections();
    },
  };
}
