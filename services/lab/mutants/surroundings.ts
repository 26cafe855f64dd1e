/**
 * Bugs around the algorithms: in the failure detector, the sessions, the node that puts all together, the ledger, the frames as they are
 * read, and the oracle. None of these has a place for a planted bug, so what a node takes, remembers and does is changed from outside.
 */
import { watchedBy } from '../../../shared/detector/heartbeat.ts';
import { constant } from '../../../shared/faults/delay.ts';
import type { HistoryEvent } from '../../../shared/history.ts';
import type { Node } from '../../../shared/node.ts';
import { type Input, nodeId, type Reading } from '../../../shared/protocol.ts';
import { holderPaused } from '../../../shared/scenario/catalog/mutex/lease.ts';
import type { Scenario } from '../../../shared/scenario/scenario.ts';
import { type MonoTime, milliseconds, seconds } from '../../../shared/time.ts';
import { clocks, electing, everyday, noticed } from './clusters.ts';
import type { Mutant } from './mutant.ts';
import { asMember, doing, isBeat, isTimer, reading, remembering, type State, taking } from './mutations.ts';

/** The leader is killed. */
const orphaned: Scenario = { ...electing(5), timeline: [{ at: seconds(4), verb: 'kill', node: 'p5' }] };

const ofDetector: readonly Mutant[] = [
  {
    name: 'detector/suspects-nobody',
    says: 'never looks for who has been silent too long',
    rule: 'election.agreement',
    sound: orphaned,
    mutate: taking((input) => (isTimer(input, 'heartbeat.check') ? undefined : input)),
  },
  {
    name: 'detector/never-forgives',
    says: 'hears nobody any more whom it has suspected once',
    rule: 'detector.suspicions',
    sound: {
      ...electing(5),
      timeline: [
        { at: seconds(4), verb: 'pause', node: 'p2' },
        { at: seconds(7), verb: 'resume', node: 'p2' },
      ],
      span: seconds(25),
    },
    mutate: taking((input, state) =>
      isBeat(input) && state.role === 'member' && watchedBy(state.detector, input.from)?.suspected === true ? undefined : input,
    ),
  },
  {
    name: 'detector/mixes-up-who-speaks',
    says: 'takes every beat for one of the highest',
    rule: 'detector.suspicions',
    sound: orphaned,
    mutate: taking((input) => (isBeat(input) ? { ...input, from: nodeId(5) } : input)),
  },
];

const lossy = everyday({ loss: 0.05, span: seconds(25) });
const linkOf = (message: Node['message']) => ('link' in message && message.link !== undefined ? message.link : undefined);

const ofLinks: readonly Mutant[] = [
  {
    name: 'links/never-send-again',
    says: 'never send again what is not acknowledged',
    rule: 'mutex.progress',
    sound: lossy,
    mutate: taking((input) => (isTimer(input, 'session.resend') ? undefined : input)),
  },
  {
    name: 'links/acknowledge-too-much',
    says: 'acknowledge one more than has arrived',
    rule: 'mutex.progress',
    sound: lossy,
    mutate: reading((message) => {
      const link = linkOf(message);
      return link === undefined ? {} : { link: { ...link, heard: link.heard + 1 } };
    }),
  },
  {
    name: 'links/number-from-one-for-ever',
    says: 'give every message the number 1, so that all but the first are taken for copies',
    rule: 'mutex.progress',
    sound: lossy,
    mutate: reading((message) => {
      const link = linkOf(message);
      return link === undefined ? {} : { link: { ...link, seq: Math.min(link.seq, 1) } };
    }),
  },
];

/** What 3 announces to 1 takes three seconds; meanwhile 3 crashes, and 2 wins. */
const late: Scenario = {
  ...noticed({}, 3, [], [3]),
  links: [{ verb: 'delay', links: { from: ['p3'], to: ['p1'] }, delay: constant(seconds(3)) }],
  timeline: [
    { at: milliseconds(100), verb: 'elect', node: 'p3' },
    { at: milliseconds(200), verb: 'kill', node: 'p3' },
    { at: milliseconds(300), verb: 'elect', node: 'p2' },
  ],
  span: seconds(5),
};

const ofNode: readonly Mutant[] = [
  {
    name: 'node/follows-the-past',
    says: 'follows a leader of an older term than it has seen',
    rule: 'election.term-order',
    sound: late,
    mutate: remembering((state, input) =>
      input.kind === 'message' && input.message.kind === 'bully.coordinator'
        ? asMember(state, ({ election }) => ({ election: { ...election, leadership: { ...election.leadership, seen: undefined } } }))
        : state,
    ),
  },
  {
    name: 'node/acts-before-it-looks',
    says: 'looks at the time only after it has acted, so that none has passed while it stood still',
    rule: 'election.one-lease',
    sound: {
      ...electing(5),
      election: { mode: 'safe' },
      timeline: [
        { at: seconds(7.9), verb: 'pause', node: 'p5' },
        { at: seconds(13), verb: 'resume', node: 'p5' },
      ],
      span: seconds(20),
    },
    mutate(protocol) {
      const seen = new Map<number, { readonly last: MonoTime; readonly now: MonoTime }>();
      const stale = (state: State, now: Reading): Reading => {
        const self = state.role === 'member' ? state.election.leadership.member.self : 0;
        const before = seen.get(self) ?? { last: now.mono, now: now.mono };
        const last = before.now === now.mono ? before.last : before.now;
        seen.set(self, { last, now: now.mono });
        return { ...now, mono: now.mono - last > seconds(0.5) ? last : now.mono };
      };
      return { ...protocol, step: (state, input, now) => protocol.step(state, input, stale(state, now)) };
    },
  },
];

