/** A scenario as a file says it (`scenario-file.ts` reads it), and its deeds as lines and as commands to a running cluster. */
import { deedArguments } from '../faults/deed-text.ts';
import { isLinkDeed } from '../faults/deeds.ts';
import { formatDelay } from '../faults/delay.ts';
import { nodeDeedText } from '../faults/node-deed-text.ts';
import { switchArguments } from '../node/switching.ts';
import type { Duration } from '../time.ts';
import { electionOf, mutexOf } from '../tuning.ts';
import { type Action, type Deed, isUse, type Scenario } from './scenario.ts';

export interface Command {
  readonly verb: string;
  readonly args: readonly string[];
}

/** A verb and its arguments, the node first where there is one. */
export function commandOf(deed: Action): Command {
  if (isLinkDeed(deed)) return { verb: deed.verb, args: deedArguments(deed) };
  if (isUse(deed))
    return {
      verb: deed.verb,
      args: [...(deed.node === undefined ? [] : [deed.node]), ...(deed.verb === 'switch' ? switchArguments(deed.choice) : [])],
    };
  const [verb, ...args] = nodeDeedText(deed);
  return { verb, args: [deed.node, ...args] };
}

/** `2.5s`, and in smaller units where that is exact. */
const time = (us: Duration): string => (us % 100_000 === 0 ? `${us / 1e6}s` : us % 1_000 === 0 ? `${us / 1e3}ms` : `${us}us`);
/** `constant:3000000us` as `constant:3s`. */
export const shorter = (arg: string): string => arg.replaceAll(/(\d+)us\b/g, (_, us: string) => time(Number(us) as Duration));
export const lineOf = (deed: Deed | (NonNullable<Scenario['links']>[number] & { readonly at?: undefined })): string => {
  const { verb, args } = commandOf(deed as Deed);
  return [...(deed.at === undefined ? [] : [time(deed.at)]), verb, ...args.map(shorter)].join(' ');
};

const plainNumbers: readonly string[] = ['missed', 'samples', 'attempts', 'probes', 'rho'];
/** What is tuned, with its times as people write them. */
const inWords = (tuned: object): object =>
  Object.fromEntries(
    Object.entries(tuned).map(([key, value]) => {
      if (Array.isArray(value)) return [key, value];
      if (typeof value === 'object') return [key, inWords(value)];
      return [key, typeof value === 'number' && !plainNumbers.includes(key) ? time(value as Duration) : value];
    }),
  );

/** What `scenarioOf` reads; what a scenario has that a file cannot say, such as expectations that are functions, is left out. */
export function fileOf(scenario: Scenario): object {
  const { name, title, seed, nodes, clock, tuning, delay, loss, links = [], span, timeline, lessons = {}, fencing } = scenario;
  return {
    lockstep: 1,
    name,
    title,
    seed,
    nodes: Object.fromEntries(
      nodes.map(({ name: each, id, role, offset, drift }) => [each, { id, role, offset: time(offset), drift: `${drift}ppm` }]),
    ),
    clock,
    ...(tuning === undefined ? {} : { tuning: inWords(tuning) }),
    ...electionIn(scenario),
    ...lockIn(scenario),
    ...(fencing === undefined ? {} : { fencing }),
    delay: shorter(formatDelay(delay)),
    loss,
    ...(links.length === 0 ? {} : { links: links.map((deed) => lineOf(deed)) }),
    span: time(span),
    timeline: timeline.map(lineOf),
    ...(Object.keys(lessons).length === 0 ? {} : { expect: { verdicts: lessons } }),
  };
}

function electionIn(scenario: Scenario): object {
  if (scenario.election === undefined) return {};
  const { algorithm, mode, begins } = electionOf(scenario);
  return { election: { ...inWords(scenario.election), algorithm, mode, begins } };
}

function lockIn({ mutex }: Scenario): object {
  if (mutex === undefined) return {};
  const { algorithm, workload, lease, idlePause, onCrash, quorums, yields, tree, links } = mutexOf(mutex);
  const { think, shortest, longest } = workload;
  const hold = `${time(shortest)}:${time(longest)}`;
  const rest = { lease: time(lease), idlePause: time(idlePause), onCrash, quorums, yields, tree, links };
  return { mutex: { algorithm, think: typeof think === 'number' ? time(think) : think, hold, ...rest } };
}
