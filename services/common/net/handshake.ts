/**
 * The handshake by which two programs of a cluster authenticate each other before they accept any other frame.
 *
 * The dialler is the side that opens the connection, and the acceptor is the other side. There are three frames: the
 * dialler's `hello`, the acceptor's `accept` (with its proof), and the dialler's `proof`. A
 * node connects to another node in the role `peer`; the console connects in the role `console`, to read a node's
 * history.
 *
 * Each side is a function from a frame to a reply, and `runHandshake` runs it over a socket. Ids come from the
 * membership list, never from a network address.
 */

import { randomBytes } from 'node:crypto';
import type { WebSocket } from 'ws';
import { z } from 'zod';
import { parseJson } from '../../../shared/core/json.ts';
import { wireVersion } from '../../../shared/runtime/wire/wire.ts';
import { computeProof, type ProofInput, verifyProof } from './proof.ts';

export type ConnectionRole = 'peer' | 'console';

/** The credentials of one program. */
export interface Identity {
  readonly key: Uint8Array;
  /** A hash of the nodes in CLUSTER (see `fingerprint`). Programs of different clusters reject each other. */
  readonly cluster: string;
  readonly id: number;
  readonly incarnation: number;
}

/** The authenticated other end of a connection. */
export interface Session {
  readonly peer: number;
  readonly incarnation: number;
}

export const handshakeFailures = ['bad_proof', 'replay', 'version', 'cluster', 'peer', 'malformed', 'timeout'] as const;
export type HandshakeFailure = (typeof handshakeFailures)[number];

export type HandshakeOutcome =
  | { readonly ok: true; readonly session: Session }
  | { readonly ok: false; readonly reason: HandshakeFailure | 'closed'; readonly detail: string };

/** The reply of one side to a frame, and the outcome if the handshake has ended. */
export interface HandshakeStep {
  readonly send?: string;
  readonly outcome?: HandshakeOutcome;
}

export interface HandshakeSide {
  readonly firstFrame?: string;
  receive(text: string): HandshakeStep;
}

const timeoutMs = 3_000;
const maxFrameLength = 2_048;

const notAuthenticated = 4401;
const otherVersion = 4406;
const otherVersionDetail = 'it runs another version of Lockstep. Restart all nodes together, with the same version';

const count = z.int().min(0);
const bytes32 = z.string().regex(/^[0-9a-f]{64}$/);
/** Not strict, so that the hello of any release can be read as far as its version. */
const hello = z.object({
  type: z.literal('hello'),
  role: z.enum(['peer', 'console']),
  /** Both are the wire version. Every release reads these two keys, and so can tell its user why it is refused. */
  versions: z.object({ least: count, most: count }),
  cluster: z.string().max(64),
  from: count,
  to: count,
  incarnation: count,
  nonce: bytes32,
});
const accept = z.object({
  type: z.literal('accept'),
  incarnation: count,
  nonce: bytes32,
  proof: bytes32,
});
const proofFrame = z.object({ type: z.literal('proof'), proof: bytes32 });

export function createDialler(self: Identity, to: number, role: ConnectionRole): HandshakeSide {
  const firstFrame = JSON.stringify({
    type: 'hello',
    role,
    versions: { least: wireVersion, most: wireVersion },
    cluster: self.cluster,
    from: self.id,
    to,
    incarnation: self.incarnation,
    nonce: createNonce(),
  });
  return {
    firstFrame,
    receive(text) {
      const answer = parse(accept, text);
      if (answer === undefined) return reject('malformed', 'expected an accept frame');
      const proofInput: ProofInput = { hello: firstFrame, incarnation: answer.incarnation, nonce: answer.nonce };
      if (!verifyProof(answer.proof, self.key, 'acceptor', proofInput))
        return reject('bad_proof', 'it does not have the key of this cluster');
      return {
        send: JSON.stringify({ type: 'proof', proof: computeProof(self.key, 'dialler', proofInput) }),
        outcome: { ok: true, session: { peer: to, incarnation: answer.incarnation } },
      };
    },
  };
}

