/**
 * What elections cost, as their history tells it: who had crashed, who called, and what became of each message. From that
 * the closed forms say what it should have cost.
 *
 * An election begins with the first call and is over when nothing of it has been seen for longer than any of its own
 * time-outs. The forms know of no faults and of one election at a time: where that was not so, it is said why.
 */

import { objectingTo } from '../../detector/events.ts';
import { longestTimeout, timeout } from '../../detector/heartbeat.ts';
import type { Algorithm, ElectionConfig, Mode } from '../../elections/config.ts';
import { aboutElection, electionKinds, isDrawingIn, isElectionKind } from '../../elections/index.ts';
import type { EventOf, MessageCount } from '../../history.ts';
import type { Assumption } from '../../model/assumptions.ts';
import { compareTerms, type NodeId, type Term } from '../../protocol.ts';
import { type Duration, elapsed, later, type TrueTime } from '../../time.ts';
import type { Observer } from '../observer.ts';
import type { Fold } from '../rule.ts';
import type { Verdict } from '../verdict.ts';
import { judgeCounts, type Theory, theory } from './counts.ts';

export interface Held {
  readonly algorithm: Algorithm;
  readonly mode: Mode;
  readonly members: readonly NodeId[];
  readonly crashed: readonly NodeId[];
  /** Who called of its own accord, or was told to; others were drawn in. */
  readonly initiators: readonly NodeId[];
  /** The newest leadership that any of those who took part had accepted when it was over; `null` where the process that was named does not lead. */
  readonly term: Term | null;
  readonly began: TrueTime;
  /** Until the last process followed somebody anew; until the last message where nobody did. */
  readonly lasted: Duration;
  readonly messages: Readonly<Record<string, MessageCount>>;
  readonly expected: Theory;
  readonly verdict: Verdict;
}

export interface Setting {
  readonly equalDelays: boolean;
  /** Who is configured; where that is not said, every member that ever started. */
  readonly members?: readonly NodeId[];
  /** The silence after which an election is over. */
  readonly quiet?: Duration;
}

/** The forms are for processes that were there from the beginning, and for links that keep what time-outs promise. */
const rests: readonly Assumption[] = ['complete-history', 'no-long-pause', 'no-loss', 'bounded-delay', 'stable-membership'];

/** An election that is being held. */
interface Course {
  /** How it is held. */
  readonly config: ElectionConfig;
  readonly began: TrueTime;
  /** Who was down then. */
  readonly down: readonly NodeId[];
  /** A process that lived then, and that another took for crashed: a ring leaves it out. */
  readonly skipped: NodeId | undefined;
  last: TrueTime;
  followed: TrueTime | undefined;
  /** Somebody followed a leadership that had not been there before. */
  isAnew: boolean;
  /** Somebody higher objected to the outcome, as soon as it was there. */
  isObjected: boolean;
  /** Who called, in which election, and whether it was drawn in by others. */
  readonly calls: { readonly node: NodeId; readonly number: number; readonly isDrawn: boolean }[];
  /** Who took part, whether or not its start was told. */
  readonly present: Set<NodeId>;
  readonly messages: Map<string, MessageCount>;
  /** How many more were sent to processes that lived than have arrived; below nought where links doubled some. */
  outstanding: number;
}

