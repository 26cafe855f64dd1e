/** Evaluates a formula in n, such as `2(n - 1)` or `n^2 + 4n log2(n)`. */
import { log, power } from '../../core/maths.ts';

/** Rounding errors must not turn log2(8) into a number just above 3. */
const snap = (x: number): number => (Math.abs(x - Math.round(x)) < 1e-9 * Math.max(1, Math.abs(x)) ? Math.round(x) : x);

const functions: ReadonlyMap<string, (x: number) => number> = new Map([
  ['log2', (x: number) => (x > 0 && Number.isFinite(x) ? snap(log(x) / log(2)) : Number.NaN)],
  ['sqrt', Math.sqrt],
  ['ceil', (x: number) => Math.ceil(snap(x))],
  ['floor', (x: number) => Math.floor(snap(x))],
]);

export const formulaSyntax = `numbers, n, + - * / ^, brackets, ${[...functions.keys()].join(', ')}`;

function raise(base: number, exponent: number): number {
  if (!(Math.abs(exponent) <= 64) || !Number.isFinite(base)) return Number.NaN;
  if (!Number.isInteger(exponent)) return base > 0 ? snap(power(base, exponent)) : Number.NaN;
  const product = Array.from({ length: Math.abs(exponent) }).reduce<number>((result) => result * base, 1);
  return exponent < 0 ? 1 / product : product;
}

/** Returns `undefined` if the text is no formula. The result may be infinite or NaN, as after a division by zero. */
export function evaluateFormula(text: string, n: number): number | undefined {
  const plain = text.replaceAll(/[−–]/g, '-').replaceAll(/[×·]/g, '*').replaceAll('²', '^2');
  const tokens: string[] = plain.match(/\d+(?:\.\d+)?|log2|sqrt|ceil|floor|\S/g) ?? [];
  let isValid = true;
  const take = (token: string): boolean => tokens[0] === token && tokens.shift() !== undefined;
  const expect = (token: string): void => {
    if (!take(token)) isValid = false;
  };

  function readSum(): number {
    let value = readProduct();
    while (tokens[0] === '+' || tokens[0] === '-') value += (tokens.shift() === '+' ? 1 : -1) * readProduct();
    return value;
  }

  /** The sign `*` may be left out, except before a number. */
  function readProduct(): number {
    let value = readPower();
    for (;;) {
      const [next = ''] = tokens;
      if (take('/')) value /= readPower();
      else if (take('*') || next === 'n' || next === '(' || functions.has(next)) value *= readPower();
      else return value;
    }
  }

  function readPower(): number {
    const base = readOperand();
    return take('^') ? raise(base, readPower()) : base;
  }

  function readOperand(): number {
    if (take('n')) return n;
    if (/^\d/.test(tokens[0] ?? '')) return Number(tokens.shift());
    const apply = functions.get(tokens[0] ?? '');
    if (apply !== undefined) tokens.shift();
    expect('(');
    if (!isValid) return Number.NaN;
    const value = readSum();
    expect(')');
    return apply?.(value) ?? value;
  }

  const value = readSum();
  return isValid && tokens.length === 0 ? value : undefined;
}
