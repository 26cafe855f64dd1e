/**
 * Formats a scenario as a scenario file (which `shared/simulation/scenario/file/reader.ts` reads), and its timeline entries as
 * lines and as commands for a running cluster.
 */

import { defaults as berkeleyDefaults } from '../../algorithms/clocks/berkeley/berkeley.ts';
import type { Duration } from '../../core/time.ts';
import { formatDelay } from '../../runtime/faults/delay.ts';
import { formatLinkFaultArguments } from '../../runtime/faults/link-fault-text.ts';
import { formatNodeFault } from '../../runtime/faults/node-fault-text.ts';
import { isLinkFault } from '../../runtime/faults/types.ts';
import { switchArguments } from '../../runtime/node/switch-arguments.ts';
import { electionConfigOf, mutexConfigOf } from '../../runtime/tuning.ts';
import { scenarioFormat } from '../formats/version.ts';
import { type Action, isClusterRequest, type Scenario, type ScenarioNode, type TimelineEntry } from './scenario.ts';

export interface Command {
  readonly verb: string;
  readonly args: readonly string[];
}

/** The command name and its arguments. The node, if any, is the first argument. */
export function commandOf(action: Action): Command {
  if (isLinkFault(action)) return { verb: action.verb, args: formatLinkFaultArguments(action) };
  if (isClusterRequest(action))
    return {
      verb: action.verb,
      args: [
        ...(action.node === undefined ? [] : [action.node]),
        ...(action.verb === 'send' ? [action.peer] : []),
        ...(action.verb === 'switch' ? switchArguments(action.choice) : []),
      ],
    };
  const [verb, ...args] = formatNodeFault(action);
  return { verb, args: [action.node, ...args] };
}

/** Formats a duration exactly, in the largest suitable unit: `2.5s`, `20ms`, `7us`. */
export const formatExact = (us: Duration): string =>
  us % 100_000 === 0 ? `${us / 1e6}s` : us % 1_000 === 0 ? `${us / 1e3}ms` : `${us}us`;
/** Rewrites `constant:3000000us` as `constant:3s`. */
export const shortenDurations = (arg: string): string =>
  arg.replaceAll(/(\d+)us\b/g, (_, us: string) => formatExact(Number(us) as Duration));
export const formatTimelineLine = (
  action: TimelineEntry | (NonNullable<Scenario['links']>[number] & { readonly at?: undefined }),
): string => {
  const { verb: commandName, args } = commandOf(action as TimelineEntry);
  return [
    ...(action.at === undefined ? [] : [formatExact(action.at)]),
    commandName,
    ...args.map(shortenDurations),
  ].join(' ');
};

const plainNumbers: readonly string[] = ['missed', 'samples', 'attempts', 'probes', 'rho'];
/** Formats the durations in a settings object as text, such as `2.5s`. */
const formatSettings = (settings: object): object =>
  Object.fromEntries(
    Object.entries(settings).map(([key, value]) => {
      if (Array.isArray(value)) return [key, value];
      if (typeof value === 'object') return [key, formatSettings(value)];
      return [key, typeof value === 'number' && !plainNumbers.includes(key) ? formatExact(value as Duration) : value];
    }),
  );

/** The settings that a file can state, by section. */
const settingsInFile = {
  election: [
    'algorithm',
    'mode',
    'begins',
    'ring',
    'detector',
    'listen',
    'answerWithin',
    'coordinatorWithin',
    'lease',
    'waitsForMembers',
    'minAnswerWithin',
  ],
  mutex: ['algorithm', 'workload', 'lease', 'idlePause', 'onCrash', 'quorums', 'yields', 'tree', 'links'],
  cristian: [
    'period',
    'settle',
    'voidAfter',
    'rho',
    'discipline',
    'samples',
    'attempts',
    'answerWithin',
    'acceptWithin',
    'leastDelay',
    'estimator',
  ],
  berkeley: [
    'period',
    'settle',
    'voidAfter',
    'rho',
    'discipline',
    'probes',
    'gather',
    'average',
    'gamma',
    'firstRound',
  ],
  marzullo: [],
} as const satisfies Readonly<Record<string, readonly string[]>>;
type Section = keyof typeof settingsInFile;

const isInFile = (section: Section, key: string): boolean =>
  (settingsInFile[section] as readonly string[]).includes(key);
