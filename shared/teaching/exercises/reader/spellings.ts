/** Rewrites the usual spellings of a time that have only one meaning. */
import { isTimeUnit } from '../../../core/time.ts';

const half = String.raw`[ap]\.?m\b\.?`;
const time = String.raw`\d\d?(?::\d\d[\d:.]{0,16}(?: ?${half})?| ?${half})`;

const rules: readonly (readonly [RegExp, string])[] = [
  // 10.00.05, unless it is the date before a time
  [/(?<![\d.:])(\d\d?)\.(\d\d)\.(\d\d)(?!\d| \d+:)/g, '$1:$2:$3'],
  // 3.25 pm
  [new RegExp(String.raw`(?<![\d.:])(\d\d?)\.(\d\d)(?= ?${half})`, 'gi'), '$1:$2'],
  // 15:25 hrs
  [/(?<=\d:\d\d) ?(?:hrs?|h|hours)\b\.?/gi, ''],
  [/(?<![\d.:])(\d\d?) ?o['’]clock/gi, '$1:00'],
  // Spaces between times, as in 3:00 pm 3:25 pm and A 3:00 B 3:25
  [
    new RegExp(String.raw`(?<=${time}) (?!${half}|and |then )(?=(?:\p{L}[\p{L}\d]{0,30}[ =:]{1,3})?${time})`, 'giu'),
    ', ',
  ],
];

/** As in `20 ms 40 ms`. Different units make one duration, as in `1 min 30 s`. */
const beforeSameUnit = /(?<=\d ?(\p{L}{1,12})) (?=[+-]?[\d.]+ ?\1(?!\p{L}))/gu;

export const respell = (text: string): string =>
  rules
    .reduce((result, [pattern, replacement]) => result.replaceAll(pattern, replacement), text)
    .replaceAll(beforeSameUnit, (space, unit) => (isTimeUnit(unit) ? ', ' : space));
