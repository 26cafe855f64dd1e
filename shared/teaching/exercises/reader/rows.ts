/** Matches the columns of a table by the labels of their values, as in `A=20ms, B=40ms` and `B=10:00:05, A=10:00:00`. */
import type { Flag } from '../fields.ts';
import { type Form, InputError } from './form.ts';
import type { LabelledItem } from './list.ts';
import type { Values } from './values.ts';

type Columns = ReadonlyMap<Flag, Values>;

interface NamedColumn {
  readonly flag: Flag;
  readonly entries: readonly LabelledItem[];
  /** For each value, the name of its row. It is empty if the value has none. */
  readonly keys: readonly string[];
}

/** Courses call the times of an exchange T0 to T4, so such a label need not name a row. */
export const isTimeLabel = (label: string): boolean => /^t\d$/i.test(label);

/** The words that all labels share say what the values are: the rows of `RTT1, RTT2` and `Ts 1, Ts 2` are 1 and 2. */
function keysOf(entries: readonly LabelledItem[]): readonly string[] {
  const words = entries.map(({ label = '' }): readonly string[] => label.toUpperCase().match(/\p{L}+|\d+/gu) ?? []);
  // A single value may be labelled in any words, so only a letter counts as a name.
  if (words.length === 1) return words.map((own) => (/^[A-SU-Z]\d*$/.test(own.join('')) ? own.join('') : ''));
  const isShared = (word: string): boolean => words.every((own) => own.includes(word));
  return words.map((own) => own.filter((word) => !isShared(word)).join(''));
}

const labelsOf = ({ entries }: NamedColumn): readonly string[] => entries.flatMap(({ label }) => label ?? []);
const listLabels = ({ entries }: NamedColumn): string => entries.map(({ label }) => label ?? '(no label)').join(', ');
const namesEveryRow = ({ keys }: NamedColumn): boolean => !keys.includes('') && new Set(keys).size === keys.length;
const isInLine = (a: NamedColumn, b: NamedColumn): boolean =>
  a.keys.every((key, i) => key === '' || b.keys[i] === key || (b.keys[i] === '' && !b.keys.includes(key)));
const hasSameRows = (a: NamedColumn, b: NamedColumn): boolean =>
  namesEveryRow(a) && namesEveryRow(b) && a.keys.every((key) => b.keys.includes(key));
const sharesLabel = (a: NamedColumn, b: NamedColumn): boolean =>
  labelsOf(a).some(
    (label) => !isTimeLabel(label) && labelsOf(b).some((each) => each.toUpperCase() === label.toUpperCase()),
  );

/**
 * The columns have equal lengths. They get the order of the first one with labels. Labels that have nothing in common
 * cannot be matched, so their values keep their order.
 */
export function matchRows(form: Form, columns: Columns): Columns {
  const named = [...columns]
    .map(([flag, { entries }]): NamedColumn => ({ flag, entries, keys: keysOf(entries) }))
    .filter(({ keys }) => keys.some(Boolean));
  const matched = new Map(columns);
  for (const [i, column] of named.entries()) {
    const { flag, entries, keys } = column;
    const earlier = named.slice(0, i);
    const other = earlier.find((each) => hasSameRows(each, column)) ?? earlier.find((each) => !isInLine(each, column));
    if (other === undefined || isInLine(other, column)) continue;
    const detail = { labels: listLabels(column), other: other.flag, otherLabels: listLabels(other) };
    if (hasSameRows(other, column)) {
      // The values of any other column could belong to either order.
      const unmatched = [...columns.keys()].find(
        (each) => !named.some((c) => c.flag === each && hasSameRows(c, column)),
      );
      if (unmatched !== undefined) throw new InputError(unmatched, { kind: 'row-order', flags: [other.flag, flag] });
      const inOrder = other.keys.flatMap((key) => entries[keys.indexOf(key)] ?? []);
      matched.set(flag, { entries: inOrder, texts: inOrder.map(({ text }) => text), doubt: undefined });
    } else if (sharesLabel(other, column)) throw new InputError(flag, { kind: 'other-rows', ...detail });
    else form.remark(flag, { kind: 'by-position', ...detail });
  }
  const first = named.find((column) => namesEveryRow(column) && !labelsOf(column).some(isTimeLabel));
  if (first !== undefined && first.keys.length > 1 && first.keys.some((key, i) => key !== `${i + 1}`))
    form.remark(first.flag, { kind: 'rows', names: labelsOf(first) });
  return matched;
}
