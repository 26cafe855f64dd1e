/**
 * Mutants outside the algorithms. They are in the failure detector, the sessions, the node that combines the protocols,
 * the ledger, the decoding of messages, and the oracle.
 *
 * These parts have no option that enables a bug, so a wrapper changes a node's inputs, state and effects.
 */
import { peerRecordOf } from '../../shared/algorithms/failure-detector/heartbeat.ts';
import { type Input, nodeId, type Reading } from '../../shared/core/protocol.ts';
import { type MonoTime, milliseconds, seconds } from '../../shared/core/time.ts';
import { constantDelay } from '../../shared/runtime/faults/delay.ts';
import type { HistoryEvent } from '../../shared/runtime/history.ts';
import type { Node } from '../../shared/runtime/node/node.ts';
import { holderPaused } from '../../shared/scenarios/catalog/mutex/lease.ts';
import type { Scenario } from '../../shared/scenarios/scenario.ts';
import { autoElectionScenario, clockScenario, singleElectionScenario, typicalScenario } from './clusters.ts';
import type { Mutant } from './mutant.ts';
import {
  isHeartbeatInput,
  isTimer,
  mutateEffects,
  mutateInputs,
  mutateMessages,
  mutateState,
  type State,
  updateMemberState,
} from './mutations.ts';

const leaderKilled: Scenario = { ...autoElectionScenario(5), timeline: [{ at: seconds(4), verb: 'kill', node: 'p5' }] };

const detectorMutants: readonly Mutant[] = [
  {
    name: 'detector/suspects-nobody',
    says: 'never checks for missed heartbeats',
    rule: 'election.agreement',
    baseline: leaderKilled,
    mutate: mutateInputs((input) => (isTimer(input, 'heartbeat.check') ? undefined : input)),
  },
  {
    name: 'detector/never-forgives',
    says: 'ignores all heartbeats from a node that it has suspected once',
    rule: 'detector.suspicions',
    baseline: {
      ...autoElectionScenario(5),
      timeline: [
        { at: seconds(4), verb: 'pause', node: 'p2' },
        { at: seconds(7), verb: 'resume', node: 'p2' },
      ],
      span: seconds(25),
    },
    mutate: mutateInputs((input, state) =>
      isHeartbeatInput(input) && state.role === 'member' && peerRecordOf(state.detector, input.from)?.suspected === true
        ? undefined
        : input,
    ),
  },
  {
    name: 'detector/ignores-the-leader',
    says: 'ignores the heartbeats of the leader',
    rule: 'detector.suspicions',
    baseline: autoElectionScenario(5),
    mutate: mutateInputs((input, state) =>
      isHeartbeatInput(input) && state.role === 'member' && input.from === state.detector.leader ? undefined : input,
    ),
  },
  {
    name: 'detector/mixes-up-who-speaks',
    says: 'attributes every heartbeat to the highest member',
    rule: 'detector.suspicions',
    baseline: leaderKilled,
    mutate: mutateInputs((input) => (isHeartbeatInput(input) ? { ...input, from: nodeId(5) } : input)),
  },
];

const lossy = typicalScenario({ loss: 0.05, span: seconds(25) });
const linkOf = (message: Node['message']) =>
  'link' in message && message.link !== undefined ? message.link : undefined;

const linkMutants: readonly Mutant[] = [
  {
    name: 'links/never-send-again',
    says: 'never resend an unacknowledged message',
    rule: 'mutex.progress',
    baseline: lossy,
    mutate: mutateInputs((input) => (isTimer(input, 'session.resend') ? undefined : input)),
  },
  {
    name: 'links/acknowledge-too-much',
    says: 'acknowledge one more message than has arrived',
    rule: 'mutex.progress',
    baseline: lossy,
    mutate: mutateMessages((message) => {
      const link = linkOf(message);
      return link === undefined ? {} : { link: { ...link, heard: link.heard + 1 } };
    }),
  },
  {
    name: 'links/number-from-one-for-ever',
    says: 'give every message the sequence number 1, so all but the first are treated as duplicates',
    rule: 'mutex.progress',
    baseline: lossy,
    mutate: mutateMessages((message) => {
      const link = linkOf(message);
      return link === undefined ? {} : { link: { ...link, seq: Math.min(link.seq, 1) } };
    }),
  },
];

