/**
 * Any clocks of a Berkeley group jump, and all end at the time that chapter 2 predicts. The prediction uses no code of
 * the algorithm. `SEEDS=2000` runs more cases.
 */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import { type ClockSegment, errorAt } from '../../../../shared/runtime/oracle.ts';
import { readScenario } from '../../../../shared/simulation/scenario/file/reader.ts';
import { createScenarioSimulator } from '../../../../shared/simulation/simulator/run-scenario.ts';

const seeds = Array.from({ length: Number(process.env.SEEDS ?? 24) }, (_, i) => i + 1);
const maxJumpMs = 700;

const cases = fc
  .record({ size: fc.integer({ min: 3, max: 10 }), delayMs: fc.integer({ min: 1, max: 100 }) })
  .chain(({ size, delayMs }) => {
    // A reading is wrong by at most the delay. Clocks that are this far apart cannot seem to agree.
    const gapMs = 40 + 2.5 * delayMs;
    const levels = Math.floor(maxJumpMs / gapMs);
    const all = Array.from({ length: 2 * levels + 1 }, (_, i) => Math.round(((i - levels) * maxJumpMs) / levels));
    const jump = fc.constantFrom(...all);
    const ofEach = { minLength: size, maxLength: size };
    const scattered = Math.min(size, all.length);
    return fc.record({
      delayMs: fc.constant(delayMs),
      jumpsMs: fc.oneof(
        fc.shuffledSubarray(all, { minLength: scattered, maxLength: scattered }),
        fc.array(fc.oneof(jump, fc.constant(0)), ofEach),
        jump.chain((common) => fc.array(fc.oneof(jump, fc.constant(common)), ofEach)),
      ),
      atMs: fc.integer({ min: 8_000, max: 10_000 }),
      discipline: fc.constantFrom('strip', 'regression', 'kalman', 'offset'),
      event: fc.option(
        fc.constantFrom(
          'elect p1',
          'kill LEADER',
          'restart LEADER',
          'restart p1',
          'switch --clock cristian',
          'switch --discipline kalman',
        ),
        { freq: 2 },
      ),
      eventAfterMs: fc.integer({ min: -1_000, max: 4_000 }),
    });
  });

/** Rules 1 and 2. Returns `undefined` for the cases between them. */
function predict(jumpsMs: readonly number[]): number | undefined {
  if (new Set(jumpsMs).size === jumpsMs.length) return jumpsMs.reduce((a, b) => a + b) / jumpsMs.length;
  return jumpsMs.find((jump) => 2 * jumpsMs.filter((other) => other === jump).length > jumpsMs.length);
}

/** The error of every running clock at the end, in milliseconds. */
function simulate(file: object, seed: number): readonly number[] {
  const read = readScenario({ lockstep: 2, name: 'jumps', ...file });
  const scenario = read.ok ? read.scenario : expect.fail(read.errors.join());
  const segments = new Map<number, ClockSegment>();
  const observe = (event: HistoryEvent): void => {
    if (event.kind === 'clock.line') segments.set(event.node, event);
    if (event.kind === 'node.stopped') segments.delete(event.node);
  };
  const simulator = createScenarioSimulator(scenario, { seed, vectors: false, observe });
  simulator.run(scenario.span);
  return [...segments.values()].map((segment) => errorAt(segment, simulator.now()) / 1_000);
}

it.each(seeds)('the clocks meet within 35 s, with seed %d', (seed) => {
  const [drawn = expect.fail()] = fc.sample(fc.noBias(cases), { seed: Math.imul(seed, 0x9e3779b1), numRuns: 1 });
  const { delayMs, jumpsMs, atMs, discipline, event, eventAfterMs } = drawn;
  const steps = jumpsMs.flatMap((ms, i) => (ms === 0 ? [] : [`${atMs}ms step p${i + 1} ${ms}ms`]));
  const events = event === null ? [] : [`${atMs + eventAfterMs}ms ${event.replace('LEADER', `p${jumpsMs.length}`)}`];
  const file = {
    nodes: jumpsMs.map((_, i) => `p${i + 1}`),
    ...(event !== null && { election: 'bully' }),
    delay: `uniform:${800 * delayMs}us:${delayMs}ms`,
    tuning: { berkeley: { discipline } },
    timeline: [...steps, ...events],
    span: `${atMs + (event === null ? 0 : Math.max(0, eventAfterMs)) + 35_000}ms`,
  };
  const errorsMs = simulate(file, seed);
  const expectedMs = (event === null ? predict(jumpsMs) : undefined) ?? errorsMs[0] ?? expect.fail();
  const worstMs = Math.max(...errorsMs.map((ms) => Math.abs(ms - expectedMs)));
  expect(worstMs, JSON.stringify({ ...file, expectedMs, errorsMs })).toBeLessThanOrEqual(10 + delayMs);
});
