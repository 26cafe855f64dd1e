/** The register that critical sections write to: what it takes, what it refuses, and what it knows again after a crash. */
import { describe, expect, it } from 'vitest';
import type { FencingToken } from '../../../../shared/protocol.ts';
import { type LedgerTypes, ledger, type Write } from '../../../../shared/register/fenced-register.ts';
import { Bench, member, one, reading, term, three, two } from '../given.ts';

const token = (count: number, number = 1): FencingToken => ({ term: term(three, 1, number), count });
const write = (part: Write['part'], value: number, rest: Partial<Write> = {}): Write => ({
  kind: 'ledger.write',
  incarnation: 1,
  request: 1,
  part,
  generation: 0,
  token: token(1),
  value,
  ...rest,
});

const fenced = (): Bench<LedgerTypes> => new Bench(ledger({ fencing: true }), member(one));
/** What it answered the write with, or `nothing`. */
const answer = (bench: Bench<LedgerTypes>, from: typeof two, asked: Write): string => {
  const [sent] = bench.hear(from, asked, 0).effects.flatMap((e) => (e.kind === 'send' ? [e.message] : []));
  return sent === undefined ? 'nothing' : 'value' in sent ? `${sent.kind} ${sent.value}` : sent.kind;
};

describe('the register', () => {
  it('is read by the write that opens a section, and set by the one that closes it', () => {
    const bench = fenced();
    expect(answer(bench, two, write('open', 0))).toBe('ledger.accepted 0');
    expect(answer(bench, two, write('close', 1))).toBe('ledger.accepted 1');
    expect(answer(bench, three, write('open', 7, { token: token(2) }))).toBe('ledger.accepted 1');
  });

  it('refuses a token below the highest, and forgets nothing for that', () => {
    const bench = fenced();
    answer(bench, three, write('open', 0, { token: token(2) }));
    expect(answer(bench, two, write('close', 9))).toBe('ledger.refused');
    expect(bench.state).toMatchObject({ value: 0, highest: token(2) });
    expect(answer(bench, three, write('close', 1, { token: token(2) }))).toBe('ledger.accepted 1');
  });

  it('puts every token of a later lock above those of an earlier one', () => {
    const bench = fenced();
    answer(bench, two, write('open', 0, { token: token(9, 9) }));
    expect(answer(bench, three, write('close', 1, { generation: 1 }))).toBe('ledger.accepted 1');
    expect(answer(bench, two, write('close', 5, { token: token(9, 9) }))).toBe('ledger.refused');
  });

  it('takes a write once, however often it comes, and none that comes after what followed it', () => {
    const bench = fenced();
    answer(bench, two, write('open', 0));
    answer(bench, two, write('close', 1));
    expect(answer(bench, two, write('close', 5))).toBe('ledger.accepted 1');
    expect(bench.effects.map(({ kind }) => kind)).toEqual(['send']);
    expect(answer(bench, two, write('open', 0))).toBe('nothing');
  });

  it('takes every write where fencing is off, and keeps the highest token all the same', () => {
    const bench = new Bench(ledger({ fencing: false }), member(one));
    answer(bench, three, write('open', 0, { token: token(2) }));
    expect(answer(bench, two, write('close', 4))).toBe('ledger.accepted 4');
    expect(bench.state).toMatchObject({ value: 4, highest: token(2) });
  });

  it('has on its disk what it answers, before it answers', () => {
    const { effects } = fenced().hear(two, write('close', 3), 0);
    expect(effects.map(({ kind }) => kind)).toEqual(['persist', 'emit', 'send']);
    const [kept] = effects.flatMap((e) => (e.kind === 'persist' ? [e.keep] : []));
    expect(kept?.register).toEqual({ value: 3, generation: 0, highest: token(1) });
    expect(ledger({ fencing: true }).start(member(one), reading(0), kept).state).toMatchObject({ value: 3, highest: token(1) });
  });
});
