/**
 * Reads a scenario from the value of a YAML or JSON file, and reports all its mistakes at once.
 * docs/reference/scenarios.md describes the format.
 */
import { elections } from '../../algorithms/elections/index.ts';
import { locksWithTopology } from '../../algorithms/locks/index.ts';
import type { ProgramPart } from '../../core/program.ts';
import { listChoices, matchName } from '../../core/text/names.ts';
import { scenarioFormat } from '../../formats/version.ts';
import { workloadsOf } from '../../runtime/program/member.ts';
import { mutexConfigOf } from '../../runtime/tuning.ts';
import { choices, isVariant, messageKinds, whichIsSafe } from '../../runtime/wire/wire.ts';
import type { CommandContext } from '../command-parser.ts';
import { type Expected, expectationsOf } from '../expectations.ts';
import type { Scenario, ScenarioNode, TimelineEntry } from '../scenario.ts';
import { parseLinkLine, parseTimelineLine } from '../timeline.ts';
import { resolveExpected, resolveVerdicts } from './expectations.ts';
import { type ScenarioFile, scenarioFileSchema, validFields } from './fields.ts';
import { resolveNodes } from './nodes.ts';
import { type ReportMistake, resolveQuorums, resolveRing } from './references.ts';
import { toleratedInScenarioFile } from './tolerated-verdicts.ts';
import { findVersionMistake, type Mistake, mistakesOf, type Path, quote, withField } from './values.ts';

export type ScenarioReadResult =
  /** `expected` is the data from which the scenario's expectations were built. */
  | { readonly ok: true; readonly scenario: Scenario; readonly expected: Expected }
  /** `paths[i]` leads to the value that `errors[i]` is about. */
  | { readonly ok: false; readonly errors: readonly string[]; readonly paths: readonly Path[] };

export function readScenario(value: unknown): ScenarioReadResult {
  const versionMistake = findVersionMistake(value, scenarioFormat);
  if (versionMistake !== undefined) return reject([versionMistake]);
  const mapping = value as Readonly<Record<string, unknown>>;
  const { data, error } = scenarioFileSchema.safeParse(value);
  const mistakes = [...mistakesOf(error)];
  const fields = data ?? validFields(mapping);
  if (fields.nodes === undefined) return reject(mistakes);
  const { nodes, mistakes: nodeMistakes } = resolveNodes(fields.nodes);
  if (nodeMistakes.length > 0) return reject([...mistakes, ...nodeMistakes]);
  const report: ReportMistake = (path, message) => void mistakes.push({ path, message });
  if (fields.logical !== undefined && matchName('clock', Object.keys(mapping)) !== undefined)
    report(['clock'], 'a logical clock takes the place of the clock algorithm: remove clock');
  const [programPart, secondPart] = programPartsOf(fields);
  if (secondPart !== undefined)
    report([secondPart], `found program for both ${programPart} and ${secondPart}, expected it for one of them`);
  const links = readLinks(fields, nodes, report);
  const timeline = readTimeline(fields, nodes, data !== undefined, report);
  const election = readElection(fields, nodes, timeline, report);
  const mutex = readMutex(fields, nodes, timeline, report);
  const stated = fields.expect && resolveExpected(fields.expect, nodes, report);
  const expectedVerdicts = resolveVerdicts(fields.expect?.verdicts ?? {}, report);
  if (data === undefined || stated === undefined || mistakes.length > 0) return reject(mistakes);
  const { lockstep: version, name, title, seed, clock, fencing, delay, loss, span } = data;
  const expected: Expected = version < 5 ? { ...stated, mayCountCopies: true } : stated;
  const tolerated = toleratedInScenarioFile(version);
  const firstRound = version < 4 ? 'median' : 'usual';
  const { drifts, ...given } = data.tuning ?? {};
  const tuning = {
    ...(drifts === 'large' && { drifts }),
    ...given,
    berkeley: { firstRound, ...data.tuning?.berkeley },
  };
  const scenario: Scenario = {
    name,
    title: title || 'A custom scenario.',
    seed,
    nodes,
    ...(data.logical === undefined ? { clock } : { clock: 'program', isLogical: true }),
    ...(election && { election }),
    tuning: tuning as NonNullable<Scenario['tuning']>,
    ...(mutex && { mutex }),
    ...(fencing === undefined ? {} : { fencing }),
    delay,
    loss,
    ...(links.length > 0 && { links }),
    span,
    timeline,
    expectations: expectationsOf(expected),
    expectedVerdicts,
    ...(tolerated.length > 0 && { tolerated }),
  };
  return { ok: true, scenario, expected };
}

function reject(mistakes: readonly Mistake[]): ScenarioReadResult {
  const errors = mistakes.map((mistake) => withField(mistake).message);
  return { ok: false, errors, paths: mistakes.map(({ path }) => path) };
}

type Fields = Partial<ScenarioFile>;

/**
 * The parts (clock, election or mutex) that a user's program replaces. A file never names the program's command, so
 * running a file cannot start a program by itself.
 */