/** `admits` decides whether an id may connect in a role. `seen` holds the nonces of earlier diallers. */
export function createAcceptor(
  self: Identity,
  admits: (from: number, role: ConnectionRole) => boolean,
  seen: SeenNonces,
  nonce = createNonce(),
): HandshakeSide {
  let greeting: { readonly proofInput: ProofInput; readonly session: Session } | undefined;
  return {
    receive(text) {
      if (greeting !== undefined) return conclude(text, greeting.proofInput, greeting.session);
      const helloFrame = parse(hello, text);
      if (helloFrame === undefined) return reject('malformed', 'expected a hello frame');
      if (helloFrame.versions.most !== wireVersion) return reject('version', otherVersionDetail);
      if (helloFrame.cluster !== self.cluster) return reject('cluster', 'it has a different CLUSTER');
      if (helloFrame.to !== self.id || !admits(helloFrame.from, helloFrame.role))
        return reject('peer', `${helloFrame.from} may not dial ${helloFrame.to} as ${helloFrame.role}`);
      if (!seen.add(helloFrame.nonce)) return reject('replay', 'it replayed an earlier hello');
      const { incarnation } = self;
      const proofInput = { hello: text, incarnation, nonce };
      greeting = { proofInput, session: { peer: helloFrame.from, incarnation: helloFrame.incarnation } };
      const proof = computeProof(self.key, 'acceptor', proofInput);
      return { send: JSON.stringify({ type: 'accept', incarnation, nonce, proof }) };
    },
  };

  function conclude(text: string, agreed: ProofInput, session: Session): HandshakeStep {
    const last = parse(proofFrame, text);
    if (last === undefined) return reject('malformed', 'expected a proof frame');
    if (!verifyProof(last.proof, self.key, 'dialler', agreed))
      return reject('bad_proof', 'it does not have the key of this cluster');
    return { outcome: { ok: true, session } };
  }
}

/**
 * Runs one side of the handshake over a socket, which need not be open yet, and passes the outcome to `onEnd`. On
 * success `onEnd` runs before the next frame is read, so it can add its own listener. On rejection the socket is
 * already closing.
 */
export function runHandshake(
  socket: WebSocket,
  side: HandshakeSide,
  onEnd: (outcome: HandshakeOutcome) => void,
  withinMs = timeoutMs,
): void {
  let deadline: NodeJS.Timeout | undefined;
  const onMessage = (data: WebSocket.RawData, binary: boolean): void => {
    const { send, outcome } = binary ? reject('malformed', 'expected text') : side.receive(String(data));
    if (send !== undefined) socket.send(send);
    if (outcome !== undefined) finishWith(outcome);
  };
  const onClose = (code?: number): void =>
    finishWith(
      code === otherVersion
        ? { ok: false, reason: 'version', detail: otherVersionDetail }
        : { ok: false, reason: 'closed', detail: 'the connection was closed' },
    );
  const onError = (error: NodeJS.ErrnoException): void => {
    if (error.code?.startsWith('WS_ERR_') === true)
      finishWith({ ok: false, reason: 'malformed', detail: error.message });
    else onClose();
  };
  const onOpen = (): void => {
    deadline = setTimeout(
      () => finishWith({ ok: false, reason: 'timeout', detail: `it did not finish within ${withinMs} ms` }),
      withinMs,
    );
    if (side.firstFrame !== undefined) socket.send(side.firstFrame);
  };

  socket.on('error', onError);
  socket.on('message', onMessage);
  socket.on('close', onClose);
  if (socket.readyState === socket.OPEN) onOpen();
  else socket.once('open', onOpen);

  function finishWith(outcome: HandshakeOutcome): void {
    clearTimeout(deadline);
    socket.off('message', onMessage).off('close', onClose).off('open', onOpen);
    // Keep an error listener: without one, a late error would crash the process.
    socket.on('error', () => undefined);
    socket.off('error', onError);
    if (!outcome.ok && outcome.reason !== 'closed')
      socket.close(outcome.reason === 'version' ? otherVersion : notAuthenticated, outcome.reason);
    onEnd(outcome);
  }
}

/** Remembers the nonces of the last 1024 `hello` frames, to detect a replayed one. */
export class SeenNonces {
  readonly #seen = new Set<string>();

  /** Returns true if the nonce is new. */
  add(nonce: string): boolean {
    if (this.#seen.has(nonce)) return false;
    this.#seen.add(nonce);
    const [oldest] = this.#seen;
    if (this.#seen.size > 1_024 && oldest !== undefined) this.#seen.delete(oldest);
    return true;
  }
}

const createNonce = (): string => randomBytes(32).toString('hex');

const reject = (reason: HandshakeFailure, detail: string): HandshakeStep => ({
  outcome: { ok: false, reason, detail },
});

const parse = <T>(schema: z.ZodType<T>, text: string): T | undefined =>
  text.length > maxFrameLength ? undefined : schema.safeParse(parseJson(text)).data;
