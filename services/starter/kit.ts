/**
 * The files that a user starts an assignment with: a skeleton, the library and the task. It uses no Node API, so the
 * web UI can use it too.
 */

import { builtInFolderOf, builtInWorkloadOf, readBuiltIn } from '../../shared/teaching/assignments/catalogue.ts';
import {
  describeRequirement,
  invariantOfRequirement,
  listRequirements,
  type StatedRequirement,
} from '../../shared/teaching/assignments/requirements.ts';
import { describeSpecialCases } from '../../shared/teaching/assignments/stages/special-cases.ts';
import { hasPoints } from '../../shared/teaching/assignments/text.ts';
import type { Assignment, AssignmentName, Stage } from '../../shared/teaching/assignments/types.ts';
import { type Language, languages, programNameOf, settings } from './languages.ts';

/** Returns the text of a file in this folder, such as `tasks/bully.md`. */
export type ReadSource = (source: string) => string;

export interface StarterFile {
  /** The path in this folder. */
  readonly source: string;
  /** The name in the user's folder. */
  readonly name: string;
}

const toFile = (source: string): StarterFile => ({ source, name: source.slice(source.indexOf('/') + 1) });

export const libraryOf = (language: Language): readonly StarterFile[] => settings[language].library.map(toFile);

export const skeletonOf = (assignment: AssignmentName, language: Language): StarterFile =>
  toFile(`${language}/${programNameOf(assignment, language)}`);

function textsOf(name: AssignmentName, read: ReadSource, wanted: readonly Language[]) {
  return {
    task: `${read(`tasks/${name}.md`)}\n${read(`tasks/parts/${builtInWorkloadOf(name)}-assumptions.md`)}`,
    skeletons: wanted
      .map((language) => skeletonOf(name, language))
      .map((file) => ({ name: file.name, text: read(file.source) })),
  };
}

/** The files of a built-in assignment as a folder. */
export const builtInFolder = (name: AssignmentName, read: ReadSource): ReadonlyMap<string, string> =>
  builtInFolderOf(name, textsOf(name, read, languages));

/** A built-in assignment with its task, and with the skeletons of the `wanted` languages. */
export const builtInAssignment = (
  name: AssignmentName,
  read: ReadSource,
  wanted: readonly Language[] = ['python', 'javascript'],
): Assignment => readBuiltIn(name, textsOf(name, read, wanted));

/** The built-in assignment whose skeleton suits a lecturer's assignment. */
function closestBuiltIn({ workload, stages }: Assignment): AssignmentName {
  if (workload !== 'logical') return workload;
  const isVector = stages.some(
    ({ rules: { source, invariants } }) =>
      invariants.includes('logical.vector') || (typeof source === 'string' && source.startsWith('vector-clock/')),
  );
  return isVector ? 'vector-clock' : 'lamport-clock';
}

/** The assignment's own skeleton, or else the one that suits any algorithm of its workload. */
export function programOf(
  assignment: Assignment,
  language: Language,
  read: ReadSource,
): { readonly name: string; readonly text: string } {
  const { name, workload, skeletons } = assignment;
  return (
    skeletons.find((skeleton) => skeleton.name.endsWith(`.${settings[language].extension}`)) ?? {
      name: programNameOf(/^lockstep$/i.test(name) ? workload : name, language),
      text: read(skeletonOf(closestBuiltIn(assignment), language).source),
    }
  );
}

/** The task as Markdown, with the names of the language's library. Of hidden stages, it has only the rules. */
export function taskOf(assignment: Assignment, language: Language, read: ReadSource): string {
  const { name, description, workload, task = description } = assignment;
  const stages = assignment.stages.filter(({ isHidden }) => !isHidden);
  const formatRow = (stage: string, happens: string, points: string): string =>
    `| ${[stage, happens.replaceAll('|', '\\|'), ...(hasPoints(stages) ? [points] : [])].join(' | ')} |`;
  const body = task.replaceAll(/\r\n?/g, '\n').trim();
  const sections = [
    `${(body.startsWith('# ') ? body : `# ${name}\n\n${body}`).replace(/^# .*/, `$& (${settings[language].title})`)}\n`,
    [
      '## Stages',
      '',
      formatRow('Stage', 'What happens', 'Points'),
      formatRow('---', '---', '---').replaceAll(' ', ''),
      ...stages.map((stage) => formatRow(`\`${stage.name}\``, stage.description, `${stage.points}`)),
      '',
      ...listSpecialCases(stages),
    ].join('\n'),
    formatRules(assignment),
    read(`tasks/parts/${workload}.md`),
    ...(workload === 'clock'
      ? [read(`tasks/parts/time-of-day-${language === 'python' ? 'python' : 'javascript'}.md`)]
      : []),
    read('tasks/parts/node.md'),
  ];
  const text = sections.join('\n');
  return language === 'python' ? text : text.replaceAll(/`[^`\n]+`/g, toJavaScript);
}

function listSpecialCases(stages: readonly Stage[]): readonly string[] {
  const items = stages.flatMap(({ name, rules }) =>
    describeSpecialCases(rules).map((text) => `- \`${name}\`: ${text}`),
  );
  return items.length === 0 ? [] : ['These special cases are part of a stage too:', '', ...items, ''];
}

/** The forms of one invariant share a row, if the same stages check them. */
function formatRules(assignment: Assignment): string {
  const byInvariant = Map.groupBy(listRequirements(assignment), ({ requirement }) =>
    invariantOfRequirement(requirement),
  );
  const rows = [...byInvariant].flatMap(([invariant, forms]) =>
    [...Map.groupBy(forms, describeScope)].map(([scope, same]) => {
      const texts = same.map(({ requirement }) => describeRequirement(requirement));
      return `| \`${invariant}\` | ${scope}${texts.join(' ')} |`;
    }),
  );
  return ['## What the stages check', '', '| Property | Meaning |', '|---|---|', ...rows, ''].join('\n');
}

function describeScope({ onlyIn, isHiddenRule }: StatedRequirement): string {
  if (onlyIn === undefined) return '';
  const places = [...onlyIn.map((name) => `\`${name}\``), ...(isHiddenRule ? ['hidden stages'] : [])];
  return `Only in ${new Intl.ListFormat('en-GB').format(places)}: `;
}

/** The tasks are written with the names of the Python library. This function translates one piece of inline code. */
const toJavaScript = (code: string): string =>
  code
    .replaceAll(/\b(on|set|cancel)_(\w)/g, (_, verb: string, letter: string) => verb + letter.toUpperCase())
    .replaceAll(/\["(\w+)"\]/g, '.$1')
    .replaceAll(/(?<=, )\w+=[\w.]+(?:, \w+=[\w.]+)*(?=\))/g, (fields) => `{ ${fields.replaceAll('=', ': ')} }`)
    .replaceAll('"', "'")
    .replaceAll('self.', 'this.')
    .replace('None', 'null')
    .replace('print(', 'console.log(')
    .replace('random.random', 'Math.random');
