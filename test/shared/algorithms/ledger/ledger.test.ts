/**
 * The fenced register that critical sections write to: which writes it accepts or refuses, and what survives a crash.
 */
import { describe, expect, it } from 'vitest';
import { type LedgerTypes, ledger, type Write } from '../../../../shared/algorithms/ledger/ledger.ts';
import type { FencingToken } from '../../../../shared/core/protocol.ts';
import { Bench, member, one, reading, term, three, two } from '../../../helpers/unit/bench.ts';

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
/** The register's reply to the write, or `nothing`. */
const answer = (bench: Bench<LedgerTypes>, from: typeof two, request: Write): string => {
  const [sent] = bench.receive(from, request, 0).effects.flatMap((e) => (e.kind === 'send' ? [e.message] : []));
  return sent === undefined ? 'nothing' : 'value' in sent ? `${sent.kind} ${sent.value}` : sent.kind;
};

describe('the register', () => {
  it('is read by the write that opens a section, and set by the one that closes it', () => {
    const bench = fenced();
    expect(answer(bench, two, write('open', 0))).toBe('ledger.accepted 0');
    expect(answer(bench, two, write('close', 1))).toBe('ledger.accepted 1');
    expect(answer(bench, three, write('open', 7, { token: token(2) }))).toBe('ledger.accepted 1');
  });

  it('refuses a token below the highest, and keeps its state', () => {
    const bench = fenced();
    answer(bench, three, write('open', 0, { token: token(2) }));
    expect(answer(bench, two, write('close', 9))).toBe('ledger.refused');
    expect(bench.state).toMatchObject({ value: 0, highest: token(2) });
    expect(answer(bench, three, write('close', 1, { token: token(2) }))).toBe('ledger.accepted 1');
  });

  it('orders every token of a later generation above those of an earlier one', () => {
    const bench = fenced();
    answer(bench, two, write('open', 0, { token: token(9, 9) }));
    expect(answer(bench, three, write('close', 1, { generation: 1 }))).toBe('ledger.accepted 1');
    expect(answer(bench, two, write('close', 5, { token: token(9, 9) }))).toBe('ledger.refused');
  });

  it('applies a duplicate write once, and ignores an outdated one', () => {
    const bench = fenced();
    answer(bench, two, write('open', 0));
    answer(bench, two, write('close', 1));
    expect(answer(bench, two, write('close', 5))).toBe('ledger.accepted 1');
    expect(bench.effects.map(({ kind }) => kind)).toEqual(['send']);
    expect(answer(bench, two, write('open', 0))).toBe('nothing');
  });

  it('accepts every write if fencing is off, and still tracks the highest token', () => {
    const bench = new Bench(ledger({ fencing: false }), member(one));
    answer(bench, three, write('open', 0, { token: token(2) }));
    expect(answer(bench, two, write('close', 4))).toBe('ledger.accepted 4');
    expect(bench.state).toMatchObject({ value: 4, highest: token(2) });
  });

  it('persists a write before it replies', () => {
    const { effects } = fenced().receive(two, write('close', 3), 0);
    expect(effects.map(({ kind }) => kind)).toEqual(['persist', 'emit', 'send']);
    const [persisted] = effects.flatMap((e) => (e.kind === 'persist' ? [e.keep] : []));
    expect(persisted?.register).toEqual({ value: 3, generation: 0, highest: token(1) });
    expect(ledger({ fencing: true }).start(member(one), reading(0), persisted).state).toMatchObject({
      value: 3,
      highest: token(1),
    });
  });
});
