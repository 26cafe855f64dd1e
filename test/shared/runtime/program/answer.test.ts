import { expect, test } from 'vitest';
import { parseAnswer } from '../../../../shared/runtime/program/answer.ts';

const parse = (answer, workload = 'clock') => parseAnswer(answer, { step: 7, workload, nodes: [1, 2, 3] });
const message = { type: 'ok' };

test.each([
  [[], 'an answer is a JSON object'],
  [{ step: 6, do: [] }, 'answered step 6 instead of step 7'],
  [{ step: '7', do: [] }, 'must be the number 7, without quotes'],
  [{ step: 7 }, '"do" is missing'],
  [{ step: 7, do: [], actions: [] }, 'unknown field "actions"'],
  [{ step: 7, do: Array(1_001).fill({ type: 'cancel_timer', name: 'a' }) }, '1001 actions in one step'],
])('a malformed answer is explained: %#', (answer, reason) => {
  expect(() => parse(answer)).toThrow(reason);
});

test.each([
  ['send', 'an action is a JSON object'],
  [{ type: 'enter' }, 'the workload clock has only send, set_timer, cancel_timer, store, log, adjust'],
  [{ type: 'toString' }, 'an action of type "toString"'],
  [{ type: 'send', to: 99, message }, 'sent a message to node 99, but the nodes are 1, 2, 3'],
  [{ type: 'send', to: '2', message }, 'sent a message to "2", but a node id is one of the numbers'],
  [{ type: 'send', to: 2, message: 'ok' }, 'a message is a JSON object'],
  [{ type: 'send', to: 2, message: {} }, 'gave nothing as the type of a message'],
  [{ type: 'send', to: 2, message: { type: 'a\nb' } }, 'printable characters'],
  [{ type: 'send', to: 2, message: { type: 'a', text: 'x'.repeat(4_096) } }, 'the limit is 4096'],
  [{ type: 'set_timer', name: 'a', after: 0.5 }, 'a whole number of microseconds'],
  [{ type: 'set_timer', name: 'a', after: -1 }, 'cannot be negative'],
  [{ type: 'set_timer', name: 'a', delay: 1 }, 'unknown field "delay"'],
  [{ type: 'store' }, 'without a "value"'],
  [{ type: 'log', text: 1 }, 'must be a string'],
  [{ type: 'adjust', by: 1e15 }, 'check the unit'],
  [{ type: 'adjust', by: 1, bound: -1 }, 'the error bound, but it cannot be negative'],
])('a malformed action is explained: %j', (action, reason) => {
  expect(() => parse({ step: 7, do: [action] })).toThrow(reason);
});

test('valid actions are returned unchanged, and log lines do not count towards the limit', () => {
  const actions = [
    { type: 'adjust', by: -5, bound: null },
    { type: 'store', value: null },
    ...Array(2_000).fill({ type: 'log', text: 'a' }),
  ];
  expect(parse({ step: 7, do: actions })).toEqual(actions);
  expect(parse({ step: 7, do: [{ type: 'leader', id: null }] }, 'election')).toHaveLength(1);
});

test('a value may have 1,000 levels, and no more', () => {
  const store = (depth) => ({
    step: 7,
    do: [{ type: 'store', value: JSON.parse('['.repeat(depth) + ']'.repeat(depth)) }],
  });
  expect(parse(store(1_000))).toHaveLength(1);
  for (const depth of [1_001, 100_000]) expect(() => parse(store(depth))).toThrow('more than 1000 levels');
});
