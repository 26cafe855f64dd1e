/** The schema of `assignment.yaml`. docs/reference/assignment.schema.json is generated from it. */

import { z } from 'zod';
import { didYouMean, foldName, listChoices, matchName } from '../../../core/text/names.ts';
import { parseDuration, seconds } from '../../../core/time.ts';
import { assignmentFormat } from '../../../formats/version.ts';
import { workloads } from '../../../runtime/program/protocol.ts';
import {
  anyForm,
  choice,
  duration,
  integer,
  list,
  mapping,
  mismatch,
  onOrOff,
  scalar,
} from '../../../scenarios/file/values.ts';
import { evaluateFormula, formulaSyntax } from '../formula.ts';
import { type AssignmentInvariant, ruleNames } from '../invariants.ts';
import { assignmentLimits } from '../limits.ts';
import { builtInStages } from '../stages/built-in.ts';
import { checksByInvariant } from '../stages/checks.ts';
import type { MessageLimit, Range, Requirement, Variable } from '../types.ts';

export const mainFileName = 'assignment.yaml';
export const versionKey = assignmentFormat.id;
export const hiddenRulesKey = 'hidden-rules';

/** From version 4 on, `check` and `winner` above the stages apply to every stage, and a students' copy has all rules. */
export const hasCommonRules = (version: number): boolean => version >= 4;

const namePattern = /^[A-Za-z0-9][\w-]{0,39}$/;
const name = scalar(
  'a name of up to 40 ASCII letters, digits, - and _, such as my-lab',
  { type: 'string', pattern: namePattern.source },
  (text) => (namePattern.test(text) ? text : undefined),
);

