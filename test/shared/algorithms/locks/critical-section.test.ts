/** The critical section: a node requests it once, and writes the value that it read plus one. */
import { describe, expect, it } from 'vitest';
import { mutexDefaults } from '../../../../shared/algorithms/locks/config.ts';
import {
  handleHoldExpired,
  handleLedgerReply,
  openSection,
  resendWrite,
  type SectionStep,
} from '../../../../shared/algorithms/locks/critical-section.ts';
import { type MutexTypes, mutex } from '../../../../shared/algorithms/locks/mutex-protocol.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { milliseconds } from '../../../../shared/core/time.ts';
import { Bench, member, one, three, two } from '../../../helpers/unit/bench.ts';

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
const written = ({ effects }: SectionStep): readonly unknown[] =>
  effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message.value] : []));

describe('a critical section', () => {
  it('ends by writing the value that it read plus one', () => {
    const read = handleLedgerReply(opened().section, accepted(2, 'open', 41), resend);
    expect(written(handleHoldExpired(read.section, resend))).toEqual([42]);
  });
  it('ignores a reply to the write of an earlier critical section', () => {
    expect(handleLedgerReply(opened().section, accepted(1, 'open', 41), resend).section.read).toBeUndefined();
  });
  it('gives up on the ledger after eight writes', () => {
    let [step, writes] = [opened(), 0];
    for (; !step.over; step = resendWrite(step.section, resend)) writes += 1;
    expect(writes).toBe(8);
  });
});

const enterCommand = { kind: 'command', command: { kind: 'mutex.enter' } } as const;

it('a node accepts the result of a write only from the ledger', () => {
  const alone = new Bench<MutexTypes>(
    mutex({ ...mutexDefaults, algorithm: 'ricart-agrawala', ledger }),
    member(one, [one]),
  ).step(enterCommand, 100_000);
  const read = [two, ledger].map((from) => alone.receive(from, accepted(1, 'open', 5), 110_000).state.section?.read);
  expect(read).toEqual([undefined, 5]);
});

it('a node that is already waiting sends no second request', () => {
  const bench = new Bench<MutexTypes>(mutex({ ...mutexDefaults, algorithm: 'ricart-agrawala' }), member(one)).trust(
    two,
    three,
  );
  expect(bench.step(enterCommand, 100_000).event('mutex.requested')).toMatchObject({ request: 1 });
  expect(bench.step(enterCommand, 200_000).event('mutex.requested')).toBeUndefined();
});
