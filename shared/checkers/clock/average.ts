/**
 * Judges the rounds of Berkeley's algorithm: no round may carry the group out of the range of its sound clocks.
 *
 * The sound clocks are those of the majority that truly lie together; a round may misread them by as much as it says. The
 * promise is that of a rule that guards against outliers. The plain mean has no guard, nor has the historical rule, and
 * where they run away, that is the lesson.
 */
import { type Average, liars as trimmed } from '../../clocks/agreement.ts';
import type { EventOf, HistoryEvent } from '../../history.ts';
import type { Assumption } from '../../model/assumptions.ts';
import { type ClockLine, errorAt, pendingAt } from '../../oracle.ts';
import type { NodeId } from '../../protocol.ts';
import { type Duration, format, longest, minus, none, shortest, sum } from '../../time.ts';
import { forever } from '../breaches.ts';
import { type Hosts, withinHosts } from '../hosts.ts';
import type { Observer } from '../observer.ts';
import { clocks } from '../rests.ts';
import type { Rule } from '../rule.ts';
import type { Line, Lines } from './bound.ts';

/** What a clock is that a round can rely on. */
const reliable = ['honest-clocks', 'bounded-drift', 'continuous-clocks'] as const;
export const unguarded: readonly Average[] = ['mean', 'historical'];
/** Rules that speak for the largest set of clocks that lie together. */
const majoritarian: readonly Average[] = ['gamma', 'historical'];

interface Settings {
  readonly configured: Average;
  readonly gamma: Duration;
}

