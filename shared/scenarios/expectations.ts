/**
 * The expectations that a scenario file can state. They are built from plain data, which can be sent to a worker. Each
 * is a fold, because a file can describe a run whose history does not fit into memory.
 */

import { Copies } from '../checkers/copies.ts';
import { fullNameOf } from '../core/message-names.ts';
import type { NodeId } from '../core/protocol.ts';
import { amount, clause, joinClauses, type Text } from '../core/text/clause.ts';
import { formatTimes, pluralise } from '../core/text/plural.ts';
import { type Duration, later, sum } from '../core/time.ts';
import { type ClusterState, initialClusterState, leadersOf, nextClusterState } from '../runtime/cluster-state.ts';
import { partOf } from '../runtime/node/routing.ts';
import { type ClockSegment, errorAt, pendingAt } from '../runtime/oracle.ts';
import { describeLeaders, leadersIn } from './final-leaders.ts';
import type { Expectation, ExpectationFold, Run, RunContext, ScenarioNode } from './scenario.ts';
import { formatExact } from './text.ts';

/** The `expect` field of a file, with its names resolved. */
export interface Expected {
  readonly leader?: ScenarioNode | null | undefined;
  readonly leaders?: number | undefined;
  readonly entries?: number | undefined;
  readonly messages: readonly { readonly group: string; readonly range: readonly [min: number, max: number] }[];
  /** Set if `messages` may also count the copies of a duplicated message. */
  readonly mayCountCopies?: true;
  readonly clocks: readonly {
    readonly node: ScenarioNode | null;
    readonly offset: Duration;
    readonly within: Duration;
  }[];
}

export const expectationsOf = ({
  leader,
  leaders,
  entries,
  messages,
  mayCountCopies,
  clocks,
}: Expected): readonly Expectation[] => [
  ...(leaders === undefined ? [] : [expectLeaderCount(leaders)]),
  ...(leader === undefined ? [] : [expectLeader(leader)]),
  ...(entries === undefined ? [] : [expectMinEntries(entries)]),
  ...messages.map(({ group, range }) => expectMessages(group, range, mayCountCopies)),
  ...clocks.map(({ node, offset, within }) => expectClock(node, offset, within)),
];

type Fold = Required<ExpectationFold>;

/** Derives `met` and `instead` from the fold. */
function defineExpectation(says: Text, field: NonNullable<Expectation['field']>, fold: () => Fold): Expectation {
  const foldHistory = ({ history }: Run): Fold => {
    const started = fold();
    for (const event of history) started.observe(event);
    return started;
  };
  return {
    says,
    field,
    fold,
    met: (run) => foldHistory(run).met(run),
    instead: (run) => foldHistory(run).instead(run),
  };
}

/** `null` expects that no member follows a leader. */
function expectLeader(leader: ScenarioNode | null): Expectation {
  const says = leader === null ? 'there is no leader at the end' : `all members follow ${leader.name} at the end`;
  return defineExpectation(says, { leader: leader === null ? 'nobody' : leader.name }, () => {
    let state = initialClusterState;
    return {
      observe: (event) => {
        state = nextClusterState(state, event);
      },
      met: ({ scenario }) => {
        const leaders = [...leadersIn(state, scenario).values()];
        return leaders.length > 0 && leaders.every((id) => id === leader?.id);
      },
      instead: ({ scenario }) => describeLeaders(state, scenario),
    };
  });
}

const expectLeaderCount = (leaders: number): Expectation =>
  defineExpectation(`the maximum number of simultaneous leaders is ${leaders}`, { leaders }, () => {
    let state = initialClusterState;
    let max = 0;
    return {
      observe: (event) => {
        state = nextClusterState(state, event);
        if (event.kind === 'election.elected') max = Math.max(max, leadersOf(state).length);
      },
      met: () => max === leaders,
      instead: () => `it is ${max}`,
    };
  });

