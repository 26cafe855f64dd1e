/** Sessions between two nodes, frame by frame. The test delivers, loses, duplicates or delays each frame. */
import { describe, expect, it } from 'vitest';
import { maxPending, maxWindow, perfectLinks } from '../../../../shared/algorithms/retransmission/sessions.ts';
import {
  type Frame,
  findSession,
  initialSessions,
  type LinkNotification,
  type LinkReceipt,
  type Sessions,
} from '../../../../shared/algorithms/retransmission/types.ts';
import { incarnation, type NodeId, nodeId } from '../../../../shared/core/protocol.ts';
import { later, type MonoTime, milliseconds } from '../../../../shared/core/time.ts';

interface TextMessage {
  readonly kind: 'word';
  readonly text: string;
}
type Sent = Frame<TextMessage>;
const links = perfectLinks<TextMessage>('test');
const [a, b] = [nodeId(1), nodeId(2)];

/** One end of a session. Its frames wait in `out` until the test delivers them. */
class End {
  out: Sent[] = [];
  readonly delivered: string[] = [];
  readonly refused: string[] = [];
  ms = 0;
  suspects = false;
  state: Sessions<TextMessage>;
  readonly #peer: NodeId;
  readonly start: number;

  constructor(peer: NodeId, start = 1) {
    this.#peer = peer;
    this.start = start;
    this.state = initialSessions(incarnation(start));
  }
  get #now(): MonoTime {
    return later(0 as MonoTime, milliseconds(this.ms));
  }
  send(...texts: readonly string[]): this {
    for (const text of texts)
      this.#apply(links.send(this.state, this.#peer, { kind: 'word', text }, this.#now, this.suspects));
    return this;
  }
  trust(start: number): this {
    return this.#apply(links.onTrusted(this.state, this.#peer, incarnation(start), this.#now));
  }
  receive(...frames: readonly Sent[]): this {
    for (const frame of frames) this.#apply(links.receive(this.state, this.#peer, frame, this.#now));
    return this;
  }
  /** Advances time and fires the timer. */
  fireTimer(timer: 'session.resend' | 'session.acknowledge', afterMs: number): this {
    this.ms += afterMs;
    return this.#apply(links.expire(this.state, timer, this.#now));
  }
  take(): readonly Sent[] {
    return this.out.splice(0);
  }
  #apply({
    sessions: state,
    effects,
    notifications = [],
    refused,
  }: Partial<LinkReceipt<TextMessage>> & Pick<LinkReceipt<TextMessage>, 'sessions' | 'effects'>): this {
    this.state = state;
    this.delivered.push(
      ...notifications.map((item: LinkNotification<TextMessage>) =>
        'sessionStart' in item ? item.sessionStart : item.message.text,
      ),
    );
    if (refused !== undefined) this.refused.push(refused);
    this.out.push(...effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : [])));
    return this;
  }
}

/** Delivers all frames in both directions, including the replies that they cause. */
function settle(one: End, other: End): void {
  while (one.out.length + other.out.length > 0) {
    other.receive(...one.take());
    one.receive(...other.take());
  }
}
function connectedPair(): readonly [End, End] {
  const [one, other] = [new End(b), new End(a)];
  one.trust(1);
  other.trust(1);
  settle(one, other);
  return [one, other];
}

