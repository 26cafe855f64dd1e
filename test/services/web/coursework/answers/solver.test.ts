import { expect, it, onTestFinished, vi } from 'vitest';
import { createSolver } from '../../../../../services/web/coursework/answers/solver.ts';

it('skips outdated questions, and replaces a worker that stays busy with one', () => {
  vi.useFakeTimers();
  onTestFinished(() => vi.useRealTimers());
  const [first, second] = [0, 1].map(() => ({ postMessage: vi.fn(), terminate: vi.fn() }));
  const solver = createSolver(vi.fn().mockReturnValueOnce(first).mockReturnValueOnce(second));
  for (const question of ['a', 'b']) solver.ask(question);
  vi.runAllTimers();
  first.onmessage({ data: 'loaded' });
  solver.ask('c');
  first.onmessage({ data: 'B' });
  expect([solver.replyTo('b'), solver.replyTo('c')]).toEqual(['B', undefined]);
  expect(first.postMessage.mock.calls).toEqual([['b'], ['c']]);

  solver.ask('d');
  vi.runAllTimers();
  expect(first.terminate).toHaveBeenCalledOnce();
  second.onmessage({ data: 'loaded' });
  expect(second.postMessage.mock.calls).toEqual([['d']]);
  second.onerror();
  expect(solver.replyTo('d').is).toBe('failed');
});
