/** For text that has several readings, the text that asks for each. */

export function rewriteComma(found: string): Readonly<Partial<Record<'decimal' | 'whole' | 'list', string>>> {
  const [, unit = ''] = /\d ?([^\d.,: '’][^,]*)$/.exec(found) ?? [];
  const isGrouped = /^[+-]?[1-9]\d{0,2}(?:[,. '’]\d{2,3})*[, '’]\d{3}(?!\d)|\.\d{3},/.test(found);
  const whole = /\.\d{3},/.test(found)
    ? found.replaceAll('.', '').replace(',', '.')
    : found.replaceAll(/[, '’](?=\d)/g, '');
  return {
    ...(/^[^,.]*,[^,.]*$/.test(found) && { decimal: found.replace(',', '.') }),
    ...(isGrouped && { whole }),
    ...(!found.includes(':') && { list: found.replaceAll(/(?<=\d)[, '’](?=\d)/g, `${unit}, `) }),
  };
}

export type Pairs = { entries: readonly { label: string | undefined; text: string }[] };

export const rewritePairs = ({ entries }: Pairs): Readonly<Record<'labelled' | 'flat', string>> => ({
  labelled: entries.map(({ label, text }) => `${label}=${text}`).join(', '),
  flat: entries.flatMap(({ label, text }) => (label === undefined ? text : [label, text])).join(', '),
});

export const omitRefused = <T extends object>(rewrites: T, refused: readonly string[] = []): Partial<T> =>
  Object.fromEntries(Object.entries(rewrites).filter(([, text]) => !refused.includes(text))) as Partial<T>;
