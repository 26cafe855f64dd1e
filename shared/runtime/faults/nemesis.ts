/**
 * The nemesis generates random faults from a seed. The same seed gives the same faults in every runtime. Every fault
 * ends by the end of the plan.
 */

import type { ClockFault } from '../../algorithms/clocks/oscillator.ts';
import { log } from '../../core/maths.ts';
import { between, pick, type Random, stream } from '../../core/random.ts';
import { type Duration, microseconds, milliseconds, minus, ppm, seconds, shortest, sum } from '../../core/time.ts';
import type { FaultAction } from './types.ts';

export interface NemesisPlan {
  readonly seed: number;
  /** The possible targets, including devices and ledgers. */
  readonly nodes: readonly string[];
  readonly from: Duration;
  readonly until: Duration;
  /** Default: all kinds. */
  readonly kinds?: readonly NemesisKind[] | undefined;
}

export type FaultSchedule = readonly ({ readonly at: Duration } & FaultAction<string>)[];

/** The inputs for generating one fault. `one` and `other` are randomly chosen nodes. */
interface GeneratorInput {
  readonly random: Random;
  readonly nodes: readonly string[];
  readonly one: string;
  readonly other: string;
  /** The fault's duration. Half of the durations are short, so that the fault may go undetected. */
  readonly lasts: Duration;
  /** A duration that covers several rounds of Berkeley's algorithm, if the plan has that much time left. */
  readonly rounds: Duration;
}

function randomSides({ random, nodes, one, other }: GeneratorInput): readonly (readonly string[])[] {
  const first = nodes.filter((name) => name === one || (name !== other && random() < 0.5));
  return [first, nodes.filter((name) => !first.includes(name))];
}

function randomClockFault(random: Random): ClockFault {
  const by = microseconds(between(random, -500_000, 500_000));
  return pick<ClockFault>(random, [
    { fault: 'step', by },
    { fault: 'step', by: seconds(-1) },
    { fault: 'strobe', by: microseconds(by / 10) },
    { fault: 'freeze' },
    { fault: 'wander', deviation: ppm(Math.round(between(random, 1, 20))), seed: Math.floor(random() * 2 ** 32) },
    { fault: 'sine', amplitude: ppm(Math.round(between(random, 10, 150))), period: seconds(10) },
    { fault: 'flip', bit: Math.floor(between(random, 8, 20)) },
  ]);
}

const randomProbability = (random: Random, min: number, max: number): number =>
  Math.round(100 * between(random, min, max)) / 100;

const generators = {
  crash: ({ one, lasts }) => ({ verb: 'kill', node: one, lasts }),
  amnesia: ({ one, lasts }) => ({ verb: 'wipe', node: one, lasts }),
  pause: ({ one, lasts }) => ({ verb: 'pause', node: one, lasts }),
  stall: ({ one, lasts }) => ({ verb: 'stall', node: one, lasts }),
  slow: ({ one, lasts, random }) => ({ verb: 'slow', node: one, factor: Math.round(between(random, 2, 10)), lasts }),
  partition: (input) => ({ verb: 'partition', sides: randomSides(input), lasts: input.lasts }),
  'one-way': (input) => ({ verb: 'partition', sides: randomSides(input), oneWay: true, lasts: input.lasts }),
  link: ({ one, other, lasts }) => ({ verb: 'partition', sides: [[one], [other]], lasts }),
  loss: ({ random, lasts }) => ({ verb: 'lose', links: {}, probability: randomProbability(random, 0.01, 0.3), lasts }),
  burst: ({ random, lasts }) => ({
    verb: 'burst',
    links: {},
    begins: randomProbability(random, 0.01, 0.1),
    ends: randomProbability(random, 0.1, 0.5),
    lasts,
  }),
  delay: ({ one, lasts, random }) => ({
    verb: 'delay',
    links: { from: [one], both: true },
    delay: pick(random, [
      { distribution: 'exponential', mean: milliseconds(Math.round(between(random, 10, 80))) },
      { distribution: 'pareto', least: milliseconds(5), shape: 1.5 },
      { distribution: 'constant', value: milliseconds(Math.round(between(random, 20, 200))) },
    ] as const),
    lasts,
  }),
  duplicate: ({ random, lasts }) => ({
    verb: 'duplicate',
    links: {},
    probability: randomProbability(random, 0.05, 0.5),
    lasts,
  }),
  reorder: ({ random, lasts }) => ({
    verb: 'reorder',
    links: {},
    probability: randomProbability(random, 0.05, 0.5),
    lasts,
  }),
  corrupt: ({ random, lasts, one }) => ({
    verb: 'corrupt',
    links: { from: [one] },
    probability: randomProbability(random, 0.01, 0.2),
    lasts,
  }),
  hold: ({ one, lasts }) => ({ verb: 'hold', links: { from: [one], both: true }, lasts }),
  break: ({ one }) => ({ verb: 'break', links: { from: [one], both: true } }),
  clock: ({ one, lasts, random }) => {
    const fault = randomClockFault(random);
    // A clock jump (`step`) or a bit flip is permanent, so it has no duration.
    return { verb: 'clock', node: one, fault, ...(fault.fault === 'step' || fault.fault === 'flip' ? {} : { lasts }) };
  },
  lie: ({ one, other, rounds, random }) => {
    const lie = {
      verb: 'lie',
      node: one,
      by: milliseconds(Math.round(between(random, -900, 900))),
      lasts: rounds,
    } as const;
    return random() < 0.5 ? lie : { ...lie, to: [other] };
  },
} as const satisfies Readonly<Record<string, (input: GeneratorInput) => FaultAction<string>>>;

export type NemesisKind = keyof typeof generators;
export const nemesisKinds = Object.keys(generators) as readonly NemesisKind[];

/** The mean time between two faults. */
const meanGap = seconds(2.5);
const maxDuration = seconds(4);

export function planNemesis({ seed, nodes, from, until, kinds = nemesisKinds }: NemesisPlan): FaultSchedule {
  const random = stream(seed, 'nemesis');
  const plan: ({ readonly at: Duration } & FaultAction<string>)[] = [];
  for (let at = sum(from, randomGap(random)); at < until; at = sum(at, randomGap(random))) {
    const one = pick(random, nodes);
    const other = pick(random, nodes.length > 1 ? nodes.filter((name) => name !== one) : nodes);
    const max = shortest(random() < 0.5 ? seconds(1.2) : maxDuration, minus(until, at));
    const lasts = milliseconds(Math.max(1, Math.round(between(random, 0, max / 1_000))));
    const longDuration = milliseconds(Math.max(1, Math.round(shortest(seconds(9), minus(until, at)) / 1_000)));
    const fault: FaultAction<string> = generators[pick(random, kinds)]({
      random,
      nodes,
      one,
      other,
      lasts,
      rounds: longDuration,
    });
    plan.push({ at: milliseconds(Math.round(at / 1_000)), ...fault });
  }
  return plan;
}

const randomGap = (random: Random): Duration => microseconds(-meanGap * log(1 - random()));
