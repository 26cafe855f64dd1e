/** Draws the scenario of a seed from a lecturer's scenario, whose variables it replaces with values. */

import { pick, type Random, randomInteger, stream } from '../../../core/random.ts';
import { didYouMean, findNode, listChoices } from '../../../core/text/names.ts';
import { microseconds, milliseconds, parseDuration, seconds } from '../../../core/time.ts';
import { constantDelay } from '../../../runtime/faults/delay.ts';
import type { Workload } from '../../../runtime/program/protocol.ts';
import { isMapping, type Mistake, type Path, quote, withField } from '../../../scenarios/file/values.ts';
import type { ScenarioNode } from '../../../scenarios/scenario.ts';
import { formatExact } from '../../../scenarios/text.ts';
import { choicesOf } from '../checks/election.ts';
import { runningAt } from '../checks/periods.ts';
import { nameOf } from '../text.ts';
import type { NodeKind, Range, ScenarioTemplate } from '../types.ts';
import { type Fields, readStageNodes, readStageScenario, type SetupResult } from './scenario.ts';
import { createNode, type DrawContext, idsUpTo, type Setup, shuffle } from './stage.ts';

/** The text of each variable. */
type Values = Readonly<Record<string, string>>;

/** `$down`, or a time with something added: `$start+20ms`. */
const variablePattern = /\$([A-Za-z]\w*)(?:\+(\d[\d.]*(?:us|ms|s|min))\b)?/g;
/** No valid scenario is nested more deeply. */
const maxDepth = 6;

function mapTexts(value: unknown, change: (text: string, path: Path) => string, path: Path = []): unknown {
  if (typeof value === 'string') return change(value, path);
  if (path.length > maxDepth) return null;
  if (Array.isArray(value)) return value.map((item, i) => mapTexts(item, change, [...path, i]));
  if (!isMapping(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, mapTexts(item, change, [...path, key])]));
}

/** Each place where the scenario uses a variable. */
export function usesOf(fields: Fields): readonly { readonly name: string; readonly path: Path }[] {
  const uses: { name: string; path: Path }[] = [];
  mapTexts(fields, (text, path) => {
    for (const [, name = ''] of text.matchAll(variablePattern)) uses.push({ name, path });
    return text;
  });
  return uses;
}

/** `$rest` stands for the nodes that the same word does not name, as in `partition n1,$other/$rest`. */
function substitute(text: string, values: Values, nodes: readonly ScenarioNode[]): string {
  const filled = text.replaceAll(variablePattern, (whole, name: string, added: string | undefined) => {
    if (!Object.hasOwn(values, name)) return whole;
    const value = values[name] as string;
    if (added === undefined) return value;
    const time = parseDuration(value);
    const more = parseDuration(added);
    return time === undefined || more === undefined ? `${value}+${added}` : formatExact(microseconds(time + more));
  });
  if (!filled.includes('$rest')) return filled;
  return filled.replaceAll(/\S+/g, (word) => {
    const named = word.split(/[,/:]/).map((part) => findNode(nodes, part));
    return word.replace('$rest', nodes.flatMap((node) => (named.includes(node) ? [] : [node.name])).join());
  });
}

/** A duration is a whole number of milliseconds if both ends are. */
function drawNumber(random: Random, { min, max, unit }: Range): number {
  const step = unit === 'us' && min % 1_000 === 0 && max % 1_000 === 0 ? 1_000 : 1;
  return step * randomInteger(random, min / step, max / step);
}

/** A percentage becomes a fraction, because the faults of a timeline accept only that. */
const formats: Readonly<Record<Range['unit'], (value: number) => string>> = {
  '': (value) => `${value}`,
  us: (value) => formatExact(microseconds(value)),
  '%': (value) => `${value / 100}`,
  ppm: (value) => `${value}ppm`,
};

function drawValues({ variables }: ScenarioTemplate, random: Random): Values {
  const entries = Object.entries(variables).flatMap(([name, variable]) => {
    if (typeof variable === 'string') return [];
    if ('choices' in variable) return [[name, pick(random, variable.choices)]];
    return [[name, formats[variable.unit](drawNumber(random, variable))]];
  });
  return Object.fromEntries(entries);
}

const nodeVariablesOf = ({ variables }: ScenarioTemplate): readonly (readonly [string, NodeKind])[] =>
  Object.entries(variables).flatMap(([name, kind]) => (typeof kind === 'string' ? [[name, kind] as const] : []));

/**
 * The clocks of a scenario that sets none. An election or a lock must not be able to rely on them. For a clock
 * algorithm they are far from zero, because otherwise `now` would be a perfect clock.
 */
