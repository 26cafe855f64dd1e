/**
 * By which names a program may be asked.
 *
 * A page of somebody else's can have any name of its own lead to a private address, and then read what answers there (DNS
 * rebinding). It cannot do that to an address itself, nor to a name of the cluster.
 */
import { isIP } from 'node:net';
import { hostname } from 'node:os';
import type { Cluster } from '../cluster.ts';

/** The name in a request's `Host`, in lower case and without the port. */
export const askedName = (host = ''): string | undefined => /^(\[[0-9a-f:.]+\]|[a-z0-9._-]+)(?::\d{1,5})?$/i.exec(host)?.[1]?.toLowerCase();

/** Whether a `Host` names a program of the cluster. */
export type Knows = (host: string | undefined) => boolean;

export function namesOf(cluster: Cluster): Knows {
  const own = new Set(['localhost', 'console', hostname(), ...cluster.flatMap(({ name, host }) => [name, host])].map((name) => name.toLowerCase()));
  return (host) => {
    const name = askedName(host);
    return name !== undefined && (own.has(name) || isIP(name.replace(/^\[|\]$/g, '')) !== 0);
  };
}
