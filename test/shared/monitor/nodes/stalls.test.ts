/** A busy computer is told from a pause, and its warning replaces what cannot be decided. */
import { expect, it, vi } from 'vitest';
import { progressLogger } from '../../../../services/console/progress-log.ts';
import { formatStatus, plain } from '../../../../services/lab/terminal/table.ts';
import { violationLineOf } from '../../../../services/web/data/analysis/summary-lines.ts';
import { ppm } from '../../../../shared/core/time.ts';
import { Monitor } from '../../../../shared/monitor/monitor.ts';
import { stateView } from '../../../helpers/unit/frames.ts';

/** Each gap is a silence of the first `stalling` nodes, in seconds. Then all nodes report for `calmS`. */
function isBusyAfter(gapsS, { stalling = 2, calmS = 1, verb, setup } = {}) {
  const cluster = ['kmc', 'mit', 'tapmi'].map((name, i) => ({ id: i + 1, name, role: 'member' }));
  const monitor = new Monitor(cluster, 'docker', { rho: ppm(200) });
  let nowUs = 1e6;
  function report(seconds, nodes) {
    for (let tenth = 0; tenth < seconds * 10; tenth += 1) {
      nowUs += 100_000;
      for (const node of nodes) monitor.handleFrame(node, { type: 'upto', trueUs: nowUs }, nowUs);
    }
  }
  for (const node of monitor.nodes) node.setup = setup;
  for (const gapS of gapsS) {
    report(1, monitor.nodes);
    if (verb) for (const node of monitor.nodes) monitor.recordNote(node, 'command.result', { verb, ok: true });
    report(gapS, monitor.nodes.slice(stalling));
  }
  report(calmS, monitor.nodes);
  return monitor.tick(nowUs).state.isBusy;
}

const four = [0.6, 2, 0.6, 5];

it.each([
  ['repeated stalls of two nodes', four, {}, true],
  ['repeated stalls of the console', four, { stalling: 3 }, true],
  ['stalls that ended a while ago', four, { calmS: 31 }, false],
  ['a long pause of all containers', [300], { stalling: 3 }, false],
  ['three pauses', [5, 5, 5], {}, false],
  ['long pauses', [30, 30, 30, 30], {}, false],
  ['many pauses of one node', four, { stalling: 1 }, false],
  ['many pauses by command', four, { verb: 'pause' }, false],
  ["a user's slow program", four, { setup: { election: 'program' } }, false],
])('after %s (%j, %j), the computer is busy: %s', (_, gapsS, options, isBusy) =>
  expect(isBusyAfter(gapsS, options)).toBe(isBusy),
);

const undecided = { rule: 'clock.bound', verdict: 'inconclusive', finding: 'x' };
const doubtful = { ...undecided, rule: 'mutex.votes', isViolated: true };
const statusOf = (state) => formatStatus(state, { rows: 99, columns: 200, paint: plain }).join('\n');

it('says so in place of what cannot be decided', () => {
  const state = stateView({ verdicts: [undecided, doubtful], isBusy: true });
  expect(statusOf(state)).toContain('too busy');
  expect(statusOf(state)).not.toContain('inconclusive');
  expect(violationLineOf(state)).toBeUndefined();
  expect(violationLineOf({ ...state, isBusy: false }).text).toContain('possibly by a bug');
});

it("suggests no bug after the console's own stall", () => {
  const verdicts = [{ ...doubtful, cause: { assumption: 'awake-observer' } }];
  expect(violationLineOf(stateView({ verdicts }))).toBeUndefined();
});

it('still shows a bug, and a violation that a fault explains', () => {
  const verdicts = [
    { ...doubtful, ongoing: { verdict: 'expected-violation', finding: 'y' } },
    { ...undecided, verdict: 'bug', isViolated: true },
  ];
  expect(violationLineOf(stateView({ verdicts, isBusy: true })).text).toMatch(/^Expected after a fault.* by a bug\.$/);
});

it.each([
  [{ isBusy: true }, 'too busy'],
  [{ unlistedId: 6 }, 'Node 6 has a container'],
])('logs %j once', (fields, text) => {
  const log = { warn: vi.fn(), info: vi.fn() };
  const logProgress = progressLogger(log, undefined, () => 0);
  for (const state of [{}, fields, fields]) logProgress(stateView(state));
  expect(log.warn.mock.calls).toEqual([[expect.stringContaining(text)]]);
});