const givenSettings = (settings: object = {}): readonly (readonly [string, unknown])[] =>
  Object.entries(settings).filter(([, value]) => value !== undefined);
const formatSection = (section: Section, settings: object): object =>
  formatSettings(Object.fromEntries(givenSettings(settings).filter(([key]) => isInFile(section, key))));

/** The settings of a scenario that a file cannot state, such as `mutex.grace`. */
export function omittedSettingsOf({ election, mutex, tuning }: Scenario): readonly string[] {
  const sections = { ...tuning, election, mutex };
  return (Object.keys(settingsInFile) as Section[]).flatMap((section) =>
    givenSettings(sections[section]).flatMap(([key]) => (isInFile(section, key) ? [] : [`${section}.${key}`])),
  );
}

/**
 * Converts a scenario to the contents of a scenario file. It omits the settings of `omittedSettingsOf`, expectations
 * without a `field`, and timeline entries after the end of the run. It states only the settings that the scenario has,
 * so that a runtime with real nodes accepts the file if and only if it accepts the scenario.
 */
export function toScenarioFile(scenario: Scenario): object {
  const { name, title, seed, nodes, clock, delay, loss, links = [], span, timeline, fencing } = scenario;
  return {
    lockstep: scenarioFormat.version,
    name:
      name.replaceAll(/^[^A-Za-z0-9]+|[^\w-]+/g, (_, at: number) => (at === 0 ? '' : '-')).slice(0, 64) || 'unnamed',
    title: title.slice(0, 256),
    seed,
    nodes: Object.fromEntries(nodes.map((node) => [node.name, nodeSettings(node)])),
    ...(scenario.isLogical ? { logical: 'program' } : { clock }),
    ...tuningSection(scenario),
    ...electionSection(scenario),
    ...mutexSection(scenario),
    ...(fencing === undefined ? {} : { fencing }),
    delay: shortenDurations(formatDelay(delay)),
    loss,
    ...(links.length === 0 ? {} : { links: links.map((action) => formatTimelineLine(action)) }),
    span: formatExact(span),
    timeline: timeline.filter(({ at }) => at <= span).map(formatTimelineLine),
    ...expectSection(scenario),
  };
}

const nodeSettings = ({ id, role, offset, drift }: ScenarioNode): object => ({
  id,
  ...(role !== 'member' && { role }),
  ...(offset !== 0 && { offset: formatExact(offset) }),
  ...(drift !== 0 && { drift: `${drift}ppm` }),
});

const sectionUnlessEmpty = (name: string, section: object): object =>
  Object.keys(section).length === 0 ? {} : { [name]: section };

function tuningSection({ tuning: { cristian = {}, berkeley = {}, servers } = {} }: Scenario): object {
  // A file has another default than a built-in scenario.
  const { firstRound = berkeleyDefaults.firstRound, ...others } = berkeley;
  return sectionUnlessEmpty('tuning', {
    ...sectionUnlessEmpty('cristian', formatSection('cristian', cristian)),
    ...sectionUnlessEmpty(
      'berkeley',
      formatSection('berkeley', firstRound === 'usual' ? others : { ...others, firstRound }),
    ),
    ...(servers && { servers }),
  });
}

function electionSection(scenario: Scenario): object {
  if (scenario.election === undefined) return {};
  const { algorithm, mode, begins } = electionConfigOf(scenario);
  const first = { algorithm, mode, begins };
  return { election: { ...first, ...formatSection('election', scenario.election), ...first } };
}

function mutexSection({ mutex }: Scenario): object {
  if (mutex === undefined) return {};
  const { algorithm, workload } = mutexConfigOf(mutex);
  const { think, shortest, longest } = workload;
  const hold = [...new Set([shortest, longest])].map(formatExact).join(':');
  const rest = formatSection('mutex', { ...mutex, workload: undefined });
  return { mutex: { algorithm, think: typeof think === 'number' ? formatExact(think) : think, hold, ...rest } };
}

function expectSection({ expectations, expectedVerdicts = {} }: Scenario): object {
  const merged: Record<string, unknown> = {};
  for (const [key, value] of expectations.flatMap(({ field = {} }) => Object.entries(field)))
    merged[key] = typeof value === 'object' ? { ...(merged[key] as object | undefined), ...value } : value;
  return sectionUnlessEmpty('expect', { ...merged, ...sectionUnlessEmpty('verdicts', expectedVerdicts) });
}