/**
 * Node 3's announcement that it is the leader takes three seconds to reach node 1. Meanwhile node 3 crashes and node 2
 * wins an election.
 */
const lateAnnouncement: Scenario = {
  ...singleElectionScenario({}, 3, [], [3]),
  links: [{ verb: 'delay', links: { from: ['p3'], to: ['p1'] }, delay: constantDelay(seconds(3)) }],
  timeline: [
    { at: milliseconds(100), verb: 'elect', node: 'p3' },
    { at: milliseconds(200), verb: 'kill', node: 'p3' },
    { at: milliseconds(300), verb: 'elect', node: 'p2' },
  ],
  span: seconds(5),
};

const nodeMutants: readonly Mutant[] = [
  {
    name: 'node/never-learns-of-a-switch',
    says: 'a member that was cut off during a switch ignores that switch afterwards',
    rule: 'switch.agreement',
    baseline: {
      ...autoElectionScenario(3),
      timeline: [
        { at: seconds(2), verb: 'partition', sides: [['p1'], ['p2', 'p3']], lasts: seconds(3) },
        { at: seconds(3), verb: 'switch', node: 'p3', choice: { clock: 'cristian' } },
      ],
      span: seconds(45),
    },
    mutate: mutateInputs((input, state) =>
      input.kind === 'message' &&
      input.message.kind === 'node.switch' &&
      state.role === 'member' &&
      state.election.leadership.member.self === 1
        ? undefined
        : input,
    ),
  },
  {
    name: 'node/follows-the-past',
    says: 'follows a leader whose term is older than one that it has already seen',
    rule: 'election.term-order',
    baseline: lateAnnouncement,
    mutate: mutateState((state, input) =>
      input.kind === 'message' && input.message.kind === 'bully.coordinator'
        ? updateMemberState(state, ({ election }) => ({
            election: { ...election, leadership: { ...election.leadership, seen: undefined } },
          }))
        : state,
    ),
  },
  {
    name: 'node/acts-before-it-looks',
    says: 'reads the time only after it has acted, so it misses the time that passed while it was paused',
    rule: 'election.one-lease',
    baseline: {
      ...autoElectionScenario(5),
      election: { mode: 'safe' },
      timeline: [
        { at: seconds(7.9), verb: 'pause', node: 'p5' },
        { at: seconds(13), verb: 'resume', node: 'p5' },
      ],
      span: seconds(20),
    },
    mutate(protocol) {
      const seen = new Map<number, { readonly last: MonoTime; readonly now: MonoTime }>();
      const staleReading = (state: State, now: Reading): Reading => {
        const self = state.role === 'member' ? state.election.leadership.member.self : 0;
        const before = seen.get(self) ?? { last: now.mono, now: now.mono };
        const last = before.now === now.mono ? before.last : before.now;
        seen.set(self, { last, now: now.mono });
        return { ...now, mono: now.mono - last > seconds(0.5) ? last : now.mono };
      };
      return { ...protocol, step: (state, input, now) => protocol.step(state, input, staleReading(state, now)) };
    },
  },
];

const isWrite = (input: Input<Node>): boolean => input.kind === 'message' && input.message.kind === 'ledger.write';

const clockMessageMutants: readonly Mutant[] = [
  {
    name: 'node/withholds-adjustments',
    says: 'never sends a Berkeley adjustment to one of its followers',
    rule: 'clock.progress',
    baseline: { ...clockScenario('berkeley', 60, -80, 30), span: seconds(14) },
    mutate: mutateEffects((effect) =>
      effect.kind === 'send' && effect.message.kind === 'berkeley.adjust' && effect.to === nodeId(1)
        ? undefined
        : effect,
    ),
  },
  {
    name: 'node/withholds-replies',
    says: 'never answers a request for its time',
    rule: 'clock.progress',
    baseline: { ...clockScenario('cristian', 60, -80, 30), span: seconds(14) },
    mutate: mutateEffects((effect) =>
      effect.kind === 'send' && effect.message.kind === 'cristian.reply' ? undefined : effect,
    ),
  },
];

