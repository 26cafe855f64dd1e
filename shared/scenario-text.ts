/** A scenario as a file says it (`scenario-file.ts` reads it), and its deeds as lines and as commands to a running cluster. */
import { deedArguments, type Names, parseDeed } from './faults/deed-text.ts';
import { isLinkDeed, isLinkVerb, linkVerbs } from './faults/deeds.ts';
import { formatDelay } from './faults/delay.ts';
import { isNodeVerb, nodeDeedText, nodeVerbs, parseNodeDeed } from './faults/node-deed-text.ts';
import { switchArguments } from './node/switching.ts';
import { type Action, type Deed, isUse, type Scenario, type ScenarioNode } from './scenario.ts';
import { type Duration, parseDuration } from './time.ts';
import { electionOf, mutexOf } from './tuning.ts';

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
const lineOf = (deed: Deed | (NonNullable<Scenario['links']>[number] & { readonly at?: undefined })): string => {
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

/** Whom the names in a line stand for. Without `isMessage`, messages of any kind may be named. */
const namesIn = (nodes: readonly ScenarioNode[], isMessage?: (kind: string) => boolean): Names => ({
  node: (text) => nodes.find(({ id, name }) => name === text || `${id}` === text)?.name,
  ...(isMessage && { message: isMessage }),
});

const uses: readonly string[] = ['elect', 'enter', 'commit'];

/** A line of a timeline, such as `3s kill master`, or what is wrong with it. */
export function deedOf(line: string, nodes: readonly ScenarioNode[], seed: number, isMessage?: (kind: string) => boolean): Deed | string {
  const [when = '', verb = '', ...args] = line.trim().split(/\s+/);
  const no = (why: string): string => `timeline: "${line}": ${why}`;
  const at = parseDuration(when);
  if (at === undefined || at < 0) return no(`a line begins with when it happens, as in "3s kill master"`);
  const names = namesIn(nodes, isMessage);
  if (isLinkVerb(verb)) {
    const parsed = parseDeed(verb, args, names);
    return parsed.ok ? { at, ...parsed.deed } : no(parsed.error);
  }
  if (!isNodeVerb(verb) && !uses.includes(verb))
    return no(`there is no verb ${verb}: use one of ${[...linkVerbs, ...nodeVerbs, ...uses].join(', ')}`);
  const [asked = '', ...rest] = args;
  const name = names.node(asked);
  if (name === undefined) return no(asked === '' ? `${verb} needs a node` : `there is no node ${asked}`);
  if (!isNodeVerb(verb)) return rest.length > 0 ? no(`${verb} does not know what to do with "${rest[0]}"`) : ({ at, verb, node: name } as Deed);
  const parsed = parseNodeDeed(verb, rest, { node: name, known: names.node, seed });
  return parsed.ok ? { at, ...parsed.deed } : no(parsed.error);
}