describe('a session', () => {
  it('sets the resend timer for the earliest deadline, even while another peer has long been silent', () => {
    const at = (ms: number): MonoTime => later(0 as MonoTime, milliseconds(ms));
    const resendTimer = (ms: number) => [{ kind: 'set-timer', timer: 'session.resend', after: milliseconds(ms) }];
    let { sessions: state } = links.onTrusted(initialSessions<TextMessage>(incarnation(1)), b, incarnation(1), at(0));
    for (const ms of [250, 750, 1_750]) state = links.expire(state, 'session.resend', at(ms)).sessions;
    const silent = links.armTimers(state, at(1_750));
    expect(silent.effects).toEqual(resendTimer(2_000));
    const withThirdPeer = links.onTrusted(silent.sessions, nodeId(3), incarnation(1), at(1_760)).sessions;
    expect(links.armTimers(withThirdPeer, at(1_760)).effects).toEqual(resendTimer(250));
  });

  it('is established whichever side sends the hello, and notifies both sides once', () => {
    const [one, other] = connectedPair();
    expect([one.delivered, other.delivered]).toEqual([['first'], ['first']]);
    const [early, late] = [new End(b), new End(a)];
    early.trust(1);
    settle(early, late);
    expect([early.delivered, late.delivered]).toEqual([['first'], ['first']]);
  });

  it('repeats the hello until it is answered, and sends no message before', () => {
    const one = new End(b).trust(1).send('lost');
    expect(one.take().map(({ kind }) => kind)).toEqual(['session.hello']);
    expect(one.fireTimer('session.resend', 300).take()).toMatchObject([{ kind: 'session.hello', of: 'test' }]);
  });

  it('delivers a duplicated message once', () => {
    const [one, other] = connectedPair();
    const [frame] = one.send('x').take() as [Sent];
    other.receive(frame, frame);
    expect(other.delivered).toEqual(['first', 'x']);
    expect(other.refused).toEqual(['duplicate']);
    expect(findSession(other.state, a)?.outOfOrder.size).toBe(0);
  });

  it('measures no round trip for a resent message, because the acknowledgement is ambiguous', () => {
    const [one, other] = connectedPair();
    const measured = (): unknown => findSession(one.state, b)?.roundTrip;
    const before = measured();
    one.send('x').take();
    other.receive(...one.fireTimer('session.resend', 900).take());
    one.receive(...other.fireTimer('session.acknowledge', 40).take());
    expect(findSession(one.state, b)?.pending).toEqual([]);
    expect(measured()).toEqual(before);
    other.receive(...one.send('y').take());
    one.ms += 60;
    one.receive(...other.fireTimer('session.acknowledge', 40).take());
    expect(measured()).not.toEqual(before);
  });

  it('delivers in order, and buffers messages that arrive early', () => {
    const [one, other] = connectedPair();
    const [x, y, z] = one.send('x', 'y', 'z').take() as [Sent, Sent, Sent];
    expect(other.receive(z, y).delivered).toEqual(['first']);
    expect(other.receive(x).delivered).toEqual(['first', 'x', 'y', 'z']);
  });

  it('resends only unacknowledged messages, with a growing timeout', () => {
    const [one, other] = connectedPair();
    other.receive(...one.send('x').take());
    one.send('y').take();
    one.receive(...other.fireTimer('session.acknowledge', 40).take());
    expect(one.fireTimer('session.resend', 110).take()).toMatchObject([
      { kind: 'session.resent', message: { text: 'y' }, link: { seq: 2 } },
    ]);
    expect(one.fireTimer('session.resend', 110).take()).toEqual([]);
    expect(one.fireTimer('session.resend', 110).take()).toHaveLength(1);
  });

  it('piggybacks an acknowledgement on a message, and then sends no separate one', () => {
    const [one, other] = connectedPair();
    other.receive(...one.send('x').take()).send('answer');
    expect(other.take()).toMatchObject([{ kind: 'word', link: { seq: 1, heard: 1 } }]);
    expect(other.fireTimer('session.acknowledge', 40).take()).toEqual([]);
  });

  it('is not misled by a late acknowledgement', () => {
    const [one, other] = connectedPair();
    other.receive(...one.send('x').take());
    const old = other.fireTimer('session.acknowledge', 40).take();
    other.receive(...one.send('y').take());
    one.receive(...other.fireTimer('session.acknowledge', 40).take(), ...old);
    expect(one.fireTimer('session.resend', 500).take()).toEqual([]);
  });
});

