/** The handshake: which peers are accepted, and the reason for each rejection. */
import { describe, expect, it } from 'vitest';
import {
  createAcceptor,
  createDialler,
  type HandshakeStep,
  type Identity,
  SeenNonces,
} from '../../../../services/common/net/handshake.ts';
import { wireVersion } from '../../../../shared/runtime/wire/wire.ts';

const key = Buffer.alloc(32, 7);
const one: Identity = { key, cluster: 'c', id: 1, incarnation: 11 };
const two: Identity = { key, cluster: 'c', id: 2, incarnation: 22 };
const admitAll = (): boolean => true;
const nonce = (n: number): string => n.toString(16).padStart(64, '0');

/** Exchanges frames between a dialler and an acceptor, and returns the last step of each. */
function runHandshake(
  from: Identity,
  to: Identity,
  admits: (id: number) => boolean = admitAll,
): { readonly dialled: HandshakeStep; readonly accepted: HandshakeStep } {
  const dialler = createDialler(from, 2, 'peer');
  const acceptor = createAcceptor(to, admits, new SeenNonces());
  let accepted = acceptor.receive(dialler.firstFrame ?? '');
  const dialled = accepted.send === undefined ? {} : dialler.receive(accepted.send);
  if (dialled.send !== undefined) accepted = acceptor.receive(dialled.send);
  return { dialled, accepted };
}

const reason = ({ outcome }: HandshakeStep): string | undefined => (outcome?.ok === false ? outcome.reason : undefined);
const changed = (text: string | undefined, change: object): string =>
  JSON.stringify({ ...JSON.parse(text ?? '{}'), ...change });

describe('a handshake', () => {
  it('gives each side the identity of the other', () => {
    const { dialled, accepted } = runHandshake(one, two);
    expect(dialled.outcome).toEqual({ ok: true, session: { peer: 2, incarnation: 22 } });
    expect(accepted.outcome).toEqual({
      ok: true,
      session: { peer: 1, incarnation: 11 },
    });
  });

  it('is rejected by the dialler if the acceptor has another key', () => {
    const { dialled, accepted } = runHandshake(one, { ...two, key: Buffer.alloc(32, 8) });
    expect(reason(dialled)).toBe('bad_proof');
    expect(accepted.outcome).toBeUndefined();
  });

  it('is rejected by the acceptor if the dialler has another key', () => {
    const acceptor = createAcceptor(two, admitAll, new SeenNonces());
    const dialler = createDialler({ ...one, key: Buffer.alloc(32, 8) }, 2, 'peer');
    acceptor.receive(dialler.firstFrame ?? '');
    expect(reason(acceptor.receive(JSON.stringify({ type: 'proof', proof: nonce(1) })))).toBe('bad_proof');
  });

  it('is rejected between different clusters', () =>
    expect(reason(runHandshake({ ...one, cluster: 'd' }, two).accepted)).toBe('cluster'));
  it('is rejected if the dialler is not in the cluster', () =>
    expect(reason(runHandshake(one, two, (id) => id !== 1).accepted)).toBe('peer'));
  it('is rejected if it is addressed to another node', () =>
    expect(reason(runHandshake(one, { ...two, id: 3 }).accepted)).toBe('peer'));

  it.each([
    { least: 1, most: 3 },
    { least: wireVersion + 1, most: wireVersion + 1 },
  ])('is rejected with another version: $least to $most', (versions) => {
    const hello = changed(createDialler(one, 2, 'peer').firstFrame, { versions, colour: 'blue' });
    expect(createAcceptor(two, admitAll, new SeenNonces()).receive(hello).outcome).toMatchObject({
      reason: 'version',
      detail: expect.stringContaining('Restart all nodes together'),
    });
  });

  it('rejects a replayed hello', () => {
    const seen = new SeenNonces();
    const hello = createDialler(one, 2, 'peer').firstFrame ?? '';
    expect(createAcceptor(two, admitAll, seen).receive(hello).send).toBeDefined();
    expect(reason(createAcceptor(two, admitAll, seen).receive(hello))).toBe('replay');
  });

  it('rejects a replayed proof, because the acceptor uses a new nonce each time', () => {
    const dialler = createDialler(one, 2, 'peer');
    const first = createAcceptor(two, admitAll, new SeenNonces());
    const proof = dialler.receive(first.receive(dialler.firstFrame ?? '').send ?? '').send ?? '';
    expect(first.receive(proof).outcome?.ok).toBe(true);
    // An acceptor that restarted has forgotten the nonces it saw.
    const second = createAcceptor(two, admitAll, new SeenNonces());
    second.receive(dialler.firstFrame ?? '');
    expect(reason(second.receive(proof))).toBe('bad_proof');
  });

  it("rejects the acceptor's own proof sent back to it", () => {
    const acceptor = createAcceptor(two, admitAll, new SeenNonces(), nonce(5));
    const { send } = acceptor.receive(changed(createDialler(one, 2, 'peer').firstFrame, { nonce: nonce(5) }));
    const { proof } = JSON.parse(send ?? '{}');
    expect(reason(acceptor.receive(JSON.stringify({ type: 'proof', proof })))).toBe('bad_proof');
  });

  it.each([
    ['cluster', { cluster: 'c ' }],
    ['incarnation', { incarnation: 12 }],
    ['role', { role: 'console' }],
    ['id', { from: 3 }],
  ])('is rejected if the %s in the hello was modified in transit', (_, change) => {
    const dialler = createDialler(one, 2, 'peer');
    const hello = changed(dialler.firstFrame, change);
    const { send } = createAcceptor({ ...two, cluster: JSON.parse(hello).cluster }, admitAll, new SeenNonces()).receive(
      hello,
    );
    expect(reason(dialler.receive(send ?? ''))).toBe('bad_proof');
  });

  it("is rejected if the acceptor's incarnation was modified in transit", () => {
    const dialler = createDialler(one, 2, 'peer');
    const { send } = createAcceptor(two, admitAll, new SeenNonces()).receive(dialler.firstFrame ?? '');
    expect(reason(dialler.receive(changed(send, { incarnation: 23 })))).toBe('bad_proof');
  });

  it.each([
    '',
    'hello',
    '[]',
    'null',
    '{"type":"hello"}',
    '{"type":"ping"}',
    `{"type":"hello","x":"${'x'.repeat(3_000)}"}`,
    '['.repeat(1_000),
  ])('rejects a frame that is not a hello: %.20s', (text) =>
    expect(reason(createAcceptor(two, admitAll, new SeenNonces()).receive(text))).toBe('malformed'),
  );

  it('accepts only a proof after the hello', () => {
    const acceptor = createAcceptor(two, admitAll, new SeenNonces());
    const hello = createDialler(one, 2, 'peer').firstFrame ?? '';
    acceptor.receive(hello);
    expect(reason(acceptor.receive(hello))).toBe('malformed');
  });
});

describe('SeenNonces', () => {
  it('evicts the oldest nonce first', () => {
    const seen = new SeenNonces();
    for (let i = 0; i <= 1_024; i++) expect(seen.add(String(i))).toBe(true);
    expect(seen.add('1024')).toBe(false);
    expect(seen.add('0')).toBe(true);
  });
});
