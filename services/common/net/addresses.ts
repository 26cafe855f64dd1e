/**
 * The exchange on a node's route `/addresses`, by which programs find a node that has moved. A pod that is replaced
 * gets a new IP address, and a caching name server gives out the old one for up to 30 s.
 *
 * After the handshake, the node sends the addresses of the peers that it is connected to, and closes the connection. It
 * also learns the address of the caller. An address is only a suggestion: the next handshake shows who listens there.
 */
import { isIP } from 'node:net';
import type { WebSocket } from 'ws';
import { z } from 'zod';
import { parseJson } from '../../../shared/core/json.ts';
import type { Peer } from '../cluster.ts';
import { dial } from './dial.ts';
import { type ConnectionRole, createDialler, type Identity, runHandshake } from './handshake.ts';
import { connectTimeoutMs } from './socket-limits.ts';

/** IP addresses by node id. */
export type Addresses = ReadonlyMap<number, string>;

const frameSchema = z.object({
  type: z.literal('addresses'),
  addresses: z.array(z.tuple([z.int(), z.string().refine((address) => isIP(address) !== 0)])),
});

/** A node that CLUSTER lists with an IP address cannot move. */
export const hasName = ({ host }: Peer): boolean => isIP(host.replace(/^\[|\]$/g, '')) === 0;

/** Answers an authenticated caller. */
export function sendAddresses(socket: WebSocket, addresses: Addresses): void {
  socket.send(JSON.stringify({ type: 'addresses', addresses: [...addresses] }));
  socket.close();
}

export interface Caller {
  readonly identity: Identity;
  readonly role: ConnectionRole;
  readonly pingMs: number;
  /** Ends the exchange early. */
  readonly signal: AbortSignal;
}

/** Calls `peer`, at `address` or by its name. Resolves with `undefined` if it gives no valid answer in time. */
export function requestAddresses(
  { identity, role, pingMs, signal }: Caller,
  peer: Peer,
  address?: string,
): Promise<Addresses | undefined> {
  const socket = dial(peer, '/addresses', pingMs, address);
  const end = (): void => socket.terminate();
  const deadline = setTimeout(end, 2 * connectTimeoutMs(pingMs));
  signal.addEventListener('abort', end);
  let addresses: Addresses | undefined;
  runHandshake(socket, createDialler(identity, peer.id, role), ({ ok }) => {
    if (!ok) return;
    socket.once('message', (data) => {
      const frame = frameSchema.safeParse(parseJson(String(data))).data;
      addresses = frame && new Map(frame.addresses);
      socket.close();
    });
  });
  return new Promise((resolve) =>
    socket.once('close', () => {
      clearTimeout(deadline);
      signal.removeEventListener('abort', end);
      resolve(addresses);
    }),
  );
}
