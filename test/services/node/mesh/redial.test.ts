/** When and where a peer is dialled again, and which failures count as evidence that it is gone. */
import { expect, it } from 'vitest';
import { Redial } from '../../../../services/node/mesh/redial.ts';

const address = '127.0.0.2';

function afterClose() {
  const redial = new Redial(() => 1);
  redial.afterClose(address, 5_000);
  return redial;
}

it('dials the last address at once after a close, and does not report the peer as gone', () => {
  expect(new Redial(() => 1).afterClose(address, 5_000)).toEqual({ delayMs: 0, address, isPeerGone: false });
});

it('waits if the connection was short, so that a peer is dialled at most ten times a second', () => {
  expect(new Redial(() => 1).afterClose(address, 30).delayMs).toBe(70);
});

it('reports a refusal once for each closed connection, and then dials by name with backoff', () => {
  const redial = afterClose();
  expect(redial.afterFailure('ECONNREFUSED')).toEqual({ delayMs: 200, address: undefined, isPeerGone: true });
  expect(redial.afterFailure('ECONNREFUSED')).toEqual({ delayMs: 400, address: undefined, isPeerGone: false });
  redial.afterClose(address, 5_000);
  expect(redial.afterFailure('ECONNREFUSED')).toEqual({ delayMs: 200, address: undefined, isPeerGone: true });
});

it('does not report a peer that has never been connected', () => {
  expect(new Redial(() => 1).afterFailure('ECONNREFUSED').isPeerGone).toBe(false);
});

it.each(['ENOTFOUND', 'EAI_AGAIN', 'ETIMEDOUT', 'EHOSTUNREACH', 'EMFILE', undefined])(
  'treats a later refusal as evidence, but not %s',
  (code) => {
    const redial = afterClose();
    expect(redial.afterFailure(code)).toMatchObject({ address: undefined, isPeerGone: false });
    expect(redial.afterFailure('ECONNREFUSED').isPeerGone).toBe(true);
  },
);

it.each(['ECONNRESET', 'EPIPE'])('repeats the attempt at the last address once after %s', (code) => {
  const redial = afterClose();
  expect(redial.afterFailure(code)).toEqual({ delayMs: 0, address, isPeerGone: false });
  expect(redial.afterFailure(code)).toEqual({ delayMs: 200, address: undefined, isPeerGone: false });
});

it('tries a suggested address once and at once, and takes no refusal there as evidence', () => {
  const redial = afterClose();
  expect(redial.suggest('127.0.0.3')).toBe(true);
  expect(redial.afterFailure(undefined)).toEqual({ delayMs: 0, address: '127.0.0.3', isPeerGone: false });
  expect(redial.suggest('127.0.0.3')).toBe(false);
  expect(redial.afterFailure('ECONNREFUSED')).toEqual({ delayMs: 200, address: undefined, isPeerGone: false });
  expect(redial.afterFailure('ECONNREFUSED').isPeerGone).toBe(true);
});

it('forgets a suggestion when a connection opens', () => {
  const redial = new Redial(() => 1);
  redial.suggest(address);
  redial.takeSuggestion();
  redial.suggest('127.0.0.3');
  redial.afterOpen();
  redial.afterClose(address, 5_000);
  expect(redial.afterFailure('ECONNREFUSED')).toEqual({ delayMs: 200, address: undefined, isPeerGone: true });
});
