/** What node 2 does when a connection ends or is replaced. Node 1 dials it, and it dials node 3. */
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { fingerprint, parseCluster } from '../../../../services/common/cluster.ts';
import { closeCodes } from '../../../../services/common/net/close-codes.ts';
import { createAcceptor, createDialler, SeenNonces } from '../../../../services/common/net/handshake.ts';
import { Transport } from '../../../../services/node/mesh/transport.ts';
import { clusterBackoff } from '../../../../shared/core/backoff.ts';
import { FakeConnection, fakeDialling } from '../../../helpers/unit/fake-connections.ts';

const { cluster } = parseCluster('1=a@127.0.0.1:7001,2=b@127.0.0.1:7002,3=c@127.0.0.1:7003');
const [lower, self, higher] = cluster;
const key = Buffer.alloc(32, 1);
const identityOf = (id, incarnation = 1) => ({ key, cluster: fingerprint(cluster), id, incarnation });

let attempts;
let handlers;
let transport;
beforeEach(() => {
  attempts = fakeDialling();
  const names = ['onConnected', 'onDisconnected', 'onUnreachable', 'onRejected', 'onSuperseded'];
  handlers = Object.fromEntries(names.map((name) => [name, vi.fn()]));
  transport = new Transport(self, [lower, higher], cluster, identityOf(2), () => 0.5, 60_000, handlers);
});

const settle = () => vi.advanceTimersByTime(1);

/** Returns the listener for the outcome. */
function sendTo(id) {
  const onOutcome = vi.fn();
  transport.send(id, { withoutLink: 'connect', encode: () => 'message', onOutcome });
  return onOutcome;
}

describe('a peer that dials this node', () => {
  function accept(incarnation, address = '192.0.2.1') {
    const socket = new FakeConnection();
    socket.open();
    transport.accept(socket, () => undefined, address);
    socket.shakeHands(createDialler(identityOf(1, incarnation), 2, 'peer'));
    return socket;
  }

  function connect(incarnation, address?) {
    const socket = accept(incarnation, address);
    settle();
    socket.answerPing();
    return socket;
  }

  function askForAddresses() {
    const socket = new FakeConnection();
    socket.open();
    transport.exchangeAddresses(socket, '192.0.2.3');
    socket.shakeHands(createDialler(identityOf(3), 2, 'peer'));
    return socket.sent.join();
  }

  it.each([
    ['the same process', 7],
    ['a restarted process', 8],
  ])('stays up when %s replaces its connection', (_, incarnation) => {
    const [old, current] = [connect(7), connect(incarnation)];
    sendTo(1);
    expect(old.closedWith).toBe(closeCodes.leaving);
    expect([old.sent, current.sent]).toEqual([[], ['message']]);
    expect(handlers.onDisconnected).not.toHaveBeenCalled();
    expect(handlers.onConnected.mock.calls.map(([, isReconnect]) => isReconnect)).toEqual([false, true]);
  });

  it('is told to exit if a later process with its id answers a ping', () => {
    const [later, earlier] = [connect(8), connect(7)];
    expect(earlier.closedWith).toBeUndefined();
    later.answerPing();
    sendTo(1);
    expect([earlier.closedWith, later.sent]).toEqual([closeCodes.superseded, ['message']]);
  });

  it('may dial again if the later process with its id is dead', () => {
    const [later, earlier] = [connect(8), connect(7)];
    later.terminate();
    settle();
    expect(earlier.closedWith).toBe(closeCodes.leaving);
    connect(7);
    expect(transport.isUp(1)).toBe(true);
  });

  it('is presumed down after it closes its connection, so a message to it fails soon', () => {
    connect(7).terminate();
    settle();
    expect(handlers.onDisconnected).toHaveBeenCalledExactlyOnceWith(lower, expect.any(String));
    const onOutcome = sendTo(1);
    vi.advanceTimersByTime(1_000);
    expect(onOutcome).toHaveBeenCalledExactlyOnceWith(false);
  });

  it('is not presumed down if it closed its connection while this node was paused', () => {
    const old = connect(7);
    // A gap of more than one ping interval without a call of `detectPause` is a pause.
    vi.advanceTimersByTime(61_000);
    old.terminate();
    settle();
    sendTo(1);
    vi.advanceTimersByTime(1_000);
    expect(connect(7).sent).toEqual(['message']);
  });

  it('gets a waiting message when its new process confirms the connection, even late', () => {
    connect(7).terminate();
    settle();
    sendTo(1);
    const current = accept(8);
    vi.advanceTimersByTime(1_000);
    expect(current.sent).toEqual([]);
    current.answerPing();
    expect(current.sent).toEqual(['message']);
  });

  it('is known to others by the address of its current connection only', () => {
    connect(7, '192.0.2.7');
    const current = connect(8, '192.0.2.8');
    expect(askForAddresses()).toContain('192.0.2.8');
    current.terminate();
    settle();
    expect(askForAddresses()).not.toContain('192.0.2.');
  });

  it('keeps its rate limit across connections', () => {
    function countAllowedPings(socket) {
      let pings = 0;
      for (; socket.closedWith === undefined && pings < 100_000; pings++) socket.emit('ping');
      return pings;
    }
    const first = countAllowedPings(connect(7));
    expect(countAllowedPings(connect(7))).toBeLessThan(first / 2);
  });

  it('is turned away while this node stops', () => {
    transport.close();
    expect(connect(7).closedWith).toBe(closeCodes.leaving);
    expect(handlers.onConnected).not.toHaveBeenCalled();
  });
});

describe('a peer that this node dials', () => {
  beforeEach(() => {
    transport.start();
    attempts[0].open('192.0.2.3');
    attempts[0].shakeHands(createAcceptor(identityOf(3), () => true, new SeenNonces()));
    vi.advanceTimersByTime(1_000);
    attempts[0].answerPing();
  });

  it('is dialled again at once at its last address, and is down only when that is refused', () => {
    attempts[0].terminate();
    settle();
    expect(attempts[1].address).toBe('192.0.2.3');
    expect(handlers.onUnreachable).not.toHaveBeenCalled();
    attempts[1].fail('ECONNREFUSED');
    expect(handlers.onUnreachable).toHaveBeenCalledExactlyOnceWith(higher);
    expect(handlers.onSuperseded).not.toHaveBeenCalled();
  });

  it('may have moved, so a message fails only when its name is refused too', () => {
    attempts[0].terminate();
    const onOutcome = sendTo(3);
    settle();
    attempts[1].fail('ECONNREFUSED');
    vi.advanceTimersByTime(50);
    expect(onOutcome).not.toHaveBeenCalled();
    expect(attempts[2].address).toBeUndefined();
    attempts[2].fail('ECONNREFUSED');
    expect(onOutcome).toHaveBeenCalledExactlyOnceWith(false);
  });

  it('can report that a later process has replaced this node, and is then not dialled at once', () => {
    attempts[0].close(closeCodes.superseded);
    settle();
    expect(handlers.onSuperseded).toHaveBeenCalledExactlyOnceWith(higher);
    expect(attempts).toHaveLength(1);
  });

  it('is not dialled again after this node stops', () => {
    transport.close();
    vi.advanceTimersByTime(clusterBackoff.maxMs);
    expect(attempts).toHaveLength(1);
  });
});
