/** Access control by host name, origin and token. */
import { describe, expect, it } from 'vitest';
import {
  type Access,
  bearerTokenOf,
  hasAllowedOrigin,
  isAllowedHost,
  isSameOriginOrNoBrowser,
  loopbackHosts,
  mayCommand,
  mayView,
  pathOf,
} from '../../../../services/console/access/access.ts';

const access: Access = {
  hosts: new Set([...loopbackHosts, 'lab.example']),
  origins: new Set(['https://lab.example']),
  basePath: '/lab',
  operatorToken: 'operator-operator',
  viewerToken: undefined,
};

describe('the Host header', () => {
  it.each(['localhost', 'localhost:8080', 'LOCALHOST:8080', '127.0.0.1:9', '[::1]:8080', '[::1]', 'lab.example'])(
    '%s is allowed',
    (host) => expect(isAllowedHost(access, { host })).toBe(true),
  );
  it.each([
    undefined,
    '',
    'evil.example',
    'localhost.evil.example',
    'evil.example:8080',
    'localhost:8080:8080',
    'localhost@evil.example',
    '127.0.0.2',
    '::1',
  ])('%s is rejected', (host) => expect(isAllowedHost(access, { host })).toBe(false));
});

describe('the origin of a command', () => {
  const host = 'localhost:8080';
  it.each<Record<string, string>>([
    {},
    { origin: 'http://localhost:8080' },
    { origin: 'http://localhost:8080', 'sec-fetch-site': 'same-origin' },
  ])('%o is allowed: same origin, or not a browser', (headers) =>
    expect(isSameOriginOrNoBrowser(access, { host, ...headers })).toBe(true),
  );
  it.each<Record<string, string>>([
    { origin: 'http://localhost:3000' },
    { origin: 'http://127.0.0.1:8080' },
    { origin: 'null' },
    { origin: 'http://evil.example' },
    { 'sec-fetch-site': 'same-site' },
    { 'sec-fetch-site': 'cross-site' },
    { 'sec-fetch-site': 'none' },
    { origin: 'http://localhost:8080', 'sec-fetch-site': 'cross-site' },
  ])('%o is rejected', (headers) => expect(isSameOriginOrNoBrowser(access, { host, ...headers })).toBe(false));
  it('is required for a WebSocket', () => {
    expect(hasAllowedOrigin(access, { host })).toBe(false);
    expect(hasAllowedOrigin(access, { host, origin: 'http://localhost:8080' })).toBe(true);
    expect(hasAllowedOrigin(access, { origin: 'http://' })).toBe(false);
  });
  it.each([
    ['lab.example:443', 'https://lab.example', 'a proxy names the default port, which browsers leave out'],
    ['lab.example:80', 'http://lab.example', 'the same without TLS'],
    ['127.0.0.1:8080', 'https://lab.example', 'a proxy connects by IP address'],
  ])('of %s may be %s: %s', (host, origin) => expect(hasAllowedOrigin(access, { host, origin })).toBe(true));
  it.each([
    ['lab.example:8080', 'http://lab.example'],
    ['127.0.0.1:8080', 'http://lab.example'],
    ['127.0.0.1:8080', 'https://lab.example:3000'],
    ['127.0.0.1:8080', 'https://lab.example.evil.example'],
    ['127.0.0.1:8080', 'https://evil.example@lab.example'],
    ['127.0.0.1:8080', 'https://evil.example/lab.example'],
    ['127.0.0.1:8080', 'http://127.0.0.1'],
  ])('of %s may not be %s', (host, origin) => expect(hasAllowedOrigin(access, { host, origin })).toBe(false));
});

it('a path is the same whether or not a proxy removes the base path', () => {
  expect(
    ['/lab/api/state', '/api/state', '/lab/', '/', '/laboratory', '/lab?x'].map((url) => pathOf(access, url)),
  ).toEqual(['/api/state', '/api/state', '/', '/', '/laboratory', '/lab?x']);
  expect(pathOf({ ...access, basePath: '' }, '/lab/api')).toBe('/lab/api');
});

describe('tokens', () => {
  it('are compared as a whole', () => {
    expect(mayCommand(access, 'operator-operator')).toBe(true);
    for (const wrong of [undefined, '', 'operator', 'operator-operator-', 'Operator-operator'])
      expect(mayCommand(access, wrong)).toBe(false);
  });
  it('are required from viewers only if a viewer token is set', () => {
    expect(mayView(access, undefined)).toBe(true);
    const closed = { ...access, viewerToken: 'viewer-viewer-viewer' };
    expect(
      [undefined, 'x', 'viewer-viewer-viewer', 'operator-operator'].map((token) => mayView(closed, token)),
    ).toEqual([false, false, true, true]);
    expect(mayCommand(closed, 'viewer-viewer-viewer')).toBe(false);
  });
  it('come in an Authorization header', () => {
    expect(bearerTokenOf({ authorization: 'Bearer abc-DEF_1' })).toBe('abc-DEF_1');
    for (const authorization of ['abc', 'Basic abc', 'Bearer a b', 'Bearer '])
      expect(bearerTokenOf({ authorization })).toBeUndefined();
  });
});
