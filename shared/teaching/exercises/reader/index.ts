/** The one reader of a question. The web UI, the command line and a URL all give it their text as it was typed. */

import type { Flag, Input } from '../fields.ts';
import { withTypedRefusal } from '../refusal.ts';
import type { Remark } from '../sentences/remarks.ts';
import { type Form, InputError, type Read, type Reading, requireCount } from './form.ts';
import { normalise } from './list.ts';

/** Several patterns need quadratic time for a run of one kind of character. */
const maxRun = 200;
const maxLength = 20_000;

function cleanField(flag: Flag, raw: string, remark: Form['remark']): string {
  const text = normalise(raw);
  const run = text.match(/\d+|\s+|-+/g)?.find(({ length }) => length > maxRun);
  if (run !== undefined) throw new InputError(flag, { kind: 'long-run', run, max: maxRun });
  requireCount(flag, text.length, 'characters', 0, maxLength);
  // A dash before a number is a bullet only if every line has one. Before a drift, it is always a minus sign.
  const isDashed = /^- .*(?:\n\s*- .*)+$/.test(text) && !(flag === 'rates' && /^- [\d.]+[^\d\n]/.test(text));
  // Of the other fields, only the clocks can all be negative.
  const [, found] = /^- ([\d.]+ ?\p{L}*) ?\n/u.exec(text) ?? [];
  if (isDashed && flag === 'clocks' && found !== undefined) remark(flag, { kind: 'bullets', found });
  return text.replaceAll(isDashed ? /^\s*- /gm : /^[ \t]*(?:[•◦▪■‣●○·*\uf0b7]|-(?=\s\p{L}|\t))[ \t]*/gmu, '');
}

function readFields<Q>(read: (form: Form) => Read<Q>, input: Input, isRealTime: boolean): Reading<Q> {
  const remarks = new Map<string, Remark>();
  const remark: Form['remark'] = (flag, detail) => {
    const key = [flag, detail.kind, 'name' in detail && detail.name].join();
    if (!remarks.has(key)) remarks.set(key, { flag, ...detail });
  };
  const fields = Object.entries(input).map(([flag, raw]) => [flag, cleanField(flag as Flag, raw, remark)] as const);
  const reading = read({
    typed: Object.fromEntries(fields.filter(([, text]) => /[^\s,;]/.test(text))),
    isRealTime,
    remark,
  });
  return { ...reading, remarks: [...remarks.values()] };
}

/** `read` is the reader of one exercise. Throws an `InputError` for a question that cannot be read in just one way. */
export const readQuestion = <Q>(read: (form: Form) => Read<Q>, input: Input, isRealTime = false): Reading<Q> =>
  withTypedRefusal((each) => readFields(read, each, isRealTime), input);
