/** Reads a question on drift. A rate is `40 ppm`, `0.1%`, `10^-6`, `2 s a day`, or the ticks beside a nominal number. */
import type { Flag } from '../fields.ts';
import { parseSpan } from './duration.ts';
import { type Form, InputError, mismatch, type Read, requireCount, textOr } from './form.ts';
import { readValue, readValues, splitNumberError } from './values.ts';

/** What a clock gains in each second, in seconds. With `isBound`, it may gain or lose up to that much. */
export interface Rate {
  readonly text: string;
  readonly drift: number;
  readonly isBound: boolean;
  readonly ticks?: number;
}

/** The lengths of time are in microseconds, and need not be whole. */
export interface DriftQuestion {
  /** Two or more. */
  readonly rates: readonly Rate[];
  /** The student's name for each of `rates`, if it has one. */
  readonly names: readonly (string | undefined)[];
  readonly nominal: number | undefined;
  /** At least one of these two is given. */
  readonly intervalUs: number | undefined;
  readonly limitUs: number | undefined;
  readonly residualUs: number;
}

const directed = /\b(?:gains|loses|fast|slow) [\d.].*/i;
const maxClocks = 10;
const fractions: Readonly<Record<string, number>> = { '': 1, '%': 1e-2, percent: 1e-2, ppm: 1e-6, ppb: 1e-9 };

/** Writes `10^-6` or `5 x 10^-6` as `5e-6`. Text that is copied from a PDF has lost the `^`. */
const power = /^(?:([\d.]+) ?[x×*·] ?)?10(?:\^|\*\*|(?=-\d(?!\d)))[({]?([+-]?\d+)[)}]?/;
const withExponent = (text: string): string => text.replace(power, (_, factor = 1, n) => `${factor}e${n}`);

function splitNumber(text: string): readonly [value: number, rest: string] {
  const [, number, rest = ''] = /^(\d*\.?\d+(?:e[+-]?\d+)?)? ?(.*)$/s.exec(withExponent(text).toLowerCase()) ?? [];
  return [Number(number), rest];
}

/** `2 min`, `every 10 days` or `once a minute`. */
const parsePeriod = (text: string): number =>
  parseSpan(withExponent(text.replace(/^(?:once )?(?:(?:every|each|per|an?) )?/i, '')).replace(/^(?=\p{L})/u, '1'));

function parseRate(text: string): Rate & { readonly hasSign: boolean } {
  const [, sign, amount = '', word] =
    /^(±|\+\/?-|[+-]|gains|loses|fast|slow)? ?(.*?)(?: (fast|slow))?$/is.exec(text) ?? [];
  const [gain = '', span] = amount.split(/ ?\/ ?| (?:per|an?|every|each|in) /i);
  const [count, unit] = splitNumber(gain);
  // "0.1% a day" is 0.1% of any length of time.
  const isFraction = span === undefined || (unit !== '' && Object.hasOwn(fractions, unit) && parsePeriod(span) > 0);
  const size = isFraction ? count * (fractions[unit] ?? Number.NaN) : parsePeriod(gain) / parsePeriod(span);
  if (size >= 1 && unit === '') throw new InputError('nominal', { kind: 'no-nominal', found: text });
  if (!(size >= 0 && size < 1)) throw mismatch('rates', text, 'rate');
  const direction = (sign ?? word ?? '').toLowerCase();
  const isBound = !['+', '-', 'gains', 'loses', 'fast', 'slow'].includes(direction) && size > 0;
  return { text, drift: ['-', 'loses', 'slow'].includes(direction) ? -size : size, isBound, hasSign: direction !== '' };
}