const isWrite = (input: Input<Node>): boolean => input.kind === 'message' && input.message.kind === 'ledger.write';

const ofClockMessages: readonly Mutant[] = [
  {
    name: 'node/withholds-adjustments',
    says: 'never sends a Berkeley adjustment to one of its followers',
    rule: 'clock.progress',
    sound: { ...clocks('berkeley', 60, -80, 30), span: seconds(14) },
    mutate: doing((effect) => (effect.kind === 'send' && effect.message.kind === 'berkeley.adjust' && effect.to === nodeId(1) ? undefined : effect)),
  },
  {
    name: 'node/withholds-replies',
    says: 'never answers a request for its time',
    rule: 'clock.progress',
    sound: { ...clocks('cristian', 60, -80, 30), span: seconds(14) },
    mutate: doing((effect) => (effect.kind === 'send' && effect.message.kind === 'cristian.reply' ? undefined : effect)),
  },
];

const ofLedger: readonly Mutant[] = [
  {
    name: 'ledger/takes-stale-tokens',
    says: 'forgets the highest fencing token that it has seen',
    rule: 'mutex.fencing',
    sound: holderPaused,
    mutate: remembering((state, input) =>
      state.role === 'ledger' && isWrite(input) ? { ...state, ledger: { ...state.ledger, highest: null } } : state,
    ),
  },
  {
    name: 'ledger/answers-before-it-keeps',
    says: 'answers at once, and writes every tenth value to its disk',
    rule: 'ledger.value',
    sound: everyday({
      timeline: [
        { at: seconds(6), verb: 'kill', node: 'ledger' },
        { at: seconds(6.5), verb: 'restart', node: 'ledger' },
      ],
    }),
    mutate: doing((effect) => (effect.kind === 'persist' && (effect.keep.register?.value ?? 0) % 10 !== 0 ? undefined : effect)),
  },
  {
    name: 'ledger/adds-one-too-many',
    says: 'stores another value than it was given',
    rule: 'ledger.value',
    sound: everyday({}),
    mutate: reading((message) => (message.kind === 'ledger.write' ? { value: message.value + 1 } : {})),
  },
];

const ofWire: readonly Mutant[] = [
  {
    name: 'wire/loses-the-sign',
    says: 'reads a correction backwards as one forwards',
    rule: 'clock.bound',
    sound: clocks('berkeley', 60, -80, 30, -40, 70),
    mutate: reading((message) => (message.kind === 'berkeley.adjust' ? { by: Math.abs(message.by) } : {})),
  },
  {
    name: 'wire/cuts-lists-short',
    says: 'reads a list without its last',
    rule: 'ring.winner',
    sound: noticed({ algorithm: 'ring' }, 8, [], [5]),
    mutate: reading((message) => (message.kind === 'ring.election' && message.list.length > 1 ? { list: message.list.slice(0, -1) } : {})),
  },
  {
    name: 'wire/rounds-logical-times',
    says: 'reads the time of a request in round tens',
    rule: 'mutex.exclusion',
    sound: everyday({}),
    mutate: reading((message) => (message.kind === 'ricart-agrawala.request' ? { time: message.time - (message.time % 10) } : {})),
  },
];

const bent =
  (change: (line: Extract<HistoryEvent, { kind: 'clock.line' }>) => object) =>
  (event: HistoryEvent): HistoryEvent =>
    event.kind === 'clock.line' ? { ...event, ...change(event) } : event;

const ofOracle: readonly Mutant[] = [
  {
    name: 'oracle/overlooks-slews',
    says: 'takes a clock that is being slewed for one that runs as it does by itself',
    rule: 'clock.bound',
    sound: clocks('berkeley', 60, -80, 30, -40, 70),
    retell: bent(({ driftPpm }) => ({ ratePpm: driftPpm })),
  },
  {
    name: 'oracle/takes-ahead-for-behind',
    says: 'subtracts the clock from true time, and not true time from the clock',
    rule: 'clock.bound',
    sound: clocks('berkeley', 60, -80, 30, -40, 70),
    retell: bent(({ errorUs }) => ({ errorUs: -errorUs })),
  },
];

export const surroundingMutants: readonly Mutant[] = [...ofDetector, ...ofLinks, ...ofNode, ...ofClockMessages, ...ofLedger, ...ofWire, ...ofOracle];
