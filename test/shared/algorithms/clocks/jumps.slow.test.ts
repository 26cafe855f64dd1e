/**
 * Any clocks of a group jump, and all end at the time that chapter 2 predicts. The prediction uses no code of
 * the algorithm. `SEEDS=2000` runs more cases.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { electionNames } from '../../../../shared/algorithms/elections/index.ts';
import { runClocks } from '../../../helpers/sim/run-clocks.ts';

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

const meanOf = (values: readonly number[]) => values.reduce((a, b) => a + b) / values.length;

/** Rules 1 and 2. Returns `undefined` for the cases between them. */
function predict(jumpsMs: readonly number[]): number | undefined {
  const groups = jumpsMs.map((jump) => jumpsMs.filter((other) => Math.abs(other - jump) <= 20));
  const majority = groups.find((group) => 2 * group.length > jumpsMs.length);
  if (majority !== undefined) return meanOf(majority);
  return jumpsMs.length >= 3 && groups.every((group) => group.length === 1) ? meanOf(jumpsMs) : undefined;
}

/** The times that the whole table allows. There are two if two clocks are about equally far from the leader's. */
function allowedTimes(jumpsMs: readonly number[], leaderMs: number): readonly number[] {
  const agreed = predict(jumpsMs);
  if (agreed !== undefined) return [agreed];
  const sorted = jumpsMs.toSorted((a, b) => a - b);
  const middle = Math.floor(sorted.length / 2);
  if (sorted.length % 2 === 1) return [sorted[middle]];
  const excess = Math.abs(sorted.at(-1) - leaderMs) - Math.abs(sorted[0] - leaderMs);
  return [...(excess > -10 ? [sorted[middle - 1]] : []), ...(excess < 10 ? [sorted[middle]] : [])];
}

const draw = async <T>(arbitrary: fc.Arbitrary<T>, seed: number): Promise<T> =>
  (await fc.sample(fc.noBias(arbitrary), { seed: Math.imul(seed, 0x9e3779b1), numRuns: 1 }))[0];

it.each(seeds)('the clocks meet within 35 s, with seed %d', async (seed) => {
  const { delayMs, jumpsMs, atMs, discipline, event, eventAfterMs } = await draw(cases, seed);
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
  const errorsMs = runClocks(file, seed).clocks.map(({ errorMs }) => errorMs);
  const expectedMs = (event === null ? predict(jumpsMs) : undefined) ?? errorsMs[0] ?? expect.fail();
  const worstMs = Math.max(...errorsMs.map((ms) => Math.abs(ms - expectedMs)));
  expect(worstMs, JSON.stringify({ ...file, expectedMs, errorsMs })).toBeLessThanOrEqual(10 + delayMs);
});

/** Any two of these clearly agree or clearly disagree, so that the table has one answer. */
const anyJump = fc.constantFrom(
  ...[1, 3, 70, 200, 500, 1_100, 2_000, 5_000, 17_000, 60_000, 600_000, 1_500_000, 3_600_000].flatMap((ms) => [
    ms,
    -ms,
  ]),
);
const largeCases = fc.tuple(fc.integer({ min: 3, max: 7 }), anyJump).chain(([size, common]) => {
  const ofEach = { minLength: size, maxLength: size };
  return fc.record({
    kind: fc.constantFrom('jumps', 'partition', 'restart'),
    clock: fc.constantFrom('berkeley', 'berkeley', 'cristian'),
    discipline: fc.constantFrom('strip', 'strip', 'regression', 'kalman', 'offset'),
    election: fc.constantFrom(undefined, { algorithm: 'bully', mode: 'safe' }, ...electionNames),
    common: fc.constant(common),
    jumpsMs: fc.oneof(
      fc.array(anyJump, ofEach),
      fc.array(fc.oneof(anyJump, fc.constant(common), fc.constant(0)), ofEach),
    ),
    minority: fc.shuffledSubarray([...Array(size).keys()], { minLength: 1, maxLength: Math.floor((size - 1) / 2) }),
    atMs: fc.integer({ min: 10_000, max: 12_000 }),
    laterMs: fc.integer({ min: 19_000, max: 21_000 }),
  });
});
const refusedMs = 1_000_000;
const toleranceMs = 15;