function parseRates(form: Form, texts: readonly string[]): readonly Rate[] {
  const rates = texts.map(parseRate);
  const drifting = rates.filter(({ drift }) => drift !== 0);
  const unsigned = drifting.find(({ hasSign }) => !hasSign);
  if (drifting.length > 1 && unsigned !== undefined)
    throw new InputError('rates', { kind: 'no-sign', found: unsigned.text });
  const [only] = rates;
  if (only === undefined || rates.length > 1) return rates;
  form.remark('rates', { kind: only.isBound ? 'both-drift' : 'other-is-exact', found: only.text });
  return [only, only.isBound ? only : { text: '0', drift: 0, isBound: false }];
}

/** Whatever follows the numbers, such as `ticks per ms`, must be the same in all that have it. */
function parseTicks(form: Form, nominalText: string, texts: readonly string[]) {
  const all = [nominalText, ...texts].map(splitNumber);
  const unit = all.find(([, rest]) => rest !== '')?.[1] ?? '';
  const [nominal = 1, ...ticks] = all.map(([count, rest], i) => {
    if (count > 0 && count < 1e15 && ['', unit].includes(rest) && /^(?:$|ticks?|times?|[kmg]?hz$|\/|per )/.test(rest))
      return count;
    throw mismatch(i === 0 ? 'nominal' : 'rates', texts[i - 1] ?? nominalText, 'ticks');
  });
  const far = ticks.findIndex((count) => Math.abs(count - nominal) > nominal / 2);
  if (far >= 0) throw mismatch('rates', texts[far] ?? '', 'ticks');
  if (ticks.length === 1) form.remark('rates', { kind: 'other-is-exact', found: texts.join() });
  const rates = (ticks.length === 1 ? [...ticks, nominal] : ticks).map(
    (count): Rate => ({ text: `${count}`, drift: (count - nominal) / nominal, isBound: false, ticks: count }),
  );
  return { nominal, rates };
}

export function readDrift(form: Form): Read<DriftQuestion> {
  const isEmpty = Object.keys(form.typed).length === 0;
  const typed = { ...form.typed, ...(isEmpty && { limit: textOr(form, 'limit', '1ms') }) };
  const { entries, doubt } = readValues(form, 'rates', textOr(form, 'rates', '50ppm'));
  // In "loses 30 ppm", the first word is no name.
  const texts = entries.map(({ label, text }) => (!typed.nominal && directed.exec(`${label} ${text}`)?.[0]) || text);
  const names = entries.map(({ label, text }, i) => (texts[i] === text ? label : undefined));
  // Only ticks are whole numbers, and those are close to the nominal number.
  if (doubt !== undefined && !texts.every((text) => Number(text) > Number.parseFloat(typed.nominal ?? '') / 2))
    throw splitNumberError('rates', doubt);
  requireCount('rates', texts.length, 'clocks', 1, maxClocks);
  const input: Partial<Record<Flag, string>> = { rates: texts.join(', ') };
  for (const flag of ['nominal', 'interval', 'limit', 'residual'] as const)
    if (typed[flag] !== undefined) input[flag] = readValue(form, flag, typed[flag]);
  const { rates, nominal } =
    input.nominal === undefined
      ? { rates: parseRates(form, texts), nominal: undefined }
      : parseTicks(form, input.nominal, texts);
  const [intervalUs, limitUs, residualUs = 0] = (['interval', 'limit', 'residual'] as const).map((flag) => {
    const found = input[flag];
    if (found === undefined) return undefined;
    const us = parsePeriod(found);
    if (us < 1e15 && (us > 0 || (us === 0 && flag === 'residual'))) return us;
    if (!Number.isNaN(us)) throw mismatch(flag, found, us > 0 ? 'shorter-span' : 'span');
    throw new InputError(flag, { kind: 'not-a-duration', found, value: found, expected: 'span' });
  });
  if (intervalUs === undefined && limitUs === undefined) throw new InputError('limit', { kind: 'no-drift-question' });
  if (limitUs !== undefined && residualUs >= limitUs) throw new InputError('residual', { kind: 'large-residual' });
  return { question: { rates, names: names.length > 1 ? names : [], nominal, intervalUs, limitUs, residualUs }, input };
}
