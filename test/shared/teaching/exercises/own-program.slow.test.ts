/** An exercise with a student's own program: its input, the verdict on its run, and its report. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { launchJavaScript } from '../../../../services/web/coursework/program-runner/javascript.ts';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { sheetTasks } from '../../../../shared/teaching/exercises/examples.ts';
import { exercises } from '../../../../shared/teaching/exercises/index.ts';
import { playTask } from '../../../../shared/teaching/exercises/program/play.ts';
import { toProgramEntry } from '../../../../shared/teaching/exercises/program/report.ts';
import { toProgramTask } from '../../../../shared/teaching/exercises/program/task.ts';
import { writeRecord } from '../../../../shared/teaching/exercises/record.ts';
import { writeWorkedAnswer } from '../../../../shared/teaching/exercises/report.ts';
import { simulateTask } from '../../../../shared/teaching/exercises/simulate.ts';
import { drawQuestion, expectAgreement, runOn, toEntry } from '../../../helpers/unit/sheet-programs.ts';
import { readInput } from '../../../helpers/unit/solve.ts';
import { launchInProcess } from '../../../programs/examples.ts';

const library = { name: 'lockstep.mjs', text: readFileSync('services/starter/javascript/lockstep.mjs', 'utf8') };
const solution = (name) =>
  readFileSync(`test/programs/solutions/${name}.mjs`, 'utf8').replace(/'[^']*\/lockstep\.mjs'/, "'./lockstep.mjs'");
const programWith = (methods) => `import { Node, run } from './lockstep.mjs';\nrun(class extends Node { ${methods} });`;

const taskOf = (name, input) => readInput(() => toProgramTask(name, exercises[name].prepare(input, false)));
function play(name, input, text) {
  const task = taskOf(name, input);
  const launch = launchJavaScript({ language: 'javascript', library, main: { name: 'a.mjs', text } });
  return playTask(task, (scenario, options) => runProgram(scenario, launch, options));
}

const three = { nodes: '3', down: '3', initiator: '1' };
const clocks = { clocks: 'KMC=3:00,MIT=3:25,TAPMI=2:50' };

describe('a correct program', () => {
  it('elects on a ring with the id 0, and the first election is left out', () => {
    const account = play('ring', { order: '3,5,0', down: '5', initiator: '0' }, solution('ring'));
    expect(account).toMatchObject({
      isCorrect: true,
      result: { winner: 3, messages: { election: 3, coordinator: 3 } },
    });
    expect(account.steps[1]).toMatch(/^0 +0 +elect +to 3: election\(visited=\[0\]\)$/);
    expect(account.summary[0]).toContain('of which 2 went to a crashed process');
  });

  it('reads the times of day that the student typed', () => {
    const text = solution('berkeley').replace('onLeader(', 'onInit() { console.log(this.clock); }\n$&');
    const { printed, result, isCorrect } = play('berkeley', clocks, text);
    expect(printed.map((line) => line.split(/: +/))).toEqual([
      ['MIT', `${3 * 3_600 + 25 * 60}`],
      ['TAPMI', `${2 * 3_600 + 50 * 60}`],
      ['KMC', `${3 * 3_600}`],
    ]);
    expect(result.clocks.map(({ adjustmentUs }) => adjustmentUs / 60e6)).toEqual([5, -20, 15]);
    expect([isCorrect, result.total]).toEqual([true, 6]);
  });

  it('follows the time server', () => {
    const { result, isCorrect } = play('cristian', { clients: 'PHONE=+2s' }, solution('cristian'));
    expect(result.clocks.map(({ name, adjustmentUs }) => [name, Math.round(adjustmentUs / 1e5)])).toEqual([
      ['SERVER', 0],
      ['PHONE', -20],
    ]);
    expect(isCorrect).toBe(true);
  });
});

it.each([
  ['bully', three, 'onElect() { this.follow(this.id); }', 'Wrong: every running process must follow process 2'],
  ['bully', { ...three, down: 'none' }, 'onInit() { this.follow(3); } onElect() {}', 'held no election'],
  ['bully', three, 'onElect() { null.x; }', 'Failed: on Process 1, in step 2 (elect), the program ended with an error'],
  ['bully', three, 'onInit() { null.x; }', 'in step 1 (init), the program ended with an error'],
  ['mutex', {}, 'onWant() { this.enter(); } onRelease() {}', 'processes 1 and 3 are in the critical section together'],
  ['mutex', {}, 'onWant() {}', 'processes 1, 3 never enter'],
  ['berkeley', clocks, 'onLeader() {}', 'KMC, MIT, TAPMI are not within 30 ms of the average, 3:05'],
])('%s %j with %s is not correct', (name, input, methods, verdict) => {
  const { isCorrect, summary } = play(name, input, programWith(methods));
  expect([isCorrect, summary.at(-1)]).toEqual([false, expect.stringContaining(verdict)]);
});

it('cuts the run of a program that never stops sending', () => {
  const text = programWith(
    "onElect() { this.send(2, 'a'); } onMessage(peer) { console.log(1); this.send(peer, 'a'); }",
  );
  const { steps, printed, extent } = play('bully', three, text);
  expect([steps.length, printed.length]).toEqual([301, 301]);
  expect(extent).toMatch(/Only the first 300 of \d+ steps/);
});

it('shows one step of a slew for each clock, and adds up all of them', () => {
  const text = programWith("onInit() { this.setTimer('t', 1); } onTimer() { this.adjust(0.1); this.onInit(); }");
  const { steps, result } = play('cristian', { clients: 'A' }, text);
  expect(steps).toHaveLength(3);
  expect(result.clocks[0].adjustmentUs).toBeGreaterThan(1e6);
});

it('points out unusual ids if the program is wrong', () => {
  const summaryOf = (nodes) => play('bully', { nodes }, programWith('onElect() {}')).summary.join();
  expect(summaryOf('0-2')).toContain('not 1 to n');
  expect(summaryOf('3')).not.toContain('not 1 to n');
});

it.each(sheetTasks)('has output that agrees with the worked answer to a random question of $number', (task) =>
  expectAgreement(task.exercise, drawQuestion(task, 1)),
);

it.each([
  ['cristian', { clients: 'Mobile=10:00:05, Laptop=9:59:58', 'server-time': '10:00:00', 'round-trip': '20 ms, 40 ms' }],
  ['ring', { nodes: '3, 5, 1, 4, 2', down: 'none', initiator: '5' }],
  ['berkeley', { clocks: '3:00, 3:25', 'round-trip': '20 s' }],
  ['bully', { nodes: '4', down: '4, 3 after OK', initiator: '1', recover: '4' }],
])('has output that agrees with the worked answer to %s %j', expectAgreement);

it('gives a program the times of the question when it asks, however late that is', () => {
  const late = ['this.onTimer();', "this.setTimer('ask', this.id);"];
  const prints = ['const oneWay =', 'console.log(time, this.clock, (this.now - askedAt).toFixed(4)); const oneWay ='];
  const input = { clients: 'A=205, B=190', 'server-time': '200, 300', 'round-trip': '8, 6' };
  const { account } = runOn('cristian', input, launchInProcess('solutions/cristian.mjs', late, prints));
  expect(account.printed).toEqual(['A: 200 205 8.0000', 'B: 300 190 6.0000']);
});

it.each([
  ['berkeley', { clocks: '3:00, 3:05, 9:00', limit: '1h' }, /not told the limit/],
  ['cristian', { 'round-trip': '20ms', 'min-delay': '2ms, 8ms' }, /480 ms ahead.*not told the minimum/],
  ['cristian', { t1: '5, 7', 'round-trip': '2, 1', 'server-time': '900000, 900002' }, /shortest.*more than a day/],
])('says where the run differs from %s %j', (exercise, input, note) => {
  const { isCorrect, summary } = runOn(exercise, input).account;
  expect([isCorrect, summary.join()]).toEqual([true, expect.stringMatching(note)]);
});

it('says why the times of a Berkeley program are later than the worked answer', () => {
  const { summary } = runOn('berkeley', { clocks: '10:00:00, 10:00:10', 'round-trip': '4s' }).account;
  expect(summary.join()).toMatch(/clocks run on during the .*\d.* later than in the worked answer/);
});

it('accepts a program that keeps to the order of the ids, and says so', () => {
  const { isCorrect, summary, outputRemark } = play('ring', { nodes: '2, 1, 3', down: 'none' }, solution('ring'));
  expect([isCorrect, summary[0]]).toEqual([true, expect.stringContaining('process 2 sent nothing to process 1')]);
  expect(outputRemark.fact).toBe(summary[0]);
});

it('does not sum up a run on another ring as expected', () => {
  const run = runOn('ring', { nodes: '2, 1, 3', down: 'none' }, launchInProcess('solutions/ring.mjs'));
  expect(toEntry('ring', run).outcome).toBe('The program does not follow the ring of this question.');
});

it.each(['bully', 'ring'])('has the steps of %s in the lab record, although the program prints', (exercise) => {
  const run = runOn(exercise, three);
  expect(run.account.printed).not.toEqual([]);
  expect(toEntry(exercise, run).sections.join()).toMatch(/Steps of the program.* 1 +elect +to 2\b.*follows 2/s);
});

it('judges the election after a recovery too', () => {
  const text = programWith('onInit() { if (this.id < 3) this.follow(2); } onElect() { this.follow(2); }');
  const { isCorrect, summary } = play('bully', { ...three, recover: '3' }, text);
  expect([isCorrect, summary.join()]).toEqual([false, expect.stringMatching(/As expected.*3 follows nobody.*Wrong/)]);
});

it('escapes every text of the program in the report, and has none of the built-in run', () => {
  const text = programWith("onElect() { console.log('<b>'); this.send(2, '<i>', { a: '<u>' }); } onMessage() {}");
  const check = { command: 'check', lines: ['<q>'], summary: 'bully: 0 of 6 stages passed.' };
  const run = { ...taskOf('bully', three), account: play('bully', three, text) };
  const worked = writeWorkedAnswer(exercises.bully, simulateTask(exercises.bully.prepare(three, false)));
  const source = { command: '', runtime: '', release: '' };
  const entry = toProgramEntry('Bully', worked, { sources: [{ name: '<s>', text }], run, check }, source);
  const [page, workedAnswer] = writeRecord([entry]).split('Worked answer');
  expect(workedAnswer).toMatch(/not with the program.*Process 2 wins/s);
  expect(page).not.toMatch(/<[biuqs]>|coordinator/i);
  for (const part of ['Process 1: &#60;b&#62;', '&#60;I&#62; (1)', 'class extends Node', 'Wrong:', check.summary])
    expect(page).toContain(part);
});

it('shows the time that a program prints after a late adjustment, and the error that remains', () => {
  const text = programWith(`
    onInit() { this.setTimer('wait', 1.25); }
    onTimer() { console.log(this.adjust(this.id === 2 ? 7 : -6.5)); }`);
  const { output, summary } = play('berkeley', { clocks: 'MASTER=10:00:00,A=10:00:14' }, text);
  expect(output).toContain('after 1.250 s  MASTER: 36008.25');
  expect(summary.slice(2, 5).map((row) => row.split(/ {2,}/))).toEqual([
    ['Clock', 'Starts at', 'First adjustment', 'Made after', 'New time', 'Adjustments', 'Final error'],
    ['MASTER', '10:00:00', '+7 s', '1.250 s', '10:00:08.25', '1', '0'],
    ['A', '10:00:14', '-6.5 s', '1.250 s', '10:00:08.75', '1', '+500 ms'],
  ]);
});

it.each([
  ['leaves out far clocks', 'mean(all.filter((offset) => Math.abs(offset) < 1))', true],
  ["copies the master's clock", '0', false],
  ['has the wrong sign', '-mean(all)', false],
  ['leaves out the master', 'mean(all.slice(1))', false],
])('judges a Berkeley program that %s', (_, average, isCorrect) => {
  const text = programWith(`
    offsets = new Map();
    onLeader(id) { if (id === this.id) { this.broadcast('poll'); this.setTimer('end', 0.5); } }
    onMessage(peer, { type, value }) {
      if (type === 'poll') this.send(peer, 'time', { value: this.clock });
      else if (type === 'time') this.offsets.set(peer, value + 0.01 - this.clock);
      else this.adjust(value);
    }
    onTimer() {
      const [all, mean] = [[0, ...this.offsets.values()], (list) => list.reduce((a, b) => a + b) / list.length];
      for (const [peer, offset] of this.offsets) this.send(peer, 'adjust', { value: ${average} - offset });
      this.adjust(${average});
    }`);
  const account = play('berkeley', {}, text);
  expect([account.isCorrect, account.summary.join().includes('Wrong')]).toEqual([isCorrect, !isCorrect]);
});
