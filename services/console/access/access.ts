/**
 * The console's access rules, as pure functions so that each can be tested alone.
 *
 * On a local machine, the attacker is another website in the user's own browser, which can reach loopback. So the
 * console checks the Host header (against DNS rebinding) and the Origin header (against cross-site requests and
 * WebSockets). Commands also need the operator token, which is printed when the cluster starts.
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import { parseHostHeader } from '../../common/net/host-header.ts';

export interface Access {
  /** The allowed values of the Host header, without ports. */
  readonly hosts: ReadonlySet<string>;
  /**
   * The origins that are allowed even if they differ from the Host header. A proxy may connect by IP address instead of
   * by the name that the browser uses.
   */
  readonly origins: ReadonlySet<string>;
  /** The path prefix under which a proxy serves the console, such as `/lab`, or an empty string. */
  readonly basePath: string;
  readonly operatorToken: string;
  /** If set, viewing needs this token or the operator token. */
  readonly viewerToken: string | undefined;
}

export const loopbackHosts: readonly string[] = ['localhost', '127.0.0.1', '[::1]'];

type Headers = Readonly<Record<string, string | string[] | undefined>>;

export function isAllowedHost({ hosts }: Access, headers: Headers): boolean {
  const name = parseHostHeader(singleHeader(headers.host));
  return name !== undefined && hosts.has(name);
}

/** Whether the request comes from the console's own web UI, or from a client that is not a browser. */
export function isSameOriginOrNoBrowser(access: Access, headers: Headers): boolean {
  const site = headers['sec-fetch-site'];
  return (
    (site === undefined || site === 'same-origin') &&
    (headers.origin === undefined || hasAllowedOrigin(access, headers))
  );
}

/**
 * Whether the Origin header names the console's own web UI. WebSockets need this check, because browsers let any site
 * open one to any server.
 */
export function hasAllowedOrigin({ origins }: Access, headers: Headers): boolean {
  const origin = originOf(singleHeader(headers.origin));
  const host = singleHeader(headers.host);
  return (
    origin !== undefined &&
    (origins.has(origin) || origin === originOf(`http://${host}`) || origin === originOf(`https://${host}`))
  );
}

/** Normalises an origin by removing a default port. Browsers omit that port, but some proxies include it. */
const originOf = (url: string): string | undefined =>
  /^https?:\/\/[^/?#@]+$/.test(url) ? URL.parse(url)?.origin : undefined;

/** Returns the requested path without the base path, whether or not the proxy has already removed it. */
export const pathOf = ({ basePath }: Access, url: string): string =>
  basePath !== '' && url.startsWith(`${basePath}/`) ? url.slice(basePath.length) : url;

export const mayCommand = ({ operatorToken }: Access, token: string | undefined): boolean =>
  token !== undefined && equalsInConstantTime(token, operatorToken);

export const mayView = (access: Access, token: string | undefined): boolean =>
  access.viewerToken === undefined ||
  (token !== undefined && equalsInConstantTime(token, access.viewerToken)) ||
  mayCommand(access, token);

/** Returns the token of an `Authorization: Bearer` header. */
export const bearerTokenOf = (headers: Headers): string | undefined =>
  /^Bearer ([\w-]{1,128})$/i.exec(singleHeader(headers.authorization))?.[1];

/** Compares two strings in constant time. */
function equalsInConstantTime(a: string, b: string): boolean {
  const digest = (text: string): Buffer => createHash('sha256').update(text).digest();
  return timingSafeEqual(digest(a), digest(b));
}

const singleHeader = (header: string | string[] | undefined): string => (typeof header === 'string' ? header : '');