export function average(lines: Lines, hosts: Hosts, observer: Observer, { configured, gamma }: Settings): Rule {
  const { cluster } = observer;
  const findings = observer.findings('berkeley.average', clocks.average);
  /** By coordinator: how wrong the readings of the round under way may be. */
  const misreadings = new Map<NodeId, Duration>();
  /** By coordinator: the offsets that it has read in that round. */
  const read = new Map<NodeId, Map<NodeId, Duration>>();
  /** Clocks that something happened to since the round began: what was read of them is not what they show now. */
  const disturbed = new Set<NodeId>();
  /** The number of the round under way. */
  let round = 0;
  let rounds = 0;
  /** Rounds that took the median although another rule is configured. */
  let fallbacks = 0;
  const disturb = ({ node }: HistoryEvent): unknown => disturbed.add(node);

  function judge(event: EventOf<'berkeley.round-finished'>): void {
    const { node: coordinator, averaged, trueUs: at, average: moved, rule } = event;
    if (rule !== configured) fallbacks += 1;
    const own = lines.get(coordinator);
    const averages = averaged.flatMap((id) => lines.get(id) ?? []);
    if (own === undefined || averages.length < averaged.length || [coordinator, ...averaged].some((id) => disturbed.has(id))) return;
    rounds += 1;
    const target = (line: ClockLine): number => errorAt(line, at) + pendingAt(line, at);
    const offsetOf = (line: Line): Duration => (target(line) - target(own)) as Duration;
    const offsets = averages.map(offsetOf);
    // What may be otherwise, as clocks were compared across hosts, is no room for the round, and proves nothing against it.
    const apart = longest(none, ...averaged.map((id) => hosts.apart(coordinator, id)));
    const misread = minus(misreadings.get(coordinator) ?? none, apart);
    const width = sum(gamma, misread, misread);
    const together = majorities(offsets, width);
    // What was heard of a clock is remembered for some rounds, also where it was told falsely then.
    const isKept = (id: NodeId, assumptions: readonly Assumption[]): boolean =>
      observer.breaches.before(assumptions, { since: at, at, of: [id] }) === undefined;
    const unsound = averaged.filter((id) => !isKept(id, reliable));
    const isJumping = observer.breaches.before(['continuous-clocks'], { since: at, at, of: [coordinator] })?.until === forever;
    const broke = (why: string, isPulled = false): boolean =>
      findings.broke(event, `a round of ${cluster.name(coordinator)} moved the group by ${format(moved)}, ${why}`, {
        // No rule survives more liars, and clocks that stand still, race or jump, than a minority of those that were heard, which may be few.
        // And a coordinator whose own clock stands still, races or keeps jumping misreads everybody by more than it can know.
        ...(isPulled || unsound.length > survived(rule, averaged.length)
          ? { rests: [...clocks.average, ...reliable], about: unsound }
          : { rests: [...clocks.average, 'bounded-drift', ...(isJumping ? (['continuous-clocks'] as const) : [])], about: [coordinator] }),
        ...(apart === none ? {} : { unsure: withinHosts(averaged, at, apart) }),
      });
    if (together.length === 0 && majoritarian.includes(rule)) {
      broke('although no majority of its clocks lies together');
      return;
    }
    // Where no majority lies together and is told as it is, no clock is sound rather than another, and all of them bound the average.
    const honest = averages.filter(({ node }) => isKept(node, ['honest-clocks']));
    const isSound = majorities(honest.map(offsetOf), width, offsets.length).length > 0;
    const sound = isSound && offsets.length - together.length <= survived(rule, offsets.length) ? together : offsets;
    const [low, high] = [shortest(...sound), longest(...sound)];
    if (moved >= low - misread && moved <= high + misread) return;
    // A clock that is told wrongly by less than gamma is taken for sound, and pulls the mean by its share of that.
    const beyond = unsound.map((id) => (read.get(coordinator)?.get(id) ?? low) - (moved > high ? high : low)).filter((by) => Math.abs(by) <= width);
    const pull = (side: -1 | 1): number => beyond.reduce((all, by) => all + Math.max(0, side * by), 0) / averaged.length;
    const isPulled = majoritarian.includes(rule) && moved >= low - misread - pull(-1) && moved <= high + misread + pull(1);
    broke(`its sound clocks lie in [${format(low)}, ${format(high)}], misread by at most ${format(misread)}`, isPulled);
  }

  function fallbackNote(): string {
    const reason = configured === 'gamma' ? 'no majority of the clocks was within gamma' : 'too few clocks had a vote';
    return fallbacks === 0 ? '' : `; ${fallbacks} used the median, because ${reason}`;
  }

  return {
    on: {
      'node.started': disturb,
      'node.stopped': disturb,
      'clock.fault': disturb,
      // The next round begins while the adjustments of the last one are on their way, and reads nobody before they have arrived.
      'berkeley.adjusted': (event) => event.round !== round - 1 && disturb(event),
      'berkeley.round-started': (event) => {
        misreadings.set(event.node, none);
        read.set(event.node, new Map());
        disturbed.clear();
        round = event.round;
      },
      'berkeley.sampled': ({ node, of, offset, error }) => {
        misreadings.set(node, longest(misreadings.get(node) ?? none, error));
        read.get(node)?.set(of, offset);
      },
      'berkeley.round-finished': judge,
    },
    verdicts: (at) =>
      rounds === 0 ? [] : [findings.verdict(at, `${rounds} rounds${findings.unless(' kept to their sound clocks')}${fallbackNote()}`)],
  };
}

/** Every clock of every majority of `all` that lies within `width`: of several, a round may take any. */
function majorities(offsets: readonly Duration[], width: Duration, all = offsets.length): readonly Duration[] {
  const within = (low: Duration, o: Duration): boolean => o >= low && o - low <= width;
  const lows = offsets.filter((low) => offsets.filter((o) => within(low, o)).length * 2 > all);
  return offsets.filter((o) => lows.some((low) => within(low, o)));
}

/** How many wild clocks among `n` the rule promises to survive: the trimmed mean as many as it trims, the others any minority. */
const survived = (rule: Average, n: number): number => (rule === 'trimmed' ? trimmed : Math.floor((n - 1) / 2));