export const withoutLeadingDot = (path: string): string => path.replace(/^\.\//, '');

/** No part begins with a dot, so a name can lead neither out of the folder nor to a hidden file. */
function fileName(extensions: readonly string[], more = ''): z.ZodType<string> {
  const pattern = new RegExp(String.raw`^(?:\./)?(?:\w[\w.-]{0,63}/){0,3}\w[\w.-]{0,63}\.(?:${extensions.join('|')})$`);
  return scalar(
    `the name of a ${listChoices(extensions.map((each) => `.${each}`))} file inside this folder, made of ASCII letters, digits, - and _${more}`,
    { type: 'string', pattern: pattern.source },
    (text) => (pattern.test(text) ? withoutLeadingDot(text) : undefined),
  );
}

const sentence = scalar('one line of up to 256 characters', { type: 'string', maxLength: 256 }, (text) => {
  const line = text.trim().replaceAll(/\s+/g, ' ');
  return line.length <= 256 && !/\p{Cc}/u.test(line) ? line : undefined;
});

const taskFile = fileName(['md', 'txt'], ', or the instructions themselves');
/** One ASCII word, one word with an extension, or one line that ends with `.md`. Chinese has no spaces between words. */
export const isFileName = (task: string): boolean => /^[!-~]*$|^\S*\.[a-z]{2,4}$|^.*\.md$/.test(task.trim());
const task = z
  .string({ error: ({ input }) => mismatch(input, 'the name of a Markdown file, or the instructions themselves') })
  .superRefine((text, context) => {
    if (isFileName(text))
      for (const { message } of taskFile.safeParse(text).error?.issues ?? []) context.addIssue(message);
  });

const points = scalar(
  `a number from 0 to ${assignmentLimits.points} with at most two decimals, such as 2.5`,
  { type: 'number', minimum: 0, maximum: assignmentLimits.points },
  (text) => (/^\d+(?:\.\d\d?)?$/.test(text) && Number(text) <= assignmentLimits.points ? Number(text) : undefined),
);

function parseQuantity(text: string): { readonly value: number; readonly unit: Range['unit'] } | undefined {
  const [, number, unit = ''] = /^([+-]?\d{1,10}) ?(%|ppm)?$/.exec(text) ?? [];
  if (number !== undefined) return { value: Number(number), unit: unit as Range['unit'] };
  const value = parseDuration(text);
  return value === undefined ? undefined : { value, unit: 'us' };
}

/** `3..5`, or one value. A range may be empty. Zero needs no unit. */
function parseRange(text: string): Range | undefined {
  const parts = text.split(/\.\.|:/).map((part) => parseQuantity(part.trim()));
  const low = parts[0];
  const high = parts.at(-1);
  if (low === undefined || high === undefined || parts.length > 2) return undefined;
  const unit = low.unit || high.unit;
  const isUniform = [low, high].every((end) => end.unit === unit || (end.unit === '' && end.value === 0));
  return isUniform ? { min: low.value, max: high.value, unit } : undefined;
}

function explainRange(text: string): string {
  const range = parseRange(text);
  return range !== undefined && range.min > range.max ? ' (an empty range: the lower end comes first)' : '';
}

const rangeSchema = { type: ['string', 'integer'] };
const rangeWithin = ({ min, max, unit }: Range, expected: string): z.ZodType<Range> =>
  scalar(
    `a range such as ${expected}`,
    rangeSchema,
    (text) => {
      const range = parseRange(text);
      if (range === undefined || (range.unit !== unit && (range.min !== 0 || range.max !== 0))) return undefined;
      return min <= range.min && range.min <= range.max && range.max <= max ? { ...range, unit } : undefined;
    },
    explainRange,
  );

const nodeKinds = ['node', 'leader', 'follower'] as const;
const variable = anyForm<Variable>({
  scalar: scalar(
    'a range such as 1..4, 12s..14s or 5%..20%, a list of values, node, leader or follower',
    rangeSchema,
    (text): Variable | undefined => {
      const range = parseRange(text);
      return range !== undefined && range.min <= range.max ? range : matchName(text, nodeKinds);
    },
    (text) => explainRange(text) || didYouMean(text, nodeKinds),
  ),
  list: list(
    scalar('a value of up to 100 characters', { type: ['string', 'number'] }, (text) =>
      text.length <= 100 ? text : undefined,
    ),
    'a list of values',
  )
    .refine(
      ({ length }) => length > 0 && length <= assignmentLimits.choices,
      `expected a list of 1 to ${assignmentLimits.choices} values`,
    )
    .transform((choices) => ({ choices })),
});

const vary = z
  .object(
    {
      nodes: rangeWithin({ min: 2, max: assignmentLimits.nodes, unit: '' }, `3..5, from 2 to ${assignmentLimits.nodes}`)
        .optional()
        .describe('The number of nodes. Consecutive seeds take the numbers in turn.'),
      delay: rangeWithin({ min: 0, max: seconds(10), unit: 'us' }, '5ms..15ms, from 0s to 10s')
        .optional()
        .describe('Each node gets a constant delay for the messages that it sends.'),
      offset: rangeWithin({ min: seconds(-3_600), max: seconds(3_600), unit: 'us' }, '10s..11s, from -1h to 1h')
        .optional()
        .describe('How far the clock of each node starts ahead of true time.'),
      drift: rangeWithin({ min: -100_000, max: 100_000, unit: 'ppm' }, '-100ppm..100ppm, from -100000ppm to 100000ppm')
        .optional()
        .describe('How much faster than true time the clock of each node runs.'),
    },
    { error: ({ input }) => mismatch(input, 'a mapping such as { nodes: 3..5, crash: 12s..14s }') },
  )
  .catchall(variable);

const formula = scalar(
  `a formula of up to 100 characters, such as 2(n - 1), made of ${formulaSyntax}`,
  { type: ['string', 'number'] },
  (text) => (text.length <= 100 && evaluateFormula(text, 2) !== undefined ? text.trim() : undefined),
);
const messageLimit = mapping({
  limit: formula.describe(
    'A formula in n, the number of nodes, such as 2n(n - 1). It may use + - * / ^, log2, sqrt, ceil and floor.',
  ),
  per: choice(['run', 'election', 'request', 'second'])
    .prefault('run')
    .describe(
      'An election lasts from the start, a fault or `elect` to the next. For `request`, the limit is an average over the requests so far.',
    ),
  after: duration.prefault('0s').describe('Earlier messages do not count.'),
});
const messages = anyForm<MessageLimit>({
  scalar: formula.transform((limit) => messageLimit.parse({ limit })),
  mapping: messageLimit,
});

const builtInNames = [...builtInStages.keys()];
const groupOf = (text: string): string => foldName(text).replace(/\/.*/s, '');
const builtIn = scalar(
  'a built-in assignment and one of its stages, such as bully/start',
  { enum: builtInNames },
  (text) => matchName(text, builtInNames),
  (text) => {
    const siblings = builtInNames.filter((each) => groupOf(each) === groupOf(text));
    const choices = siblings.length > 0 ? siblings : [...new Set(builtInNames.map(groupOf))];
    return didYouMean(text, builtInNames) || ` (use ${listChoices(choices)})`;
  },
);

const invariant = choice([
  ...new Set(Object.values(checksByInvariant).flatMap((checks) => Object.keys(checks) as AssignmentInvariant[])),
]);

const invariants = anyForm<readonly AssignmentInvariant[]>({
  scalar: invariant.transform((one) => [one]),
  list: list(invariant, 'a list of invariants'),
});

const stage = mapping({
  name: name
    .optional()
    .describe('A part of the seeds, so another name gives other runs. Default: the name of the built-in stage.'),
  description: sentence
    .optional()
    .describe('What happens in the stage. Students read it in the instructions and in reports.'),
  points: points.prefault(1).describe('A submission gets all of them if every seed passes, and otherwise none.'),
  seeds: integer(1, assignmentLimits.seeds).optional().describe('Default: 5, or the number of the built-in stage.'),
  hidden: onOrOff
    .prefault(false)
    .describe('The students’ copy leaves the stage out, and reports show only its points.'),
  'built-in': builtIn
    .optional()
    .describe('A built-in assignment and its stage, such as bully/start. A stage has either this key or `scenario`.'),
  scenario: anyForm<string | Readonly<Record<string, unknown>>>({
    scalar: fileName(['yaml', 'yml', 'json'], ', or the fields of a scenario'),
    mapping: z.record(z.string(), z.unknown()),
  })
    .optional()
    .describe('A scenario file in this folder, or its fields. `$name` stands for a variable of `vary`.'),
  vary: vary.optional().describe('What each seed draws. Every other key defines a variable.'),
  check: invariants.optional().describe('More invariants, which only this stage checks.'),
  messages: messages
    .optional()
    .describe(
      'The most messages that the program may send: a formula, or a mapping. Those to a node that is down do not count.',
    ),
});
export type StageFields = z.output<typeof stage>;

export const assignmentFileSchema = mapping({
  [versionKey]: integer(1, assignmentFormat.version).describe('The version of the format.'),
  name: name.describe('Reports and the default skeleton use it.'),
  description: sentence.optional().describe('The assignment in one sentence.'),
  workload: choice(workloads).describe('The part of a node that the student’s program is.'),
  winner: choice(['highest', 'lowest', 'any'])
    .optional()
    .describe('Which running node must win an election. Default: any.'),
  check: invariants.optional().describe('The invariants that every stage checks. Default: those of the workload.'),
  task: task.optional().describe('The instructions: a Markdown file in this folder, or the text itself.'),
  skeletons: list(fileName(['py', 'mjs', 'mts']), 'a list of files, such as [lab.py, lab.mjs]')
    .default([])
    .describe('The programs that students start with, at most one for each language.'),
  stages: list(stage, 'a list of stages, each after a dash and a space').describe(
    'In the order in which they are checked. At least one is not hidden.',
  ),
  [hiddenRulesKey]: list(anyForm<Requirement>({ scalar: choice(ruleNames), mapping: messageLimit }), 'a list of rules')
    .optional()
    .describe(
      'Lockstep writes this into the students’ copy, so that the instructions can state the rules of hidden stages.',
    ),
});
export type AssignmentFields = z.output<typeof assignmentFileSchema>;