const defaultClocks = (workload: Workload): Readonly<Record<'offset' | 'drift', Range>> =>
  workload === 'clock'
    ? { offset: { min: seconds(10), max: milliseconds(10_400), unit: 'us' }, drift: { min: 0, max: 0, unit: 'ppm' } }
    : { offset: { min: 0, max: seconds(2), unit: 'us' }, drift: { min: -100, max: 100, unit: 'ppm' } };

/** From three nodes on, the ring is never that of the ascending ids. */
function drawRing(random: Random, nodes: readonly ScenarioNode[]): readonly string[] {
  const ring = shuffle(random, nodes);
  const isAscending = ring.every(({ id }, i) => ring[(i + 1) % ring.length]?.id === (id % ring.length) + 1);
  return (isAscending ? ring.toReversed() : ring).map(({ name }) => name);
}

/** One draw of everything but the nodes that depend on the program. */
interface Draft {
  readonly nodes: readonly ScenarioNode[];
  /** Each node variable has a different node, as far as there are enough. */
  readonly values: Values;
  /** `change` may remove lines from the timeline, after the values have been put in. */
  readonly build: (values: Values, change?: (fields: Fields) => Fields) => SetupResult;
}

function drawDraft(
  template: ScenarioTemplate,
  workload: Workload,
  count: number | undefined,
  random: Random,
): Draft | { readonly mistakes: readonly Mistake[]; readonly values: Values } {
  const drawn = drawValues(template, random);
  const fill = (values: Values, nodes: readonly ScenarioNode[], more: Fields = {}): Fields => ({
    ...(mapTexts({ ...template.fields, ...more }, (text) => substitute(text, values, nodes)) as Fields),
    ...(count !== undefined && { nodes: count }),
  });
  const read = readStageNodes(fill(drawn, []));
  if ('mistakes' in read) return { ...read, values: drawn };
  const { nodes } = read;
  const order = shuffle(random, nodes);
  const chosen = nodeVariablesOf(template).map(([name], i) => [name, order[i % order.length]?.name]);
  const defaults = nodes.every(({ offset, drift }) => offset === 0 && drift === 0)
    ? defaultClocks(workload)
    : undefined;
  const { offset = defaults?.offset, drift = defaults?.drift, delay } = template;
  const drawnNodes = nodes.map((node) =>
    createNode(
      node.id,
      offset === undefined ? node.offset : microseconds(drawNumber(random, offset)),
      drift === undefined ? node.drift : drawNumber(random, drift),
    ),
  );
  // A constant delay for each sender varies the order of arrivals, and no message overtakes another on a link.
  const delays = (delay === undefined ? [] : nodes).map(({ id }) => ({
    verb: 'delay' as const,
    links: { from: [nameOf(id)] },
    delay: constantDelay(microseconds(drawNumber(random, delay as Range))),
  }));
  const { election } = template.fields;
  const shuffled = isMapping(election) &&
    election.ring === 'shuffled' && { election: { ...election, ring: drawRing(random, nodes) } };
  return {
    nodes,
    values: { ...drawn, ...Object.fromEntries(chosen), n: `${nodes.length}` },
    build(values, change = (fields) => fields) {
      const result = readStageScenario(change(fill(values, nodes, shuffled || {})), workload);
      if ('mistakes' in result) return result;
      const links = [...delays, ...(result.setup.links ?? [])];
      const common = delay && { delay: constantDelay(microseconds(delay.max)) };
      return { setup: { ...result.setup, ...common, nodes: drawnNodes, ...(links.length > 0 && { links }) } };
    },
  };
}

const countsOf = ({ nodes }: ScenarioTemplate): readonly (number | undefined)[] =>
  nodes === undefined ? [undefined] : idsUpTo(nodes.max).slice(nodes.min - 1);

/** These draw the lowest and the highest value of every range. */
const drawLowest: Random = () => 0;
const drawHighest: Random = () => 1 - Number.EPSILON;
const sampleCount = 8;

/**
 * Tries the ends of all ranges with each number of nodes, every item of a list, and some random values. Returns the
 * mistakes of the first scenario that has any. `examine` can find further mistakes in a valid scenario.
 */