const expectMinEntries = (entries: number): Expectation =>
  defineExpectation(`the critical section is entered at least ${formatTimes(entries)}`, { entries }, () => {
    let count = 0;
    return {
      observe: ({ kind }) => {
        if (kind === 'mutex.entered') count += 1;
      },
      met: () => count >= entries,
      instead: () => `it is entered ${formatTimes(count)}`,
    };
  });

/**
 * The names by which `expect.messages` can count a kind of message: the kind (`bully.ok`), its algorithm (`bully`) and
 * its part of a node (`election`).
 */
export const groupsOf = (kind: string): readonly string[] => [kind, kind.slice(0, kind.indexOf('.')), partOf(kind)];

function expectMessages(group: string, [min, max]: readonly [number, number], mayCountCopies = false): Expectation {
  const says = `${min === max ? '' : `${min} to `}${pluralise(max, `${group} message is`, `${group} messages are`)} delivered`;
  return defineExpectation(says, { messages: { [group]: min === max ? min : `${min}:${max}` } }, () => {
    const countByName = new Map<string, number>();
    const copies = new Copies();
    let total = 0;
    let withCopies = 0;
    const isInRange = (count: number): boolean => count >= min && count <= max;
    return {
      observe: (event) => {
        const isCopy = copies.observe(event);
        if (event.kind !== 'message.received') return;
        const name = fullNameOf(event.message);
        if (name !== group && !groupsOf(event.message.kind).includes(group)) return;
        withCopies += 1;
        if (isCopy) return;
        countByName.set(name, (countByName.get(name) ?? 0) + 1);
        total += 1;
      },
      met: () => isInRange(total) || (mayCountCopies && isInRange(withCopies)),
      instead: () => {
        const parts = [...countByName].map(([name, count]) => `${count} ${name}`);
        return `${pluralise(total, 'is', 'are')} delivered${parts.length > 1 ? ` (${parts.join(', ')})` : ''}`;
      },
    };
  });
}

/** How far a clock is ahead of true time at the end, and will be after its slew. */
function finalOffset({ from, scenario }: RunContext, last: ClockSegment): FinalOffset {
  const end = later(from, scenario.span);
  return { shown: errorAt(last, end), target: sum(errorAt(last, end), pendingAt(last, end)) };
}

type FinalOffset = Readonly<Record<'shown' | 'target', Duration>>;

/** `null` stands for every node that is running at the end. */
function expectClock(node: ScenarioNode | null, offset: Duration, within: Duration): Expectation {
  const differencesIn = (
    run: RunContext,
    { up }: ClusterState,
    segments: ReadonlyMap<NodeId, ClockSegment>,
  ): readonly Text[] => {
    const clocks = (node === null ? run.scenario.nodes : [node]).map(({ id, name }) => {
      const last = up.has(id) ? segments.get(id) : undefined;
      return { name, found: last && finalOffset(run, last) };
    });
    if (clocks.every(({ found }) => found === undefined)) return [`${node?.name ?? 'every node'} is down`];
    return clocks.flatMap(({ name, found }) => {
      if (found === undefined || Math.abs(found.target - offset) <= within + run.jitter) return [];
      const isMoving = Math.abs(found.target - found.shown) > within;
      return [clause`${name} ${isMoving ? 'is moving to' : 'ends at'} ${amount(found.target, 'offset')}`];
    });
  };
  const says = clause`${node === null ? 'every clock' : `the clock of ${node.name}`} ends at ${amount(offset, 'offset')} from true time, within ${formatExact(within)}`;
  const field = { clocks: { [node?.name ?? 'all']: formatExact(offset) }, within: formatExact(within) };
  return defineExpectation(says, field, () => {
    const segments = new Map<NodeId, ClockSegment>();
    let state = initialClusterState;
    return {
      observe: (event) => {
        state = nextClusterState(state, event);
        if (event.kind === 'clock.line') segments.set(event.node, event);
      },
      met: (run) => differencesIn(run, state, segments).length === 0,
      instead: (run) => joinClauses(differencesIn(run, state, segments), ', '),
    };
  });
}