describe('a node that restarts', () => {
  const [one, other] = connectedPair();
  const [late] = other.send('from the earlier incarnation').take() as [Sent];
  other.receive(...one.send('to the earlier incarnation').take());
  const restarted = new End(a, 2);
  one.trust(2);
  restarted.trust(1);
  settle(one, restarted);

  it('is a newcomer and its peer a survivor, and earlier messages are discarded', () => {
    expect(one.delivered).toEqual(['first', 'survivor']);
    expect(restarted.delivered).toEqual(['newcomer']);
    expect(one.fireTimer('session.resend', 1_000).take()).toEqual([]);
  });

  it('is not confused with its earlier incarnation, in either direction', () => {
    one.receive(late);
    expect(one.delivered).not.toContain('from the earlier incarnation');
    expect(one.refused).toEqual(['outdated']);
    const stray = {
      kind: 'word',
      text: 'x',
      link: { start: 1, to: 1, session: 0, knew: false, seq: 1, heard: 0 },
    } as unknown as Sent;
    expect(restarted.receive(stray).refused).toEqual(['outdated']);
  });

  it('starts a first session with a peer that has also restarted', () => {
    const both = [new End(b, 5), new End(a, 6)] as const;
    both[0].trust(6);
    settle(...both);
    expect(both.map(({ delivered }) => delivered)).toEqual([['first'], ['first']]);
  });
});

describe('a later incarnation of a peer that other nodes have reported', () => {
  it('is abandoned if the earlier one is trusted again, and the new session loses nothing', () => {
    const [one, other] = connectedPair();
    one.trust(9).take();
    other.receive(...one.fireTimer('session.resend', 1_000).take());
    expect(other.refused).toEqual(['outdated']);
    one.receive(...other.send('to the known incarnation').take());
    expect(one.refused).toEqual(['outdated']);
    one.trust(1);
    settle(one, other);
    expect([one.delivered, other.delivered]).toEqual([
      ['first', 'survivor'],
      ['first', 'newcomer'],
    ]);
    other.send('again');
    settle(one, other);
    expect(one.delivered.at(-1)).toBe('again');
  });

  it('remains the peer once it has sent a frame', () => {
    const [one] = connectedPair();
    const restarted = new End(a, 9);
    one.trust(9);
    settle(one, restarted);
    expect(one.trust(1).take()).toEqual([]);
    expect(findSession(one.state, b)?.start).toBe(9);
  });
});

describe('a peer that is suspected for a long time', () => {
  it('is dropped if too many messages are pending, and later gets a new session', () => {
    const [one, other] = connectedPair();
    one.suspects = true;
    for (let i = 0; i <= maxPending; i++) one.send(`${i}`);
    one.take();
    expect(findSession(one.state, b)?.pending).toHaveLength(1);
    one.suspects = false;
    one.fireTimer('session.resend', 300);
    settle(one, other);
    expect(one.delivered).toEqual(['first', 'survivor']);
    expect(other.delivered).toEqual(['first', 'newcomer']);
    one.send('again');
    settle(one, other);
    expect(other.delivered.at(-1)).toBe('again');
  });

  it('is dropped at the window limit even while it is trusted', () => {
    const [one] = connectedPair();
    for (let i = 0; i < maxWindow; i++) one.send('answer');
    expect(findSession(one.state, b)?.pending).toHaveLength(maxWindow);
    one.send('one more');
    expect(findSession(one.state, b)?.pending).toHaveLength(1);
  });

  it('makes both sides newcomers if they have dropped each other', () => {
    const [one, other] = connectedPair();
    for (const end of [one, other]) {
      end.suspects = true;
      for (let i = 0; i <= maxPending; i++) end.send(`${i}`);
      end.take();
      end.fireTimer('session.resend', 300);
    }
    settle(one, other);
    expect([one.delivered, other.delivered]).toEqual([
      ['first', 'newcomer'],
      ['first', 'newcomer'],
    ]);
  });
});