export function findTemplateMistakes(
  template: ScenarioTemplate,
  workload: Workload,
  examine: (setup: Setup) => readonly Mistake[],
): readonly Mistake[] {
  const known = [...Object.keys(template.variables), 'n', 'rest'];
  const unknown = usesOf(template.fields).filter(({ name }) => !known.includes(name));
  const allowed = listChoices(known.map((name) => `$${name}`));
  if (unknown.length > 0)
    return unknown.map(({ name, path }) =>
      withField({
        path,
        message: `found ${quote(`$${name}`)}${didYouMean(name, known)}, expected ${allowed}: define a variable under vary`,
      }),
    );
  const counts = countsOf(template);
  const random = stream(1, 'samples');
  const lists = Object.values(template.variables).map((each) =>
    typeof each === 'object' && 'choices' in each ? each.choices.length : 0,
  );
  const longest = Math.max(0, ...lists);
  const draws = [
    ...idsUpTo(longest).map((i) => [counts[0], () => (i - 0.5) / longest] as const),
    ...counts.flatMap((count) => [drawLowest, drawHighest].map((draw) => [count, draw] as const)),
    ...idsUpTo(Object.keys(template.variables).length > 0 ? sampleCount : 0).map(
      () => [pick(random, counts), random] as const,
    ),
  ];
  for (const [count, draw] of draws) {
    const draft = drawDraft(template, workload, count, draw);
    const result = 'mistakes' in draft ? draft : draft.build(draft.values);
    const mistakes = 'mistakes' in result ? result.mistakes : examine(result.setup);
    const cause = count === undefined ? '' : ` (in a run with ${count} nodes)`;
    if (mistakes.length > 0) return mistakes.map(({ path, message }) => ({ path, message: message + cause }));
  }
  return [];
}

const maxAttempts = 20;

/**
 * A rare combination of values may give an invalid scenario that `findTemplateMistakes` has not tried. The seed then
 * draws again, and at last takes the lowest values, which are known to be valid.
 */
export function drawFromTemplate(template: ScenarioTemplate, workload: Workload, context: DrawContext): Setup {
  const count = context.cycle(countsOf(template));
  for (const random of [...idsUpTo(maxAttempts).map(() => context.random), drawLowest]) {
    const draft = drawDraft(template, workload, count, random);
    if ('mistakes' in draft) continue;
    const result = draft.build(draft.values);
    if ('mistakes' in result) continue;
    const aimed = draft.build(chooseNodes(template, draft, context));
    return 'setup' in aimed ? aimed.setup : result.setup;
  }
  throw new Error('the stage has no valid scenario');
}

const timeOf = (line: unknown): number => parseDuration(/^\s*([\d.]+\s*[a-zµ]+)/i.exec(`${line}`)?.[1] ?? '') ?? 0;

/** Chooses the node variables in the order of their first use. To find a leader, it plays the run up to that time. */
function chooseNodes(template: ScenarioTemplate, draft: Draft, { random, rehearse }: DrawContext): Values {
  const variables = nodeVariablesOf(template);
  if (variables.every(([, kind]) => kind === 'node')) return draft.values;
  const { nodes } = draft;
  const lines = (template.fields.timeline ?? []) as readonly string[];
  const uses = usesOf(template.fields);
  const firstUseOf = (variable: string): number =>
    Math.min(
      ...uses
        .filter(({ name }) => name === variable)
        .map(({ path: [field, i] }) =>
          field === 'timeline' ? timeOf(substitute(lines[Number(i)] ?? '', draft.values, nodes)) : 0,
        ),
    );
  const values = { ...draft.values };
  const taken = new Set<number>();
  const byTime = Map.groupBy(variables, ([name]) => firstUseOf(name));
  for (const [at, group] of [...byTime].toSorted(([a], [b]) => a - b)) {
    const start = draft.build(values, (fields) => ({
      ...fields,
      timeline: ((fields.timeline ?? []) as readonly string[]).filter((line) => timeOf(line) < at),
    }));
    const isAimed = at > 0 && 'setup' in start && group.some(([, kind]) => kind !== 'node');
    const played = isAimed ? rehearse({ ...start.setup, span: microseconds(at - 1) }) : undefined;
    const ids: readonly number[] = nodes.map(({ id }) => id);
    const running = played === undefined ? ids : [...runningAt(played.run, at).keys()];
    const choices = choicesOf(played?.steps ?? []);
    const leader = choices.findLast(
      (choice) =>
        choice.leader === choice.node &&
        running.includes(choice.node) &&
        choices.findLast(({ node }) => node === choice.node) === choice,
    )?.node;
    for (const [name, kind] of group.toSorted(([, a], [, b]) => Number(b === 'leader') - Number(a === 'leader'))) {
      const suitable = {
        node: ids,
        leader: running.filter((id) => id === leader),
        follower: running.filter((id) => id !== leader),
      }[kind];
      const isFree = (id: number): boolean => !taken.has(id);
      const id = pick(
        random,
        [suitable.filter(isFree), suitable, ids.filter(isFree)].find(({ length }) => length > 0) ?? ids,
      );
      taken.add(id);
      values[name] = nodes[id - 1]?.name ?? '';
    }
  }
  return values;
}
