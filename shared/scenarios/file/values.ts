/**
 * The value types of a scenario file. Each accepts the spellings that have one obvious meaning, and otherwise reports
 * what it found and what is allowed. The metadata of each type is its JSON Schema, which lists the usual spellings
 * only.
 */
import { z } from 'zod';
import { didYouMean, foldName, listChoices, matchName } from '../../core/text/names.ts';
import { type Duration, explainDuration, none, type Ppm, parseDuration, ppm, seconds } from '../../core/time.ts';
import { type Format, versionError } from '../../formats/version.ts';
import { constantDelay, type Delay, delayExamples, maxDelayOf, parseDelay } from '../../runtime/faults/delay.ts';

/** The keys and indices that lead to a value in the file. */
export type Path = readonly (string | number)[];
export interface Mistake {
  readonly path: Path;
  readonly message: string;
}

export const isMapping = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && [Object.prototype, null].includes(Object.getPrototypeOf(value));

/** Formats a value for an error message: on one line, and shortened if it is long. */
export function quote(value: unknown): string {
  if (value === undefined || value === null) return 'nothing';
  if (Array.isArray(value)) return value.length === 0 ? 'an empty list' : 'a list';
  if (typeof value === 'object') return isMapping(value) ? 'a mapping (key: value)' : 'a tagged value';
  if (typeof value !== 'string') return String(value);
  return JSON.stringify(value.length > 100 ? `${value.slice(0, 100)}...` : value);
}

export const mismatch = (found: unknown, expected: string, hint = ''): string =>
  `found ${quote(found)}${hint}, expected ${expected}`;

/**
 * A scalar type. `read` returns `undefined` for an invalid value, and `hint` may add the cause to the error message.
 */
export function scalar<T>(
  expected: string,
  jsonSchema: Readonly<Record<string, unknown>>,
  read: (text: string) => T | undefined,
  hint: (text: string) => string = () => '',
): z.ZodType<T> {
  return z
    .unknown()
    .transform((value, context) => {
      const text = ['string', 'number', 'boolean'].includes(typeof value) ? String(value) : undefined;
      const result = text === undefined ? undefined : read(text);
      if (result === undefined) context.addIssue(mismatch(value, expected, text === undefined ? '' : hint(text)));
      return result as T;
    })
    .meta(jsonSchema);
}

export const choice = <const T extends string>(names: readonly T[]): z.ZodType<T> =>
  scalar(
    listChoices(names),
    { enum: names },
    (text) => matchName(text, names),
    (text) => didYouMean(text, names),
  );

