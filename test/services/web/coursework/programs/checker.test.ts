/** The page's supervision of the worker, with a scripted worker and simulated timers. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createChecker, isRunning } from '../../../../../services/web/coursework/programs/checker.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const trial = { assignment: 'bully', stage: 'start', seed: 2 };
const position = { node: 3, step: 7, input: 'message' };
const failure = { trial };

function startCheck(language = 'python') {
  const workers = [];
  const checker = createChecker(() => {
    workers.push({ postMessage: vi.fn(), terminate: vi.fn() });
    return workers.at(-1);
  });
  const request = { assignment: 'bully', program: { language } };
  const receive = (data) => workers.at(-1).onmessage({ data });
  checker.start(request);
  receive({ is: 'trial', trial, passed: 1 });
  return { checker, workers, request, receive, status: () => checker.check.value.status };
}

it('ends a worker whose step takes too long, and asks a new one for the trace', () => {
  const { checker, workers, request, receive, status } = startCheck();
  receive({ is: 'step', ask: 40, position });
  vi.advanceTimersByTime(2_000);
  expect(status().is).toBe('running');
  vi.advanceTimersByTime(250);
  expect(status()).toEqual({ is: 'hung', position, isTracing: true });
  expect(workers[0].terminate).toHaveBeenCalled();
  expect(workers[1].postMessage).toHaveBeenCalledWith({ ...request, hang: { trial, ask: 40 } });

  // A program that is not deterministic may hang elsewhere the second time.
  receive({ is: 'step', ask: 2, position: { ...position, step: 2 } });
  vi.advanceTimersByTime(60_000);
  expect(status()).toEqual({ is: 'hung', position, isTracing: false });
  expect([workers.length, isRunning(checker.check.value), vi.getTimerCount()]).toEqual([2, false, 0]);
});

it('counts the time of each step by itself, gives init more, and counts none between runs', () => {
  const { receive, status } = startCheck();
  for (const [message, ms] of [
    [{ is: 'step', ask: 1, position: { ...position, input: 'init' } }, 9_000],
    [{ is: 'step', ask: 2, position }, 1_500],
    [{ is: 'step', ask: 3, position }, 1_500],
    [{ is: 'idle' }, 60_000],
  ]) {
    receive(message);
    vi.advanceTimersByTime(ms);
  }
  expect(status().is).toBe('running');
});

it('keeps a failure if the program hangs while the failure is shrunk', () => {
  const { receive, status } = startCheck();
  receive({ is: 'shrinking', failure });
  receive({ is: 'step', ask: 1, position });
  vi.advanceTimersByTime(3_000);
  expect(status()).toEqual({ is: 'failed', failure });
});

it('names the step in which the user stopped the check', () => {
  const { checker, workers, receive, status } = startCheck();
  receive({ is: 'step', ask: 1, position });
  checker.stop();
  expect(status()).toEqual({ is: 'stopped', position });
  expect(workers[0].terminate).toHaveBeenCalled();
});

it.each([
  ['python', { is: 'passed' }, 1],
  ['python', { is: 'error', message: 'no download' }, 2],
  ['javascript', { is: 'passed' }, 2],
])('after %s and %j, checks again in worker %i', (language, end, count) => {
  const { checker, workers, request, receive } = startCheck(language);
  receive(end);
  checker.start(request);
  expect(workers).toHaveLength(count);
});

it.each([
  ['an error', (worker) => worker.onmessageerror()],
  ['null', (worker) => worker.onmessage({ data: null })],
])('ends the check if the browser reports a lost message as %s', (_, lose) => {
  const { workers, status } = startCheck();
  lose(workers[0]);
  expect([status().is, vi.getTimerCount()]).toEqual(['error', 0]);
});

it('repeats a run on a question up to the step that hangs, and keeps showing the check', async () => {
  const { checker, workers, request, receive, status } = startCheck();
  receive({ is: 'passed' });
  const asked = { ...request, question: { exercise: 'bully', input: {} } };
  const ended = checker.start(asked);
  receive({ is: 'step', ask: 40, position });
  vi.advanceTimersByTime(2_250);
  expect(workers[1].postMessage).toHaveBeenCalledWith({ ...asked, hang: { ask: 40 } });
  receive({ is: 'run', run: 'up to step 40' });
  receive({ is: 'passed' });
  expect([(await ended).run, status().is, vi.getTimerCount()]).toEqual(['up to step 40', 'passed', 0]);
});
