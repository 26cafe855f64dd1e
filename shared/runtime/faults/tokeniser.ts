/**
 * Splits a command into words. A space inside one value, as in `6 s` or `kmc, mit / sols`, does not split the value.
 */
import { isTimeUnit } from '../../core/time.ts';

const endsInNumber = /(?:^|[:=])[+\-−–]?[\d.,]*\d$/;
const startsWithUnit = (word: string): boolean => isTimeUnit(word.split(':')[0] ?? '') || /^ppm$/i.test(word);

/**
 * `isNode` is needed for the list of receivers of the command `lie`. There, `1 h` may be the node with id 1 and a node
 * named `h`, and must not be joined into a duration.
 */
export function tokenise(parts: readonly string[], isNode: (word: string) => boolean = () => false): readonly string[] {
  const words: string[] = [];
  for (const part of parts.flatMap((text) => text.split(/\s+/)).filter((text) => text !== '')) {
    const last = words.at(-1) ?? '';
    const isReceiver = words.length > 3 && words[0]?.toLowerCase() === 'lie' && isNode(last) && isNode(part);
    const continues =
      /[,/:>=]$/.test(last) ||
      /^[,/:>=]/.test(part) ||
      (endsInNumber.test(last) && startsWithUnit(part) && !isReceiver);
    if (continues && words.length > 0 && !part.startsWith('--')) words[words.length - 1] = last + part;
    else words.push(part);
  }
  return words;
}

export interface ArgsAndOptions {
  readonly args: readonly string[];
  /** Keyed by name without the dashes. The value of a flag is the empty string. */
  readonly options: ReadonlyMap<string, string>;
}

/** Separates `--name value` and `--name=value` from the arguments, or returns an error message. */
export function splitOptions(
  commandName: string,
  words: readonly string[],
  allowed: readonly string[],
): ArgsAndOptions | string {
  const args: string[] = [];
  const options = new Map<string, string>();
  for (let i = 0; i < words.length; i++) {
    const word = words[i] ?? '';
    const [, typed, inline] = /^--([^=]*)(?:=(.*))?$/.exec(word) ?? [];
    if (typed === undefined) {
      args.push(word);
      continue;
    }
    const name = typed.toLowerCase();
    if (!allowed.includes(name))
      return `${commandName} has no option --${typed}: it takes ${allowed.length === 0 ? 'none' : allowed.map((one) => `--${one}`).join(', ')}`;
    if (options.has(name)) return `--${name} is given twice`;
    if (name === 'one-way' && inline !== undefined) return `--one-way takes no value, found ${inline}`;
    const value = name === 'one-way' ? '' : (inline ?? words[++i]);
    if (value === undefined || value.startsWith('--') || (value === '' && name !== 'one-way'))
      return `--${name} needs a value`;
    options.set(name, value);
  }
  return { args, options };
}
