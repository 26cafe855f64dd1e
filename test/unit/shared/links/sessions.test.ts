/** Sessions between two processes, a frame at a time: each is delivered, lost, doubled or kept back by hand. */
import { describe, expect, it } from 'vitest';
import { maxPending, maxWindow, perfectLinks } from '../../../../shared/links/sessions.ts';
import { type Frame, findSession, initialSessions, type LinkNotification, type LinkReceipt, type Sessions } from '../../../../shared/links/types.ts';
import { incarnation, type NodeId, nodeId } from '../../../../shared/protocol.ts';
import { later, type MonoTime, milliseconds } from '../../../../shared/time.ts';

interface Word {
  readonly kind: 'word';
  readonly text: string;
}
type Sent = Frame<Word>;
const links = perfectLinks<Word>('test');
const [a, b] = [nodeId(1), nodeId(2)];

/** One end: what it has sent waits in `out` until the test delivers it. */
class End {
  out: Sent[] = [];
  readonly heard: string[] = [];
  readonly refused: string[] = [];
  ms = 0;
  suspects = false;
  state: Sessions<Word>;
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
  say(...texts: readonly string[]): this {
    for (const text of texts) this.#done(links.send(this.state, this.#peer, { kind: 'word', text }, this.#now, this.suspects));
    return this;
  }
  trusts(start: number): this {
    return this.#done(links.onTrusted(this.state, this.#peer, incarnation(start), this.#now));
  }
  get(...frames: readonly Sent[]): this {
    for (const frame of frames) this.#done(links.receive(this.state, this.#peer, frame, this.#now));
    return this;
  }
  /** Time passes, and the timer goes off. */
  rings(timer: 'session.resend' | 'session.acknowledge', afterMs: number): this {
    this.ms += afterMs;
    return this.#done(links.expire(this.state, timer, this.#now));
  }
  take(): readonly Sent[] {
    return this.out.splice(0);
  }
  #done({
    sessions: state,
    effects,
    notifications: news = [],
    refused,
  }: Partial<LinkReceipt<Word>> & Pick<LinkReceipt<Word>, 'sessions' | 'effects'>): this {
    this.state = state;
    this.heard.push(...news.map((item: LinkNotification<Word>) => ('met' in item ? item.sessionStart : item.message.text)));
    if (refused !== undefined) this.refused.push(refused);
    this.out.push(...effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : [])));
    return this;
  }
}

/** Everything that either has said arrives, and what is said in return. */
function settle(one: End, other: End): void {
  while (one.out.length + other.out.length > 0) {
    other.get(...one.take());
    one.get(...other.take());
  }
}
function acquainted(): readonly [End, End] {
  const [one, other] = [new End(b), new End(a)];
  one.trusts(1);
  other.trusts(1);
  settle(one, other);
  return [one, other];
}

describe('a session', () => {
  it('sends again what is due first, also while another peer has been silent for long', () => {
    const at = (ms: number): MonoTime => later(0 as MonoTime, milliseconds(ms));
    const rings = (ms: number) => [{ kind: 'set-timer', timer: 'session.resend', after: milliseconds(ms) }];
    let { sessions: state } = links.onTrusted(initialSessions<Word>(incarnation(1)), b, incarnation(1), at(0));
    for (const ms of [250, 750, 1_750]) state = links.expire(state, 'session.resend', at(ms)).sessions;
    const silent = links.armTimers(state, at(1_750));
    expect(silent.effects).toEqual(rings(2_000));
    const met = links.onTrusted(silent.sessions, nodeId(3), incarnation(1), at(1_760)).sessions;
    expect(links.armTimers(met, at(1_760)).effects).toEqual(rings(250));
  });

  it('begins once both have heard of each other, whoever says hello, and both are told once', () => {
    const [one, other] = acquainted();
    expect([one.heard, other.heard]).toEqual([['first'], ['first']]);
    const [early, late] = [new End(b), new End(a)];
    early.trusts(1);
    settle(early, late);
    expect([early.heard, late.heard]).toEqual([['first'], ['first']]);
  });

  it('says hello again until it is answered, and carries nothing before', () => {
    const one = new End(b).trusts(1).say('lost');
    expect(one.take().map(({ kind }) => kind)).toEqual(['session.hello']);
    expect(one.rings('session.resend', 300).take()).toMatchObject([{ kind: 'session.hello', of: 'test' }]);
  });

  it('takes a message once, however often it comes', () => {
    const [one, other] = acquainted();
    const [frame] = one.say('x').take() as [Sent];
    other.get(frame, frame);
    expect(other.heard).toEqual(['first', 'x']);
    expect(other.refused).toEqual(['duplicate']);
    expect(findSession(other.state, a)?.outOfOrder.size).toBe(0);
  });

  it('measures no round trip on what was sent twice, since nobody knows which is answered', () => {
    const [one, other] = acquainted();
    const measured = (): unknown => findSession(one.state, b)?.roundTrip;
    const before = measured();
    one.say('x').take();
    other.get(...one.rings('session.resend', 900).take());
    one.get(...other.rings('session.acknowledge', 40).take());
    expect(findSession(one.state, b)?.pending).toEqual([]);
    expect(measured()).toEqual(before);
    other.get(...one.say('y').take());
    one.ms += 60;
    one.get(...other.rings('session.acknowledge', 40).take());
    expect(measured()).not.toEqual(before);
  });

  it('keeps the order, and holds back what came before its turn', () => {
    const [one, other] = acquainted();
    const [x, y, z] = one.say('x', 'y', 'z').take() as [Sent, Sent, Sent];
    expect(other.get(z, y).heard).toEqual(['first']);
    expect(other.get(x).heard).toEqual(['first', 'x', 'y', 'z']);
  });

  it('sends again what is not acknowledged, each time later, and nothing that is', () => {
    const [one, other] = acquainted();
    other.get(...one.say('x').take());
    one.say('y').take();
    one.get(...other.rings('session.acknowledge', 40).take());
    expect(one.rings('session.resend', 110).take()).toMatchObject([{ kind: 'session.resent', message: { text: 'y' }, link: { seq: 2 } }]);
    expect(one.rings('session.resend', 110).take()).toEqual([]);
    expect(one.rings('session.resend', 110).take()).toHaveLength(1);
  });

  it('acknowledges by what it says itself, and by nothing else where there is nothing to say', () => {
    const [one, other] = acquainted();
    other.get(...one.say('x').take()).say('answer');
    expect(other.take()).toMatchObject([{ kind: 'word', link: { seq: 1, heard: 1 } }]);
    expect(other.rings('session.acknowledge', 40).take()).toEqual([]);
  });

  it('is not misled by an acknowledgement that comes late', () => {
    const [one, other] = acquainted();
    other.get(...one.say('x').take());
    const old = other.rings('session.acknowledge', 40).take();
    other.get(...one.say('y').take());
    one.get(...other.rings('session.acknowledge', 40).take(), ...old);
    expect(one.rings('session.resend', 500).take()).toEqual([]);
  });
});