/** Where elections are held in another way from some moment on, `configOf` says so. */
export function elections({ cluster, breaches, limits }: Observer, { equalDelays, quiet }: Setting, configOf: () => ElectionConfig) {
  /** When each was last asked to take part in an election: a process that calls in that very step was drawn in. */
  const asked = new Map<NodeId, TrueTime>();
  let newest: Term | null = null;
  let course: Course | undefined;
  let over: Held | undefined;

  /** The last election that is over, as of `at`. */
  function last(at: TrueTime): Held | undefined {
    if (course !== undefined && elapsed(course.last, at) >= (quiet ?? silence(course.config)) && !awaitsDetector(course, at)) {
      over = close(course);
      course = undefined;
    }
    // One that is held while that changes is neither one nor the other.
    if (course?.config !== configOf()) course = undefined;
    return over;
  }

  /** Nobody leads yet, and the process that is to win may still wait for its detector to suspect those above it. */
  function awaitsDetector({ config, down, followed, last: since }: Course, at: TrueTime): boolean {
    const isOpen = config.begins === 'by-itself' && down.length > 0 && followed === undefined && cluster.leaders.length === 0;
    return isOpen && elapsed(since, at) < longestTimeout(config.detector);
  }

  /** Longer than anybody waits within an election without sending anything. */
  function silence({ algorithm, mode, answerWithin, coordinatorWithin, lease, detector }: ElectionConfig): Duration {
    const laps = Math.max(0, aboutElection(algorithm, mode).laps - 1);
    const grants = mode === 'safe' ? Math.max(lease, 2 * timeout(detector)) : 0;
    return (answerWithin + coordinatorWithin + laps * cluster.members.size * answerWithin + grants) as Duration;
  }

  function call({ node, trueUs: at, number, why }: EventOf<'election.started'>): void {
    course ??= {
      config: configOf(),
      began: at,
      down: cluster.down,
      skipped: cluster.misjudged,
      last: at,
      followed: undefined,
      isAnew: false,
      isObjected: false,
      calls: [],
      present: new Set(),
      messages: new Map(),
      outstanding: 0,
    };
    course.last = at;
    course.present.add(node);
    course.calls.push({ node, number, isDrawn: asked.get(node) === at });
    course.isObjected ||= course.followed !== undefined && newest !== null && why === objectingTo(newest.node);
  }

  function follow({ node, term, trueUs: at }: EventOf<'election.elected'>): void {
    if (!cluster.members.has(node)) return;
    const isNew = term.number !== newest?.number || term.node !== newest.node;
    if (newest === null || compareTerms(term, newest) > 0) newest = term;
    if (course !== undefined) Object.assign(course, { isAnew: course.isAnew || isNew, followed: at, last: at });
  }

  const count =
    (fate: keyof MessageCount) =>
    (event: EventOf<'message.sent' | 'message.received' | 'message.dropped' | 'message.unanswered'>): void => {
      const { node, trueUs } = event;
      const { kind } = event.message;
      if (course === undefined || !isElectionKind(kind)) return;
      if (!course.down.includes('to' in event ? event.to : node)) course.outstanding += fate === 'attempted' ? 1 : -1;
      course.last = trueUs;
      if (fate === 'attempted') course.present.add(node);
      if (fate === 'delivered' && isDrawingIn(kind)) asked.set(node, trueUs);
      const before = course.messages.get(kind) ?? nothing;
      course.messages.set(kind, { ...before, [fate]: before[fate] + 1 });
    };

  /** Why the forms do not apply, if they do not, and which assumption was broken, if it was that. */
  function exempt(held: Course): readonly [why?: string, broken?: Assumption] {
    const { config, began, down, skipped, isObjected, calls, present, messages, outstanding } = held;
    const { algorithm, mode } = config;
    const about = aboutElection(algorithm, mode);
    const purposes = [...messages.keys()].map((kind) => about.purposes[kind]);
    if (purposes.includes(undefined)) return ['not everybody elected in the same way'];
    // What was over when it began has done it no harm.
    const when = { since: later(began, limits.aftermath), at: held.last };
    // A ring leaves out whom it suspects, and a voter does not renew its lease.
    const broken = breaches.before(about.forwards || mode === 'safe' ? ['accurate-detector', ...rests] : rests, when);
    if (broken !== undefined) return [broken.says, broken.assumption];
    const unknown = down.find((id) => present.has(id)) ?? (about.forwards && skipped);
    if (unknown !== undefined) return [`${cluster.name(unknown)} was not known to live`];
    // A delay is known only when the message arrives, and a pause when it is over: that may be after the election.
    if (outstanding !== 0) return [outstanding > 0 ? 'messages are still on their way' : 'messages arrived twice'];
    // Where nothing was disturbed, an outcome that another election follows was wrong.
    if (isObjected) return [];
    if (calls.some(({ number }) => number !== calls[0]?.number)) return ['elections overlapped'];
    const initiators = calls.flatMap(({ node, isDrawn }) => (isDrawn ? [] : [node]));
    if (initiators.length > new Set(initiators).size) return ['somebody called more than once'];
    return mode === 'safe' && purposes.includes('refusal') ? ['votes were refused'] : [];
  }

  function close(held: Course): Held {
    const { config, began, followed = held.last, calls, present } = held;
    const { algorithm, mode } = config;
    const { ids: members, live, leaders } = cluster;
    const crashed = members.filter((id) => held.down.includes(id) && !present.has(id));
    const calling = calls.some(({ isDrawn }) => !isDrawn) ? calls.filter(({ isDrawn }) => !isDrawn) : calls;
    const initiators = members.filter((id) => calling.some(({ node }) => node === id));
    const messages = Object.fromEntries(electionKinds(algorithm, mode).map((kind) => [kind, held.messages.get(kind) ?? nothing]));
    const followedBy = [...present].flatMap((id) => cluster.follows.get(id) ?? []);
    const terms = followedBy.flatMap(({ leader, term }) => (leaders.includes(leader) ? [term] : []));
    const expected = theory({
      algorithm,
      mode,
      ids: members,
      ring: config.ring,
      down: crashed,
      initiators,
      suspected: crashed.filter((id) => live.some((by) => cluster.opinionsOf(by).get(id) === 'suspected')),
      equalDelays,
      together: initiators.length === 1,
      confirmed: !held.isAnew,
    });
    const verdict = judgeCounts(expected, messages, 1, ...exempt(held));
    const term = terms.toSorted(compareTerms).at(-1) ?? null;
    return { algorithm, mode, members, crashed, initiators, term, began, lasted: elapsed(began, followed), messages, expected, verdict };
  }

  const on: Fold = {
    each: ({ trueUs }) => last(trueUs),
    'election.started': call,
    'election.elected': follow,
    'message.sent': count('attempted'),
    'message.received': count('delivered'),
    'message.dropped': count('dropped'),
    'message.unanswered': count('unanswered'),
  };
  return { on, last };
}

const nothing: MessageCount = { attempted: 0, delivered: 0, dropped: 0, unanswered: 0 };