const programPartsOf = ({ clock, logical, election, mutex }: Fields): readonly ProgramPart[] =>
  workloadsOf({ clock: logical ?? clock ?? 'berkeley', ...(election && { election }), ...(mutex && { mutex }) });

const contextOf = (fields: Fields, nodes: readonly ScenarioNode[]): CommandContext => ({
  nodes,
  seed: fields.seed ?? 1,
  messages: messageKinds,
  program: programPartsOf(fields)[0],
});

const readLinks = (
  fields: Fields,
  nodes: readonly ScenarioNode[],
  report: ReportMistake,
): NonNullable<Scenario['links']> =>
  (fields.links ?? []).flatMap((line, i) => {
    const parsed = parseLinkLine(line, contextOf(fields, nodes));
    if (!parsed.ok) report(['links', i], `${quote(line)}: ${parsed.error}`);
    return parsed.ok ? [parsed.fault] : [];
  });

/**
 * `isComplete` is false if some field was rejected. A section such as `mutex` may then seem absent although the file
 * has it.
 */
function readTimeline(
  fields: Fields,
  nodes: readonly ScenarioNode[],
  isComplete: boolean,
  report: ReportMistake,
): readonly TimelineEntry[] {
  const { timeline = [], span } = fields;
  const context = {
    ...contextOf(fields, nodes),
    isLogical: fields.logical !== undefined,
    ...(span !== undefined && { span }),
  };
  const parsed = timeline.map((line) => parseTimelineLine(line, context));
  const entries = parsed.flatMap((result) => (result.ok ? result.entries : []));
  const lockFrom = entries.reduce(
    (min, entry) => (entry.verb === 'switch' && entry.choice.mutex ? Math.min(min, entry.at) : min),
    Infinity,
  );
  const conflictOf = (entry: TimelineEntry): string | undefined => {
    if (span !== undefined && entry.at > span)
      return `this line runs ${entry.at / 1e6} s after the start, but the span is ${span / 1e6} s: use an earlier time or a longer span`;
    if (!isComplete) return undefined;
    if (entry.verb === 'enter' && !fields.mutex && entry.at < lockFrom)
      return 'there is no mutex: add a line such as "mutex: central"';
    const needsElection =
      entry.verb === 'elect' || (entry.verb === 'switch' && (entry.choice.election ?? entry.choice.mode) !== undefined);
    return needsElection && !fields.election ? 'there is no election: add a line such as "election: bully"' : undefined;
  };
  for (const [i, result] of parsed.entries()) {
    const error = result.ok ? result.entries.map(conflictOf).find(Boolean) : result.error;
    if (error !== undefined) report(['timeline', i], `${quote(timeline[i])}: ${error}`);
  }
  return entries;
}

const ringAlgorithms: readonly string[] = choices.election.filter((name) => elections[name].forwards);

/** The algorithm that the run starts with, and those that the timeline switches to. */
const algorithmsOf = (
  first: string,
  part: 'election' | 'mutex',
  timeline: readonly TimelineEntry[],
): readonly string[] => [
  first,
  ...timeline.flatMap((entry) => (entry.verb === 'switch' ? (entry.choice[part] ?? []) : [])),
];

function readElection(
  { election }: Fields,
  nodes: readonly ScenarioNode[],
  timeline: readonly TimelineEntry[],
  report: ReportMistake,
): Scenario['election'] {
  if (!election) return undefined;
  const { ring, ...settings } = election;
  const { algorithm, mode } = settings;
  if (!isVariant(algorithm, mode))
    report(['election', 'mode'], `found safe with ${algorithm}, expected classic: ${whichIsSafe}`);
  if (settings.waitsForMembers === true && settings.begins === 'manual')
    report(
      ['election', 'waitsForMembers'],
      'members wait only for an election that they start themselves: set begins to auto',
    );
  if (
    ring !== undefined &&
    algorithm !== 'program' &&
    !algorithmsOf(algorithm, 'election', timeline).some((name) => ringAlgorithms.includes(name))
  )
    report(
      ['election', 'ring'],
      `found a ring with the algorithm ${algorithm}, which uses none: set algorithm to ${listChoices(ringAlgorithms)}`,
    );
  return { ...settings, ...(ring && { ring: resolveRing(ring, nodes, report) }) } as Scenario['election'];
}

/** Members request the critical section automatically, as in a live cluster, unless the timeline has an `enter`. */
function readMutex(
  { mutex }: Fields,
  nodes: readonly ScenarioNode[],
  timeline: readonly TimelineEntry[],
  report: ReportMistake,
): Scenario['mutex'] {
  if (!mutex) return undefined;
  const { think, hold, quorums, ...settings } = mutex;
  const defaultThink = timeline.some(({ verb }) => verb === 'enter') ? 'off' : mutexConfigOf({}).workload.think;
  const usesQuorums = locksWithTopology('quorums').some((name) =>
    algorithmsOf(mutex.algorithm, 'mutex', timeline).includes(name),
  );
  return {
    ...Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined)),
    ...(quorums && { quorums: resolveQuorums(quorums, nodes, usesQuorums, report) }),
    workload: { think: think ?? defaultThink, shortest: hold[0], longest: hold[1] },
  };
}
