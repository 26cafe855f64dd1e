/**
 * Explains output that is nearly an answer. Such a line is no error by itself, because a program may print it for
 * debugging and then answer. It is the explanation when no answer follows. An explanation quotes nothing from the line,
 * so a report with secret seeds may show it.
 */
import { parseJson } from '../../../shared/core/json.ts';

/** This limit and the next bound the time of the search. */
const maxLines = 200;
const maxLineLength = 8_000;

const hasStep = (text: string): boolean => /\bstep\\?["']?\s*[:=]/i.test(text);
const hasActions = (text: string): boolean => /\b(?:do|actions)\\?["']?\s*[:=]\s*(?:\[|null|nil|None)/i.test(text);
const count = (text: string, character: string): number => text.split(character).length - 1;

/** The first rule that matches gives the cause. A rule sees the line with every string in double quotes emptied. */
const syntaxRules: readonly (readonly [RegExp, string])[] = [
  [/'/, 'it has single quotes. JSON needs double quotes, as in {"step":1,"do":[]}'],
  [/[{,]\s*[a-z_]\w*\s*[:=]/i, 'a name has no quotes. JSON needs them, as in {"step":1,"do":[]}'],
  [/""\s*=/, 'it has = after a name. JSON needs a colon, as in {"step":1,"do":[]}'],
  [/,\s*\]/, 'it has a comma before ]. JSON allows no comma after the last item of a list'],
  [/,\s*\}/, 'it has a comma before }. JSON allows no comma after the last field of an object'],
  [/[[{,]\s*,/, 'it has a comma with no item before it'],
  [/:\s*-?\d+,\d/, 'a number has a comma in it. Write only digits, as in 1500000'],
  [/[:[,]\s*(?:True|False|None|NULL|nil)\b/, 'it has a word that JSON does not know. Write true, false and null'],
  [/[:[,]\s*(?!(?:true|false|null)\b)-?[a-z_]/i, 'a value is not a number, and has no quotes'],
  [/(?:""|[\d\]}])\s*(?:""|[{[])/, 'a comma is missing between two items'],
];

function explainValue(value: unknown): string {
  if (typeof value === 'string') return 'it is a string that contains JSON. Convert the answer to JSON only once';
  if (Array.isArray(value)) return 'it is a list. Print one object, as in {"step":1,"do":[]}';
  const hasCapitals = Object.keys(value ?? {}).some(
    (name) => /^(?:step|do)$/i.test(name) && name !== name.toLowerCase(),
  );
  if (hasCapitals) return 'a name has a capital letter. Write "step" and "do" in small letters';
  return 'it has no field "step". Repeat the step of the input, as in {"step":1,"do":[]}';
}

function explainSyntax(line: string): string {
  if (line.length > maxLineLength) return 'it is not valid JSON';
  if (line.includes('\u001b[')) return 'it has colour codes. Print plain JSON';
  const code = line.slice(Math.max(0, line.indexOf('{'))).replaceAll(/"(?:[^"\\]|\\.)*"/g, '""');
  if (!code.startsWith('{')) return 'it has no braces. Print one object, as in {"step":1,"do":[]}';
  const end = line.lastIndexOf('}') + 1;
  const object = parseJson(line.slice(line.indexOf('{'), end));
  if (object !== undefined)
    return line.slice(end).trim() === ''
      ? explainValue(object)
      : 'it has text after the last }. The line must end there';
  const rule = syntaxRules.find(([pattern]) => pattern.test(code));
  if (rule !== undefined) return rule[1];
  const unbalanced = ['[]', '{}'].find(([open = '', close = '']) => count(code, open) !== count(code, close));
  return unbalanced === undefined
    ? 'it is not valid JSON'
    : `its brackets ${unbalanced[0]} and ${unbalanced[1]} do not match`;
}

function explainLine(line: string): string | undefined {
  const value = parseJson(line);
  // Go and C# write `{}` for an object whose fields are private.
  const isNearlyAnswer = hasActions(line)
    ? hasStep(line) || value !== undefined
    : /^(?:\{\}|\{\s*["']?step["']?\s*:\s*\d+\s*\})$/i.test(line);
  if (!isNearlyAnswer) return undefined;
  return value === undefined ? explainSyntax(line) : explainValue(value);
}

/**
 * `lines` is the standard output of a step that has no answer. Returns what is wrong with the last attempt at one, as a
 * clause about "it".
 */
export function explainMalformedAnswer(lines: readonly string[]): string | undefined {
  const last = lines.slice(-maxLines);
  const first = last.findLastIndex((line) => line.startsWith('{') && !line.trimEnd().endsWith('}'));
  const block = first < 0 ? '' : last.slice(first).join('');
  const isAnswerInOneLine = last.slice(first).some((line) => hasStep(line) && hasActions(line));
  if (hasStep(block) && hasActions(block) && !isAnswerInOneLine)
    return 'it takes several lines. Print the whole answer on one line, without indentation';
  return last
    .toReversed()
    .values()
    .map((line) => explainLine(line.trim()))
    .find((cause) => cause !== undefined);
}
