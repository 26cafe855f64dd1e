/**
 * A sentence that keeps its nodes, messages and amounts as data. Its text is written only when somebody reads it: in
 * the released units for a program, and with `describeDuration` for a person.
 */
import { type Duration, formatBound, formatDuration, formatOffset, formatSpan } from '../time.ts';
import { describeBound, describeDuration, describeSigned } from './duration.ts';

/** `as` and `decimals` select the released format. Without them, it is that of `formatSpan`. */
interface Amount {
  readonly us: number;
  readonly as?: 'offset' | 'unsigned' | 'bound' | 'ms' | 's' | 'min' | undefined;
  readonly decimals?: number | undefined;
}

/** The name of a message. With `released`, it is any name that the released text has in other words. */
interface Name {
  readonly message: string;
  readonly released?: string;
}

export type Part = string | Amount | { readonly node: string } | Name;
export type Text = string | Clause;

const noTexts: readonly string[] = [];

export class Clause {
  readonly #values: readonly (Part | Clause | number)[];
  readonly #texts: readonly string[];
  #parts: readonly Part[] | undefined;

  /** Each value follows the text of the same index, as in a template. Most clauses are never read, so this does no work. */
  constructor(values: readonly (Part | Clause | number)[], texts: readonly string[] = noTexts) {
    this.#values = values;
    this.#texts = texts;
  }

  /** Plain data, which can be sent as JSON. */
  get parts(): readonly Part[] {
    this.#parts ??= this.#appendTo([]);
    return this.#parts;
  }

  #appendTo(parts: Part[]): Part[] {
    for (let i = 0; i <= this.#values.length; i += 1) {
      const text = this.#texts[i];
      const value = this.#values[i] ?? '';
      if (text) parts.push(text);
      if (value instanceof Clause) value.#appendTo(parts);
      else if (value !== '') parts.push(typeof value === 'number' ? `${value}` : value);
    }
    return parts;
  }

  /** The released text. */
  toString(): string {
    return write(this.parts, formatAmount, ({ message, released = message }) => released);
  }

  /** The text for people. If rounding would make different amounts look equal, none is rounded. */
  describe(nameMessage: (kind: string) => string = (kind) => kind): string {
    const { parts } = this;
    const amounts = parts.filter(isAmount);
    const looksLike = (a: Amount, b: Amount): boolean =>
      Math.abs(a.us - b.us) >= 1 && describeAmount(a, false) === describeAmount(b, false);
    const isExact = amounts.some((a) => amounts.some((b) => looksLike(a, b)));
    return write(
      parts,
      (one) => describeAmount(one, isExact),
      ({ message }) => nameMessage(message),
    );
  }
}

/** The tag of a template: clause`${node('kmc')} went back by ${amount(us)}`. */
export const clause = (texts: TemplateStringsArray, ...values: readonly (Text | number)[]): Clause =>
  new Clause(values, texts);

export const joinClauses = (texts: readonly Text[], separator: string): Clause =>
  new Clause(texts.flatMap((text, i) => (i === 0 ? [text] : [separator, text])));

export const nodeName = (node: string): Clause => new Clause([{ node }]);
export const messageName = (message: string): Clause => new Clause([{ message }]);
/** A student knows only one clock of a node. */
export const rawClock = new Clause([{ message: 'clock', released: 'raw clock' }]);
export const amount = (us: number, as?: Amount['as'], decimals?: number): Clause => new Clause([{ us, as, decimals }]);

export const nodesOf = (parts: readonly Part[]): readonly string[] => [
  ...new Set(parts.filter((part) => typeof part !== 'string' && 'node' in part).map(({ node }) => node)),
];
export const amountsOf = (parts: readonly Part[]): readonly number[] => parts.filter(isAmount).map(({ us }) => us);
const isAmount = (part: Part): part is Amount => typeof part !== 'string' && 'us' in part;

function write(parts: readonly Part[], format: (one: Amount) => string, formatName: (one: Name) => string): string {
  const writePart = (part: Exclude<Part, string>): string =>
    'us' in part ? format(part) : 'node' in part ? part.node : formatName(part);
  return parts.map((part) => (typeof part === 'string' ? part : writePart(part))).join('');
}

function formatAmount({ us, as, decimals }: Amount): string {
  if (as === 'offset') return formatOffset(us as Duration);
  if (as === 'unsigned') return formatOffset(us as Duration).slice(1);
  if (as === 'bound') return formatBound(us as Duration);
  return as === undefined ? formatSpan(us) : formatDuration(us, as, decimals);
}

function describeAmount({ us, as }: Amount, isExact: boolean): string {
  if (as === 'offset') return describeSigned(us, isExact);
  if (as === 'bound') return describeBound(us, isExact);
  return `${us < 0 ? '-' : ''}${describeDuration(us, isExact ? 1 : undefined)}`;
}