const ledgerMutants: readonly Mutant[] = [
  {
    name: 'ledger/takes-stale-tokens',
    says: 'forgets the highest fencing token that it has seen',
    rule: 'mutex.fencing',
    baseline: holderPaused,
    mutate: mutateState((state, input) =>
      state.role === 'ledger' && isWrite(input) ? { ...state, ledger: { ...state.ledger, highest: null } } : state,
    ),
  },
  {
    name: 'ledger/answers-before-it-keeps',
    says: 'answers at once, and persists only every tenth value',
    rule: 'ledger.value',
    baseline: typicalScenario({
      timeline: [
        { at: seconds(6), verb: 'kill', node: 'ledger' },
        { at: seconds(6.5), verb: 'restart', node: 'ledger' },
      ],
    }),
    mutate: mutateEffects((effect) =>
      effect.kind === 'persist' && (effect.keep.register?.value ?? 0) % 10 !== 0 ? undefined : effect,
    ),
  },
  {
    name: 'ledger/adds-one-too-many',
    says: 'stores a different value from the one that it received',
    rule: 'ledger.value',
    baseline: typicalScenario({}),
    mutate: mutateMessages((message) => (message.kind === 'ledger.write' ? { value: message.value + 1 } : {})),
  },
];

const wireMutants: readonly Mutant[] = [
  {
    name: 'wire/loses-the-sign',
    says: 'decodes a negative clock correction as a positive one',
    rule: 'clock.bound',
    baseline: clockScenario('berkeley', 60, -80, 30, -40, 70),
    mutate: mutateMessages((message) => (message.kind === 'berkeley.adjust' ? { by: Math.abs(message.by) } : {})),
  },
  {
    name: 'wire/cuts-lists-short',
    says: 'decodes a list without its last element',
    rule: 'ring.winner',
    baseline: singleElectionScenario({ algorithm: 'ring' }, 8, [], [5]),
    mutate: mutateMessages((message) =>
      message.kind === 'ring.election' && message.list.length > 1 ? { list: message.list.slice(0, -1) } : {},
    ),
  },
  {
    name: 'wire/rounds-logical-times',
    says: "rounds a request's logical time down to a multiple of ten",
    rule: 'mutex.exclusion',
    baseline: typicalScenario({}),
    mutate: mutateMessages((message) =>
      message.kind === 'ricart-agrawala.request' ? { time: message.time - (message.time % 10) } : {},
    ),
  },
];

const mutateSegments =
  (change: (segment: Extract<HistoryEvent, { kind: 'clock.line' }>) => object) =>
  (event: HistoryEvent): HistoryEvent =>
    event.kind === 'clock.line' ? { ...event, ...change(event) } : event;

const oracleMutants: readonly Mutant[] = [
  {
    name: 'oracle/overlooks-slews',
    says: 'ignores slewing, and uses only the drift as the rate of a clock',
    rule: 'clock.bound',
    baseline: clockScenario('berkeley', 60, -80, 30, -40, 70),
    mutateEvent: mutateSegments(({ driftPpm }) => ({ ratePpm: driftPpm })),
  },
  {
    name: 'oracle/takes-ahead-for-behind',
    says: "reverses the sign of a clock's error",
    rule: 'clock.bound',
    baseline: clockScenario('berkeley', 60, -80, 30, -40, 70),
    mutateEvent: mutateSegments(({ errorUs }) => ({ errorUs: -errorUs })),
  },
];

export const infrastructureMutants: readonly Mutant[] = [
  ...detectorMutants,
  ...linkMutants,
  ...nodeMutants,
  ...clockMessageMutants,
  ...ledgerMutants,
  ...wireMutants,
  ...oracleMutants,
];