const toNumber = (text: string): number =>
  /^[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i.test(text.trim()) ? Number(text) + 0 : Number.NaN;
const within = (value: number, min: number, max: number): number | undefined =>
  value >= min && value <= max ? value : undefined;
const commaHint = (text: string): string =>
  /\d,\d/.test(text) ? ' (a number cannot contain a comma: use a point for decimals)' : '';

export const integer = (min: number, max: number = Number.MAX_SAFE_INTEGER): z.ZodType<number> =>
  scalar(
    max === Number.MAX_SAFE_INTEGER ? `a whole number of at least ${min}` : `a whole number from ${min} to ${max}`,
    { type: 'integer', minimum: min, maximum: max },
    (text) => (Number.isInteger(toNumber(text)) ? within(toNumber(text), min, max) : undefined),
  );

export const probability = scalar(
  'a probability from 0 to 1, or a percentage such as 5%',
  { type: ['number', 'string'], minimum: 0, maximum: 1, pattern: '^[\\d.]+ ?%$' },
  (text) => within(text.endsWith('%') ? toNumber(text.slice(0, -1)) / 100 : toNumber(text), 0, 1),
  commaHint,
);

export const rate = (min: number, max: number): z.ZodType<Ppm> =>
  scalar(
    `a rate such as 80ppm, from ${min} to ${max}`,
    { type: ['number', 'string'], minimum: min, maximum: max, pattern: '^[+-]?[\\d.]+ ?ppm$' },
    (text) => {
      const value = within(toNumber(text.replace(/ppm$/i, '').replace(/^[−–]/, '-')), min, max);
      return value === undefined ? undefined : ppm(value);
    },
    commaHint,
  );

const onWords = ['on', 'true', 'yes'];
const offWords = ['off', 'false', 'no'];
export const onOrOff = scalar('on or off (also true or false)', { enum: [true, false, 'on', 'off'] }, (text) => {
  const word = foldName(text);
  if (onWords.includes(word)) return true;
  if (offWords.includes(word)) return false;
  return undefined;
});
export const isOff = (text: string): boolean => [...offWords, 'none'].includes(foldName(text));

/** About 114 years. A clock that is wrong by this much can still be represented exactly in microseconds. */
const maxHours = 1_000_000;
const maxDuration = seconds(maxHours * 3_600);
const durationPattern = '[+-]?[\\d.]+ ?(us|ms|s|min|h)';

function durationHint(text: string): string {
  const cause = explainDuration(text);
  return cause === undefined ? '' : ` (${cause})`;
}

/** Zero needs no unit. */
function readDuration(text: string, min: number): Duration | undefined {
  const value = toNumber(text) === 0 ? none : parseDuration(text);
  return value !== undefined && value >= min && value <= maxDuration ? value : undefined;
}

const durationFrom = (min: number, minText: string): z.ZodType<Duration> =>
  scalar(
    `a duration such as 250us, 20ms or 10s, from ${minText} to ${maxHours}h`,
    { anyOf: [{ type: 'string', pattern: `^${durationPattern}$` }, ...(min <= 0 ? [{ const: 0 }] : [])] },
    (text) => readDuration(text, min),
    durationHint,
  );
export const signedDuration = durationFrom(-maxDuration, `-${maxHours}h`);
export const duration = durationFrom(0, '0s');
export const positiveDuration = durationFrom(1, '1us');

export const thinkTime = scalar<Duration | 'saturated' | 'off'>(
  'a mean duration such as 2s, saturated or off',
  { anyOf: [{ type: 'string', pattern: `^${durationPattern}$` }, { enum: ['saturated', 'off'] }] },
  (text) => matchName(text, ['saturated'] as const) ?? (isOff(text) ? 'off' : readDuration(text, -maxDuration)),
  durationHint,
);

/** Version 0.1.0 treated a negative time in the critical section as zero, and its files must still run. */
const atLeastZero = (time: Duration): Duration => (time < 0 ? none : time);

export const durationRange = scalar<readonly [Duration, Duration]>(
  'one duration, or the shortest and the longest such as 20ms:100ms',
  { type: 'string', pattern: `^${durationPattern}(:${durationPattern})?$` },
  (text) => {
    const parts = text.split(':').map((part) => readDuration(part, -maxDuration));
    const shortest = parts[0];
    const longest = parts.at(-1);
    return parts.length > 2 || shortest === undefined || longest === undefined || shortest > longest
      ? undefined
      : [atLeastZero(shortest), atLeastZero(longest)];
  },
  (text) => text.split(':').map(durationHint).find(Boolean) ?? '',
);

export const countRange = scalar<readonly [number, number]>(
  'a whole number, or the lowest and the highest such as 10:20',
  { type: ['integer', 'string'], minimum: 0, pattern: '^\\d+:\\d+$' },
  (text) => {
    const [, min, max = min] = /^(\d{1,15})(?::(\d{1,15}))?$/.exec(text.trim()) ?? [];
    return Number(min) <= Number(max) ? [Number(min), Number(max)] : undefined;
  },
);

export const delay = scalar<Delay>(
  `none, one duration, ${delayExamples}; at most ${maxHours}h`,
  { type: 'string', examples: ['none', '10ms', 'constant:10ms', 'uniform:2ms:8ms'] },
  (text) => {
    const fixed = isOff(text) ? none : readDuration(text, 0);
    const parsed = fixed === undefined ? parseDelay(text) : constantDelay(fixed);
    return parsed !== undefined && maxDelayOf(parsed) <= maxDuration ? parsed : undefined;
  },
  (text) => text.split(':').map(durationHint).find(Boolean) ?? '',
);

export const nodeReference = scalar('the name or the id of a node', { type: ['string', 'integer'] }, (text) =>
  text.trim(),
);

/** A line of `timeline` or `links`. */
export const line = z.string({
  error: ({ input }) =>
    mismatch(
      input,
      'one line of text',
      isMapping(input) ? ' (YAML reads a colon before a space as a key: remove one of them)' : '',
    ),
});

export const list = <T>(item: z.ZodType<T>, expected: string): z.ZodType<readonly T[]> =>
  z.array(item, { error: ({ input }) => mismatch(input, expected) });

/** The form in which keys are compared, so that `answerWithin`, `answer-within` and `ANSWER_WITHIN` are one key. */
export const foldKey = (key: string): string => foldName(key).replaceAll('-', '');

/**
 * A mapping with these keys. A key without a value counts as absent. The message about unknown keys has one line for
 * each of them.
 */
export function mapping<S extends z.core.$ZodLooseShape>(shape: S) {
  const keys = Object.keys(shape);
  const keyFor = (typed: string): string | undefined => keys.find((key) => foldKey(key) === foldKey(typed));
  const unknownKey = (typed: string): string =>
    keyFor(typed) === undefined
      ? `found the key ${quote(typed)}${didYouMean(typed, keys)}, expected ${listChoices(keys)}`
      : `found the key ${quote(typed)} in addition to ${keyFor(typed)}, expected each key once`;
  const object = z.strictObject(shape, {
    error: (issue) =>
      issue.code === 'unrecognized_keys'
        ? issue.keys.map(unknownKey).join('\n')
        : mismatch(issue.input, `a mapping with the keys ${keys.join(', ')}`),
  });
  return z.preprocess((value) => {
    if (!isMapping(value)) return value;
    const entries = new Map<string, unknown>();
    for (const [typed, field] of Object.entries(value)) {
      const key = keyFor(typed);
      if (key === undefined) entries.set(typed, field);
      else if (field !== null) entries.set(Object.hasOwn(value, key) || entries.has(key) ? typed : key, field);
    }
    return Object.fromEntries(entries);
  }, object);
}

interface Forms<T> {
  readonly scalar: z.ZodType<T>;
  readonly list?: z.ZodType<T>;
  readonly mapping?: z.ZodType<T>;
}
/** The alternatives of each type created by `anyForm`, for the JSON Schema. */
export const formsOf = new WeakMap<object, readonly z.ZodType[]>();

/**
 * A value that may be written in several forms. Unlike a union, it reports only the mistakes of the form that was used.
 */
export function anyForm<T>(forms: Forms<T>): z.ZodType<T> {
  const type = z.unknown().transform((value, context) => {
    const form = (Array.isArray(value) ? forms.list : isMapping(value) ? forms.mapping : undefined) ?? forms.scalar;
    const { data, error } = form.safeParse(value);
    for (const { path, message } of mistakesOf(error)) context.addIssue({ code: 'custom', path: [...path], message });
    return data as T;
  });
  formsOf.set(type, Object.values(forms));
  return type;
}

export const mistakesOf = (error: z.ZodError | undefined): readonly Mistake[] =>
  (error?.issues ?? []).flatMap((issue): readonly Mistake[] => {
    const path = issue.path as Path;
    if (issue.code !== 'unrecognized_keys') return [{ path, message: issue.message }];
    const messages = issue.message.split('\n');
    return issue.keys.map((key, i) => ({ path: [...path, key], message: messages[i] ?? '' }));
  });

/** Puts the name of the field before the message, as in `election.mode: found ...`. */
export function withField({ path, message }: Mistake): Mistake {
  const field = path.filter((key) => typeof key === 'string' && /^[\w.-]{1,64}$/.test(key)).join('.');
  return { path, message: field === '' ? message : `${field}: ${message}` };
}

/** Refuses a file of another kind or of a later version, whose other mistakes would only mislead. */
export function findVersionMistake(value: unknown, format: Format): Mistake | undefined {
  const { id, noun, version: newest } = format;
  const entry = Object.entries(isMapping(value) ? value : {}).find(([key]) => foldKey(key) === foldKey(id));
  if (entry === undefined) {
    const found = isMapping(value) ? `no key ${id}` : quote(value);
    const kind = `${/^[aeiou]/.test(noun) ? 'an' : 'a'} ${noun}`;
    return { path: [], message: `this is not ${kind}: found ${found}, expected "${id}: ${newest}" as the first line` };
  }
  const version = Number(quote(entry[1]).replaceAll('"', ''));
  const message = version > newest ? versionError(format, version) : undefined;
  return message === undefined ? undefined : { path: [id], message };
}
