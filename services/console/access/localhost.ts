/**
 * A browser stores a student's work by origin, so `localhost:8080` and the printed `127.0.0.1:8080` have different
 * work. A page at the first goes to the second (services/web/shell/localhost/), and this file allows what it needs.
 */
import { randomUUID } from 'node:crypto';
import { Router } from 'express';
import type { Access } from './access.ts';

/** It does nothing unless the printed URL is `http://127.0.0.1`, with any port. Mount it after the security headers. */
export function createLocalhostRouter({ origins, basePath }: Access): Router {
  const printed = [...origins].map((origin) => new URL(origin)).find(isLoopbackHttp);
  const alias = printed && new URL(printed.origin.replace('127.0.0.1', 'localhost'));
  const url = printed && `${printed.origin}${basePath}/`;
  /** A forwarded port may lead to one console at `localhost`, and to another at `127.0.0.1`. */
  const id = randomUUID();

  return Router()
    .use(({ headers, path, query }, response, next) => {
      const isPage = path === '/' || path === '/index.html';
      const isAlias = alias !== undefined && headers.host === alias.host;
      if (isAlias && isPage) {
        const policy = String(response.get('content-security-policy'));
        response.set('content-security-policy', policy.replace("connect-src 'self'", `$& ${url}api/address`));
      }
      // The work passes from one tab to a tab that it opens. The usual policy would disconnect the two.
      if (isAlias) response.set('cross-origin-opener-policy', 'same-origin-allow-popups');
      else if (printed !== undefined && headers.host === printed.host && isPage && query.from === 'localhost')
        response.set('cross-origin-opener-policy', 'unsafe-none');
      next();
    })
    .get('/api/address', (_, response) => {
      if (alias !== undefined) response.set('access-control-allow-origin', alias.origin);
      response.json({ id, url: url ?? null });
    });
}

const isLoopbackHttp = ({ protocol, hostname }: URL): boolean => protocol === 'http:' && hostname === '127.0.0.1';