describe('a process that starts anew', () => {
  const [one, other] = acquainted();
  const [late] = other.say('of the earlier start').take() as [Sent];
  other.get(...one.say('to the earlier start').take());
  const anew = new End(a, 2);
  one.trusts(2);
  anew.trusts(1);
  settle(one, anew);

  it('is met by a survivor, as a newcomer, and nothing that was said before counts', () => {
    expect(one.heard).toEqual(['first', 'survivor']);
    expect(anew.heard).toEqual(['newcomer']);
    expect(one.rings('session.resend', 1_000).take()).toEqual([]);
  });

  it('is not taken for an earlier start of it, nor hears what that was told', () => {
    one.get(late);
    expect(one.heard).not.toContain('of the earlier start');
    expect(one.refused).toEqual(['outdated']);
    const stray = { kind: 'word', text: 'x', link: { start: 1, to: 1, session: 0, knew: false, seq: 1, heard: 0 } } as unknown as Sent;
    expect(anew.get(stray).refused).toEqual(['outdated']);
  });

  it('is new to one that starts anew as well', () => {
    const both = [new End(b, 5), new End(a, 6)] as const;
    both[0].trusts(6);
    settle(...both);
    expect(both.map(({ heard }) => heard)).toEqual([['first'], ['first']]);
  });
});

describe('a later start of a peer that others have named', () => {
  it('is let go where the earlier one is heard: the two meet again, and miss nothing', () => {
    const [one, other] = acquainted();
    one.trusts(9).take();
    other.get(...one.rings('session.resend', 1_000).take());
    expect(other.refused).toEqual(['outdated']);
    one.get(...other.say('to whom it knows').take());
    expect(one.refused).toEqual(['outdated']);
    one.trusts(1);
    settle(one, other);
    expect([one.heard, other.heard]).toEqual([
      ['first', 'survivor'],
      ['first', 'newcomer'],
    ]);
    other.say('again');
    settle(one, other);
    expect(one.heard.at(-1)).toBe('again');
  });

  it('is the one to speak to once it has spoken', () => {
    const [one] = acquainted();
    const anew = new End(a, 9);
    one.trusts(9);
    settle(one, anew);
    expect(one.trusts(1).take()).toEqual([]);
    expect(findSession(one.state, b)?.start).toBe(9);
  });
});

describe('a peer that is suspected for long', () => {
  it('is dropped when it would have too much to catch up with, and met again', () => {
    const [one, other] = acquainted();
    one.suspects = true;
    for (let i = 0; i <= maxPending; i++) one.say(`${i}`);
    one.take();
    expect(findSession(one.state, b)?.pending).toHaveLength(1);
    one.suspects = false;
    one.rings('session.resend', 300);
    settle(one, other);
    expect(one.heard).toEqual(['first', 'survivor']);
    expect(other.heard).toEqual(['first', 'newcomer']);
    one.say('again');
    settle(one, other);
    expect(other.heard.at(-1)).toBe('again');
  });

  it('may not let as much as it likes be kept for it, although it lives', () => {
    const [one] = acquainted();
    for (let i = 0; i < maxWindow; i++) one.say('answer');
    expect(findSession(one.state, b)?.pending).toHaveLength(maxWindow);
    one.say('one more');
    expect(findSession(one.state, b)?.pending).toHaveLength(1);
  });

  it('is new to the other where both have dropped each other', () => {
    const [one, other] = acquainted();
    for (const end of [one, other]) {
      end.suspects = true;
      for (let i = 0; i <= maxPending; i++) end.say(`${i}`);
      end.take();
      end.rings('session.resend', 300);
    }
    settle(one, other);
    expect([one.heard, other.heard]).toEqual([
      ['first', 'first'],
      ['first', 'first'],
    ]);
  });
});
