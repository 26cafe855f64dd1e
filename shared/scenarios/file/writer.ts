/** Writes a scenario as a YAML file that reads back to the same run. What a file cannot state appears in comments. */
import { Document, isMap, isScalar, visit } from 'yaml';
import type { z } from 'zod';
import { defaults as berkeleyDefaults } from '../../algorithms/clocks/berkeley/berkeley.ts';
import type { Duration } from '../../core/time.ts';
import { scenarioFormat } from '../../formats/version.ts';
import { formatDelay } from '../../runtime/faults/delay.ts';
import { electionConfigOf, mutexConfigOf } from '../../runtime/tuning.ts';
import type { Scenario, ScenarioNode } from '../scenario.ts';
import { formatExact, formatTimelineLine, shortenDurations } from '../text.ts';
import { sectionSchemas } from './fields.ts';
import { jsonSchemaOf } from './json-schema.ts';

/** `notes` become comment lines at the top of the file. */
export function writeScenario(scenario: Scenario, notes: readonly string[] = []): string {
  const document = new Document(toScenarioFile(scenario), { aliasDuplicateObjects: false });
  const { contents } = document;
  const nodes = document.get('nodes');
  for (const { value } of isMap(nodes) ? nodes.items : []) if (isMap(value)) value.flow = true;
  visit(contents, {
    Pair(_, { key, value }) {
      if (isScalar(key) && (key.value === 'ring' || key.value === 'quorums'))
        Object.assign(value as object, { flow: true });
    },
  });
  const inCode = scenario.expectations.filter(({ field }) => field === undefined).map(({ says }) => String(says));
  return [
    formatComment(notes),
    document.toString({ lineWidth: 0 }),
    formatList(
      'A file cannot state these settings, so its run can differ from the original:',
      omittedSettingsOf(scenario),
    ),
    formatList(
      'The original scenario also expects the following. A file cannot state it, so it is not checked:',
      inCode,
    ),
  ].join('');
}

const formatComment = (lines: readonly string[]): string =>
  lines
    .flatMap((text) => text.split(/\r\n|[\r\n]/))
    .map((line) => `${`# ${line}`.trimEnd()}\n`)
    .join('');

const formatList = (heading: string, items: readonly string[]): string =>
  items.length === 0 ? '' : `\n${formatComment([heading, ...items.map((item) => `- ${item}`)])}`;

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

const keysOf = (schema: z.ZodType): readonly string[] => Object.keys(jsonSchemaOf(schema).properties ?? {});

/** The settings that a file can state, by section. It states a `workload` as `think` and `hold`. */
const settingsInFile = {
  election: keysOf(sectionSchemas.election),
  mutex: [...keysOf(sectionSchemas.mutex), 'workload'],
  cristian: keysOf(sectionSchemas.cristian),
  berkeley: keysOf(sectionSchemas.berkeley),
  marzullo: [] as readonly string[],
};
type Section = keyof typeof settingsInFile;

const isInFile = (section: Section, key: string): boolean => settingsInFile[section].includes(key);
const givenSettings = (settings: object = {}): readonly (readonly [string, unknown])[] =>
  Object.entries(settings).filter(([, value]) => value !== undefined);
const formatSection = (section: Section, settings: object): object =>
  formatSettings(Object.fromEntries(givenSettings(settings).filter(([key]) => isInFile(section, key))));

/** The settings of a scenario that a file cannot state, such as `mutex.grace`. */
function omittedSettingsOf({ election, mutex, tuning }: Scenario): readonly string[] {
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

function tuningSection({ tuning: { drifts, cristian = {}, berkeley = {}, servers } = {} }: Scenario): object {
  // A file has another default than a built-in scenario.
  const { firstRound = berkeleyDefaults.firstRound, ...others } = berkeley;
  return sectionUnlessEmpty('tuning', {
    ...(drifts && { drifts }),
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
