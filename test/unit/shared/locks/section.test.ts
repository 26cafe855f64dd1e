/** What a process does once it wants the critical section, and inside: it asks once, and writes what it read plus one. */
import { describe, expect, it } from 'vitest';
import { mutexDefaults } from '../../../../shared/locks/config.ts';
import { handleHoldExpired, handleLedgerReply, openSection, resendWrite, type SectionStep } from '../../../../shared/locks/critical-section.ts';
import { type MutexTypes, mutex } from '../../../../shared/locks/mutex-protocol.ts';
import { nodeId } from '../../../../shared/protocol.ts';
import { milliseconds } from '../../../../shared/time.ts';
import { Bench, member, one, three, two } from '../given.ts';

const ledger = nodeId(103);
const resend = milliseconds(200);
const opened = (): SectionStep =>
  openSection(
    { generation: 0, token: null, incarnation: 7, request: 2, ledger, read: undefined, due: false, sent: 0 } as never,
    milliseconds(50),
    resend,
  );
const accepted = (request: number, part: 'open' | 'close', value: number) =>
  ({ kind: 'ledger.accepted', incarnation: 7, request, part, value }) as const;
const written = ({ effects }: SectionStep): readonly unknown[] => effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message.value] : []));

describe('a critical section', () => {
  it('closes with a write of the value after the one that it read', () => {
    const read = handleLedgerReply(opened().section, accepted(2, 'open', 41), resend);
    expect(written(handleHoldExpired(read.section, resend))).toEqual([42]);
  });
  it('takes no answer to the write of an earlier one', () => {
    expect(handleLedgerReply(opened().section, accepted(1, 'open', 41), resend).section.read).toBeUndefined();
  });
  it('gives its ledger up after eight writes', () => {
    let [turn, writes] = [opened(), 0];
    for (; !turn.over; turn = resendWrite(turn.section, resend)) writes += 1;
    expect(writes).toBe(8);
  });
});

const enters = { kind: 'command', command: { kind: 'mutex.enter' } } as const;

it('a process believes nobody but the ledger of what became of a write', () => {
  const alone = new Bench<MutexTypes>(mutex({ ...mutexDefaults, algorithm: 'ricart-agrawala', ledger }), member(one, [one])).give(enters, 100_000);
  const read = [two, ledger].map((from) => alone.hear(from, accepted(1, 'open', 5), 110_000).state.section?.read);
  expect(read).toEqual([undefined, 5]);
});

it('a process that wants to enter already asks for nothing more', () => {
  const bench = new Bench<MutexTypes>(mutex({ ...mutexDefaults, algorithm: 'ricart-agrawala' }), member(one)).meet(two, three);
  expect(bench.give(enters, 100_000).event('mutex.requested')).toMatchObject({ request: 1 });
  expect(bench.give(enters, 200_000).event('mutex.requested')).toBeUndefined();
});