/** Rare cases: joint jumps back, a refusing leader, a minority that answers first, and readings from before a jump. */
const rareSeeds = [113, 118, 153, 177, 194, 376, 468, 1559];

it.each([...new Set([...seeds, ...rareSeeds])])(
  "every clock moves to the table's time after jumps of up to an hour, with seed %d",
  async (seed) => {
    const { kind, clock, discipline, election, common, minority, atMs, laterMs, ...drawn } = await draw(
      largeCases,
      seed,
    );
    const nodes = drawn.jumpsMs.map((_, i) => `p${i + 1}`);
    const few = minority.map((i) => nodes[i]);
    const jumpsMs = kind === 'partition' ? nodes.map((name) => (few.includes(name) ? common : 0)) : drawn.jumpsMs;
    const faults = {
      jumps: [],
      partition: [`8s partition ${few}/${nodes.filter((name) => !few.includes(name))}`, `${laterMs}ms heal`],
      restart: few.map((name) => `${laterMs}ms restart ${name}`),
    }[kind];
    const timeline = [...jumpsMs.flatMap((ms, i) => (ms === 0 ? [] : `${atMs}ms step ${nodes[i]} ${ms}ms`)), ...faults];
    const file = { nodes, clock, election, tuning: { [clock]: { discipline } }, timeline, span: '36s' };
    const { clocks, history, failures } = runClocks(file, seed);
    const context = JSON.stringify({ ...file, seed, clocks });
    expect(history.filter(hasNonFiniteValue).slice(0, 1), context).toEqual([]);
    expect(failures(), context).toEqual([]);

    const leaderMs = jumpsMs[history.findLast((e) => e.kind === 'election.elected' && e.trueUs < 8e6).leader - 1];
    const isRestarted = (i: number) => kind === 'restart' && minority.includes(i);
    const refuses = (i: number, ms: number) => !isRestarted(i) && Math.abs(jumpsMs[i] - ms) > refusedMs;
    // A restart ends a jump. Without an election, the time server then serves its own time again.
    const serverMs = election === undefined && isRestarted(nodes.length - 1) ? 0 : leaderMs;
    const tableMs = clock === 'berkeley' ? allowedTimes(jumpsMs, leaderMs) : [serverMs];
    const holders = (ms: number) => nodes.filter((_, i) => !isRestarted(i) && !refuses(i, ms)).length;
    // The table has no answer if no running clock keeps its time, or if Cristian's clients get a server with another time.
    const isOpen =
      clock === 'berkeley'
        ? kind === 'restart' && tableMs.some((ms) => holders(ms) === 0)
        : kind === 'partition' ||
          (kind === 'restart' && [leaderMs, serverMs].some((ms) => holders(ms) < nodes.length - few.length));
    const fits = (ms: number) =>
      clocks.every(({ targetMs }, i) =>
        isOpen
          ? Math.abs(targetMs - ms) <= toleranceMs || Math.abs(targetMs - ms) > refusedMs
          : Math.abs(targetMs - (refuses(i, ms) ? jumpsMs[i] : ms)) <= toleranceMs,
      );
    expect((isOpen ? clocks.map(({ targetMs }) => targetMs) : tableMs).some(fits), `${tableMs} ${context}`).toBe(true);
    for (const { errorMs, targetMs, ratePpm } of clocks)
      if (Math.abs(targetMs - errorMs) > 50)
        expect(ratePpm * Math.sign(targetMs - errorMs), context).toBeGreaterThan(45_000);
  },
);

const hasNonFiniteValue = (value: unknown): boolean =>
  typeof value === 'object' && value !== null
    ? Object.values(value).some(hasNonFiniteValue)
    : typeof value === 'number' && !Number.isFinite(value);
