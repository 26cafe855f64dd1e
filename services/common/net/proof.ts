/**
 * The proof that a program has the cluster key: an HMAC over the fields that both sides sent in the handshake.
 *
 * The proof uses no timestamp, because Lockstep injects clock faults. It includes the side that computed it, so that it
 * cannot be sent back to its author. It includes the wire version, so that programs of different versions cannot be
 * made to connect. It includes both nonces, so that an old proof cannot be replayed. Each field is prefixed with its length, so
 * different lists of fields give different bytes. The key is shared, so any process that has it can impersonate any
 * node.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';

export interface ProofInput {
  /** The role of the dialler, which is the side that opens the connection. */
  readonly role: string;
  readonly version: number;
  readonly cluster: string;
  readonly dialler: number;
  readonly acceptor: number;
  readonly diallerIncarnation: number;
  readonly acceptorIncarnation: number;
  /** Fresh random bytes of each side, in hexadecimal. */
  readonly diallerNonce: string;
  readonly acceptorNonce: string;
}

export type ProofSide = 'dialler' | 'acceptor';

export function computeProof(key: Uint8Array, side: ProofSide, input: ProofInput): string {
  const mac = createHmac('sha256', key);
  const fields = [
    'lockstep',
    side,
    input.role,
    input.version,
    input.cluster,
    input.dialler,
    input.acceptor,
    input.diallerIncarnation,
    input.acceptorIncarnation,
    input.diallerNonce,
    input.acceptorNonce,
  ];
  for (const field of fields) {
    const bytes = Buffer.from(String(field), 'utf8');
    const length = Buffer.alloc(4);
    length.writeUInt32BE(bytes.length);
    mac.update(length).update(bytes);
  }
  return mac.digest('hex');
}

/** Compares in constant time, so that the timing does not reveal how much of a proof is correct. */
export const verifyProof = (proof: string, key: Uint8Array, side: ProofSide, input: ProofInput): boolean => {
  const given = Buffer.from(proof, 'hex');
  const expected = Buffer.from(computeProof(key, side, input), 'hex');
  return given.length === expected.length && timingSafeEqual(given, expected);
};
