/** The text log of whole simulated clusters, read as a student reads the terminal. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventLogger } from '../../../../services/common/event-log/event-log.ts';
import { parseHistory } from '../../../helpers/released-history.ts';
import { lockstep, temporaryFolder } from '../../../helpers/run-command.ts';
import { realLimits } from '../../../helpers/unit/clock-limits.ts';

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master'];

/** The lines after the first 20 s. */
async function terminalOf(timeline, { clock = 'berkeley', format = 'text' } = {}) {
  const [path, history] = ['scenario.yaml', 'history.jsonl'].map((name) => join(temporaryFolder(), name));
  writeFileSync(
    path,
    `lockstep: 3\nname: log\nnodes: [${names}]\nclock: ${clock}\ndelay: 3ms\nspan: 80s\ntimeline: [${timeline}]`,
  );
  expect((await lockstep('run', path, '--history', history)).code).toBeLessThan(2);
  const lines = [];
  let at = 0;
  const loggers = names.map((node) => {
    const write = (level) => (_, text) => at > 20 && lines.push({ at, node, level, text });
    const log = { info: write('info'), warn: write('warn'), debug: () => undefined, isLevelEnabled: () => false };
    return eventLogger(
      log,
      (id) => names[id - 1],
      'gamma',
      format,
      () => realLimits,
    );
  });
  for (const event of parseHistory(readFileSync(history, 'utf8')).events) {
    at = event.trueUs / 1e6;
    loggers[event.node - 1](event);
  }
  return (pattern, node?) => lines.filter((line) => pattern.test(line.text) && (node ?? line.node) === line.node);
}

/** Returns the node's one move, in ms, after checking that it took as long as the node had said. */
function moveOf(having, node) {
  const pattern = /moves its clock (\w+) by ([\d.]+) ms.* about (\d+) s/;
  const [moves, arrivals] = [having(pattern, node), having(/finished moving/, node)];
  expect([moves.length, arrivals.length], node).toEqual([1, 1]);
  const [, direction, ms, takesS] = pattern.exec(moves[0].text);
  expect(Math.abs(arrivals[0].at - moves[0].at - takesS), node).toBeLessThan(2);
  expect(
    having(/synchronised/, node).map(({ at }) => at >= arrivals[0].at),
    node,
  ).toEqual([true]);
  return direction === 'back' ? -ms : Number(ms);
}

it('lets a reader recompute the mean and the five adjustments of a scramble', async () => {
  const having = await terminalOf('21s scramble');
  const numbersIn = (pattern) => names.map((name) => Number(having(pattern)[0].text.match(`${name} ([-+\\d.]+)`)[1]));
  const offsets = numbersIn(/each clock minus/);
  const mean = offsets.reduce((a, b) => a + b) / 5;
  expect(Number(/= (\S+) ms/.exec(having(/the mean is/)[0].text)[1])).toBeCloseTo(mean, 0);
  for (const [i, name] of names.entries()) {
    expect(numbersIn(/each adjustment/)[i]).toBeCloseTo(mean - offsets[i], 0);
    expect(Math.abs(moveOf(having, name) - (mean - offsets[i]))).toBeLessThan(1);
  }
  expect(having(/disrupted/)).toEqual([]);
});

it.each([
  ['berkeley', 'kmc'],
  ['berkeley', 'master'],
  ['cristian', 'kmc'],
])('with %s, %s says once how it undoes a jump', async (clock, node) => {
  expect(moveOf(await terminalOf(`21s step ${node} 800ms`, { clock }), node)).toBeCloseTo(-800, -1);
});

it('writes a long move in minutes and hours, and does not call the clock synchronised', async () => {
  const having = await terminalOf('21s step kmc 10min');
  expect(having(/moves|synchronised/, 'kmc')).toMatchObject([{ text: expect.stringMatching(/10 min.* 3 h 20 min/) }]);
});

it.each(['berkeley', 'cristian'])(
  'with %s, says when a refusal begins and ends, but in JSON every time',
  async (clock) => {
    const timeline = '21s step kmc 25min, 51s step kmc -25min';
    const having = await terminalOf(timeline, { clock });
    expect(having(/too large|accepts corrections/, 'kmc').map(({ level }) => level)).toEqual(['warn', 'info']);
    expect((await terminalOf(timeline, { clock, format: 'json' }))(/too large/, 'kmc').length).toBeGreaterThan(5);
  },
);

it('does not repeat itself while a clock is frozen', async () => {
  const having = await terminalOf('21s freeze kmc');
  expect(having(/disrupted/, 'kmc')).toHaveLength(1);
  expect(having(/./, 'kmc').filter(({ at }) => at > 40)).toEqual([]);
});

it('does not call a clock synchronised while it keeps jumping', async () => {
  const having = await terminalOf('21.5s strobe kmc 200ms, 50s steady kmc');
  expect(having(/keeps jumping/, 'kmc')).toHaveLength(1);
  // The strobe ends with the clock 200 ms off, which takes four seconds to slew.
  expect(having(/synchronised/, 'kmc').map(({ at }) => at > 54)).toEqual([true]);
});

it('says once that a lone leader waits for a second member', async () => {
  const having = await terminalOf([...names.map((name) => `21s kill ${name}`), '25s restart master'].join());
  expect(having(/waits for a second member/)).toMatchObject([{ node: 'master', level: 'warn' }]);
});
