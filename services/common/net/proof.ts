/**
 * The proof that a program has the cluster key: an HMAC over all that both sides sent in the handshake.
 *
 * The proof uses no timestamp, because Lockstep injects clock faults. It includes the side that computed it, so that it
 * cannot be sent back to its author. The hello has the wire version, so that programs of different versions cannot be
 * made to connect. Both nonces are included, so that an old proof cannot be replayed. The key is shared, so any process
 * that has it can impersonate any node.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';

export interface ProofInput {
  /** The dialler's first frame, as it was sent. */
  readonly hello: string;
  /** The acceptor's. The nonce is fresh random bytes, in hexadecimal. */
  readonly incarnation: number;
  readonly nonce: string;
}

export type ProofSide = 'dialler' | 'acceptor';

export const computeProof = (key: Uint8Array, side: ProofSide, { hello, incarnation, nonce }: ProofInput): string =>
  createHmac('sha256', key)
    .update(JSON.stringify(['lockstep', side, hello, incarnation, nonce]))
    .digest('hex');

/** Compares in constant time, so that the timing does not reveal how much of a proof is correct. */
export const verifyProof = (proof: string, key: Uint8Array, side: ProofSide, input: ProofInput): boolean => {
  const given = Buffer.from(proof, 'hex');
  const expected = Buffer.from(computeProof(key, side, input), 'hex');
  return given.length === expected.length && timingSafeEqual(given, expected);
};
