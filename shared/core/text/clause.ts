/** A sentence that keeps its nodes and amounts as data. Its text is written only when somebody reads it. */
import { describeBound, describeDuration, describeExactly, describeSigned } from './duration.ts';

interface Amount {
  readonly us: number;
  readonly as: 'offset' | 'bound' | undefined;
}

type Part = string | Amount | { readonly node: string };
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

  /** No amount is rounded if two different ones would look equal, or if the reader compares them with a bound. */
  toString(): string {
    const { parts } = this;
    const amounts = parts.filter(isAmount);
    const looksLike = (a: Amount, b: Amount): boolean =>
      Math.abs(a.us - b.us) >= 1 && describeAmount(a, false) === describeAmount(b, false);
    const isExact = amounts.some((a, i) => a.as === 'bound' || amounts.slice(i + 1).some((b) => looksLike(a, b)));
    return parts
      .map((part) => (typeof part === 'string' ? part : isAmount(part) ? describeAmount(part, isExact) : part.node))
      .join('');
  }
}

/** The tag of a template: clause`${node('kmc')} went back by ${amount(us)}`. */
export const clause = (texts: TemplateStringsArray, ...values: readonly (Text | number)[]): Clause =>
  new Clause(values, texts);

export const joinClauses = (texts: readonly Text[], separator: string): Clause =>
  new Clause(texts.flatMap((text, i) => (i === 0 ? [text] : [separator, text])));

export const nodeName = (node: string): Clause => new Clause([{ node }]);
export const amount = (us: number, as?: Amount['as']): Clause => new Clause([{ us, as }]);

export const nodesOf = ({ parts }: Clause): readonly string[] => [
  ...new Set(parts.filter((part) => typeof part !== 'string' && 'node' in part).map(({ node }) => node)),
];
export const amountsOf = ({ parts }: Clause): readonly number[] => parts.filter(isAmount).map(({ us }) => us);
const isAmount = (part: Part): part is Amount => typeof part !== 'string' && 'us' in part;

function describeAmount({ us, as }: Amount, isExact: boolean): string {
  if (as === 'offset') return describeSigned(us, isExact);
  if (as === 'bound') return describeBound(us, isExact);
  return `${us < 0 ? '-' : ''}${isExact ? describeExactly(us) : describeDuration(us)}`;
}
