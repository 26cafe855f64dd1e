/** The remark for a program that prints its old clock after `adjust`. */
import { expect, it } from 'vitest';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { exercises } from '../../../../shared/teaching/exercises/index.ts';
import { remarkOnOldClock } from '../../../../shared/teaching/exercises/program/old-clock.ts';
import { playTask } from '../../../../shared/teaching/exercises/program/play.ts';
import { findPrintedTimes } from '../../../../shared/teaching/exercises/program/printed-times.ts';
import { toProgramTask } from '../../../../shared/teaching/exercises/program/task.ts';
import { launchInProcess } from '../../../programs/examples.ts';

const calls = { berkeley: 'this.adjust(by);', cristian: 'this.adjust(time + oneWay - this.clock, oneWay + margin);' };
const tasks = [
  ['berkeley', {}],
  ['berkeley', { clocks: '14:00,14:30,13:30' }],
  ['berkeley', { clocks: '0,+2s,-5s,+1s' }],
  ['cristian', {}],
].map(([name, input]) => toProgramTask(name, exercises[name].prepare(input, false)));

/** Runs a solution that has `code` in place of its call of `adjust`. */
function play(task, code) {
  const amount = task.exercise === 'cristian' ? 'const by = time + oneWay - this.clock;' : '';
  const body = `{ ${amount} const { clock } = this, { log } = console, adjust = () => this.adjust(by); ${code} }`;
  const launch = launchInProcess(`solutions/${task.exercise}.mjs`, [calls[task.exercise], body]);
  const account = playTask(task, (scenario, options) => runProgram(scenario, launch, options), {
    language: 'javascript',
  });
  expect([account.isCorrect, account.printed.length > 0]).toEqual([true, true]);
  return account;
}

it('shows when each line was printed, so that its time is the average plus that much', () => {
  const { output, printed, summary } = play(tasks[1], 'log(adjust())');
  expect(summary.at(-1)).toContain('14:00 at the start');
  expect(output).toHaveLength(3);
  for (const [i, line] of output.entries()) {
    const [, after, clock] = /^after (\S+) s +\w+: +(\S+)$/.exec(line);
    expect(clock - after).toBeCloseTo(14 * 3_600, 1);
    expect(line.endsWith(printed[i])).toBe(true);
  }
});

it.each([
  'adjust(); log("Synchronized time at the client is:", clock)',
  'adjust(); log(clock)',
  'adjust(); log("Uhrzeit:", clock.toFixed(3), "s")',
  'adjust(); log(new Date(clock * 1000).toISOString())',
  'adjust(); log("Clock is now", clock, "(moved by", by, ")")',
  'adjust(); log("Adjusted from", clock, "to", clock)',
  'log("Before:", clock); adjust(); log("After:", clock)',
  'log("Estimate:", clock + by); adjust(); log("New time:", clock)',
])('remarks on: %s', (code) => {
  for (const task of tasks) expect(play(task, code).outputRemark?.code).toContain('= this.adjust(');
});

it('remarks on a time without a label also in a run of several rounds, as in a check', () => {
  const round = (clock, by) => ({
    node: 1,
    input: { clock, now: 0 },
    actions: [
      { type: 'adjust', by },
      { type: 'log', text: `${clock / 1e6}` },
    ],
  });
  const steps = [round(22_123_456, 300_000), round(25_423_456, 50)];
  expect(remarkOnOldClock(steps, new Map([[1, 'n1']]), {})?.fact).toContain('22.123456');
});

it.each([
  'log("Synchronized time:", adjust())',
  'log("Time:", clock); adjust()',
  'log("Before:", clock); log("After:", adjust())',
  'log(clock, "->", adjust())',
  'log("Adjusted:", adjust(), clock)',
  'log("Adjusted:", clock.toFixed(0), "->", adjust().toFixed(0))',
  'adjust(); log("Time now:", clock); log("Then:", clock + by)',
  'log("Synchronized time:", adjust()); log("Actual clock time at client side:", clock)',
  'log("Nachher:", clock + by); adjust(); log("Vorher:", clock)',
  'adjust(); log("Adjusted by", by, "old_time:", clock)',
  'adjust(); log("Adjusted, the clock was", clock)',
  'adjust(); log("Adjusted", clock, "by", by)',
  'adjust(); log("[", clock, "] adjusted by", by)',
  'adjust(); log("Adjusted at", clock)',
  'adjust(); log("Now", this.now)',
  'adjust(); log("Synchronized node", this.id); log("Corrected error", (-by).toFixed(2))',
  'log("New time:", new Date(adjust() * 1000).toISOString().slice(11, 16))',
  'adjust(); log(clock); this.onMessage = () => log(this.clock); this.onTimer = () => {}; this.send(this.id, "show")',
])('does not remark on: %s', (code) => {
  for (const task of tasks) expect(play(task, code).outputRemark).toBeUndefined();
});

it.each([
  '54301.26',
  '54301.3 s',
  't=54301',
  '54,301.26',
  '54301260 ms',
  '905.02 min',
  '15:05',
  '15:5:1',
  '15:05:01.260000',
  '3:05:01 PM',
  '15h 5m 1.26s',
  '1970-01-01T15:05:01.260Z',
  'Thu Jan  1 20:35:01 1970',
])('reads %s as 15:05:01.26, on a machine in India', (line) => {
  const times = findPrintedTimes(line, 5.5 * 3_600e6);
  const isShown = (minutes) => times.some(({ shows }) => shows(54_301_260_000 + minutes * 60e6));
  expect([-60, -1, 0, 1, 15].filter(isShown)).toEqual([0]);
});
