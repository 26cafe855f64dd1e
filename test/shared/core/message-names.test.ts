/** The names of a program's messages, and their use in counts, link faults and exports. */
import { describe, expect, it } from 'vitest';
import {
  displayNameOf,
  fullNameOf,
  maxCountedTypes,
  programFamilyOf,
  selectsMessage,
} from '../../../shared/core/message-names.ts';
import { describeEvent } from '../../../shared/formats/transcript.ts';
import { MessageCounter } from '../../../shared/runtime/driver/counts.ts';
import { parseLinkFaultArguments } from '../../../shared/runtime/faults/link-fault-text.ts';

describe('the name of a message', () => {
  it.each([
    [{ kind: 'bully.ok' }, 'bully.ok', 'bully.ok', undefined],
    [{ kind: 'program.election', type: 'election' }, 'program.election.election', 'election', 'election'],
    [{ kind: 'program.mutex', type: 'REQ.v2' }, 'program.mutex.REQ.v2', 'REQ.v2', 'lock'],
    [{ kind: 'program.clock', type: 'wähle "a"\n\u001b' }, 'program.clock.wähle__a___', 'wähle__a___', 'clock'],
    [{ kind: 'program.clock', type: '' }, 'program.clock._', '_', 'clock'],
  ])('%j', (message, full, shown, family) => {
    expect([fullNameOf(message), displayNameOf(full), programFamilyOf(full)]).toEqual([full, shown, family]);
  });

  it('appears in a transcript with the fields', () => {
    const message = { kind: 'program.mutex', type: 'request', body: '{"time":4}' };
    expect(describeEvent({ kind: 'message.sent', to: 2, message }, new Map([[2, 'mit']]))).toBe(
      '-> mit request {"time":4}',
    );
  });
});

it('counts a limited number of types, and loses no message', () => {
  const counter = new MessageCounter(['bully.ok']);
  for (let i = 0; i < 1_000; i++) counter.recordAttempt(`program.mutex.t${i % 100}`);
  const counts = counter.all();
  expect(Object.keys(counts)).toHaveLength(maxCountedTypes + 2);
  expect(counts['program.mutex.t0'].attempted).toBe(10);
  expect(counts['program.mutex'].attempted).toBe(1_000 - 10 * maxCountedTypes);
});

it('counts the outcome of a message under the same name as its attempt, also beyond the limit', () => {
  const counter = new MessageCounter();
  for (let i = 0; i < maxCountedTypes + 3; i++) {
    counter.recordAttempt(`program.mutex.t${i}`);
    counter.recordOutcome(`program.mutex.t${i}`, 'delivered');
  }
  const counts = counter.all();
  expect(Object.keys(counts)).toHaveLength(maxCountedTypes + 1);
  expect(counts['program.mutex.t0']).toMatchObject({ attempted: 1, delivered: 1 });
  expect(counts['program.mutex']).toMatchObject({ attempted: 3, delivered: 3 });
});

describe('the message filter of a link fault', () => {
  const parse = (name: string, program?: 'election') =>
    parseLinkFaultArguments('lose', ['all', '1', `message=${name}`], {
      node: (text) => text,
      messages: ['bully.ok'],
      program,
    });

  it.each([
    ['OK', ['ok', 'Ok']],
    ['program.election.ok', ['ok', 'Ok']],
    ['election', ['election']],
    ['program.election', ['ok', 'Ok', 'election']],
    ['bully.ok', []],
  ])('%s selects %j', (name, types) => {
    const { message } = parse(name, 'election').fault;
    expect(['ok', 'Ok', 'election'].filter((type) => selectsMessage(message, `program.election.${type}`))).toEqual(
      types,
    );
  });

  it('rejects a bare type without a program, and a mistyped built-in kind with one', () => {
    expect([parse('ok').ok, parse('bully.okk', 'election').ok]).toEqual([false, false]);
  });
});
