/** The expectations that a scenario file can state. They are built from plain data, which can be sent to a worker. */
import { Cluster } from '../checkers/cluster.ts';
import { formatTimes, pluralise } from '../checkers/plural.ts';
import { fullNameOf } from '../model/message-names.ts';
import { partOf } from '../node/routing.ts';
import { errorAt, pendingAt } from '../oracle.ts';
import { type Duration, formatOffset, later, sum } from '../time.ts';
import { describeFinalLeaders, finalLeaders } from './final-leaders.ts';
import type { Expectation, Run, ScenarioNode } from './scenario.ts';
import { formatExact } from './text.ts';

/** The `expect` field of a file, with its names resolved. */
export interface Expected {
  readonly leader?: ScenarioNode | null | undefined;
  readonly leaders?: number | undefined;
  readonly entries?: number | undefined;
  readonly messages: readonly { readonly group: string; readonly range: readonly [min: number, max: number] }[];
  readonly clocks: readonly { readonly node: ScenarioNode | null; readonly offset: Duration; readonly within: Duration }[];
}

export const expectationsOf = ({ leader, leaders, entries, messages, clocks }: Expected): readonly Expectation[] => [
  ...(leaders === undefined ? [] : [expectLeaderCount(leaders)]),
  ...(leader === undefined ? [] : [expectLeader(leader)]),
  ...(entries === undefined ? [] : [expectMinEntries(entries)]),
  ...messages.map(({ group, range }) => expectMessages(group, range)),
  ...clocks.map(({ node, offset, within }) => expectClock(node, offset, within)),
];

/** `null` expects that no member follows a leader. */
const expectLeader = (leader: ScenarioNode | null): Expectation => ({
  says: leader === null ? 'there is no leader at the end' : `all members follow ${leader.name} at the end`,
  met: (run) => {
    const leaders = [...finalLeaders(run).values()];
    return leaders.length > 0 && leaders.every((id) => id === leader?.id);
  },
  instead: describeFinalLeaders,
  field: { leader: leader === null ? 'nobody' : leader.name },
});

function maxLeaderCount({ history }: Run): number {
  const cluster = new Cluster();
  let max = 0;
  for (const event of history) {
    cluster.observe(event);
    max = Math.max(max, cluster.leaders.length);
  }
  return max;
}

const expectLeaderCount = (leaders: number): Expectation => ({
  says: `the maximum number of simultaneous leaders is ${leaders}`,
  met: (run) => maxLeaderCount(run) === leaders,
  instead: (run) => `it is ${maxLeaderCount(run)}`,
  field: { leaders },
});

const entryCount = ({ history }: Run): number => history.filter(({ kind }) => kind === 'mutex.entered').length;

const expectMinEntries = (entries: number): Expectation => ({
  says: `the critical section is entered at least ${formatTimes(entries)}`,
  met: (run) => entryCount(run) >= entries,
  instead: (run) => `it is entered ${formatTimes(entryCount(run))}`,
  field: { entries },
});

/**
 * The names by which `expect.messages` can count a kind of message: the kind (`bully.ok`), its algorithm (`bully`) and its part of a node
 * (`election`).
 */
export const groupsOf = (kind: string): readonly string[] => [kind, kind.slice(0, kind.indexOf('.')), partOf(kind)];

function expectMessages(group: string, [min, max]: readonly [number, number]): Expectation {
  const kindsIn = ({ history }: Run): readonly string[] =>
    history.flatMap((event) => {
      if (event.kind !== 'message.received') return [];
      const name = fullNameOf(event.message);
      return name === group || groupsOf(event.message.kind).includes(group) ? [name] : [];
    });
  return {
    says: `${min === max ? '' : `${min} to `}${pluralise(max, `${group} message is`, `${group} messages are`)} delivered`,
    met: (run) => {
      const { length } = kindsIn(run);
      return length >= min && length <= max;
    },
    instead: (run) => {
      const kinds = kindsIn(run);
      const parts = [...Map.groupBy(kinds, (kind) => kind)].map(([kind, { length }]) => `${length} ${kind}`);
      return `${pluralise(kinds.length, 'is', 'are')} delivered${parts.length > 1 ? ` (${parts.join(', ')})` : ''}`;
    },
    field: { messages: { [group]: min === max ? min : `${min}:${max}` } },
  };
}

/**
 * How far a clock is ahead of true time at the end, or `undefined` if the node is down. A correction that is still being applied gradually counts as
 * complete.
 */
function finalOffset({ history, from, scenario }: Run, { id }: ScenarioNode): Duration | undefined {
  const last = history.findLast(({ kind, node }) => node === id && (kind === 'clock.line' || kind === 'node.stopped'));
  if (last?.kind !== 'clock.line') return undefined;
  const end = later(from, scenario.span);
  return sum(errorAt(last, end), pendingAt(last, end));
}

/** `null` stands for every node that is running at the end. */
function expectClock(node: ScenarioNode | null, offset: Duration, within: Duration): Expectation {
  const differencesIn = (run: Run): readonly string[] => {
    const clocks = (node === null ? run.scenario.nodes : [node]).map((each) => ({ name: each.name, found: finalOffset(run, each) }));
    if (clocks.every(({ found }) => found === undefined)) return [`${node?.name ?? 'every node'} is down`];
    return clocks.flatMap(({ name, found }) =>
      found === undefined || Math.abs(found - offset) <= within + run.jitter ? [] : [`${name} ends at ${formatOffset(found)}`],
    );
  };
  return {
    says: `${node === null ? 'every clock' : `the clock of ${node.name}`} ends at ${formatOffset(offset)} from true time, within ${formatExact(within)}`,
    met: (run) => differencesIn(run).length === 0,
    instead: (run) => differencesIn(run).join(', '),
    field: { clocks: { [node?.name ?? 'all']: formatExact(offset) }, within: formatExact(within) },
  };
}
