/**
 * Chooses the clock steps (jumps) of the command `scramble`. The command makes the clocks of a running cluster differ,
 * so that a user can watch them synchronise.
 */

import { type Duration, milliseconds } from '../../core/time.ts';
import type { ClockLimits } from '../clock-limits.ts';

export interface ClockStep<N> {
  readonly node: N;
  readonly by: Duration;
}

interface RunningNode {
  readonly id: number;
  readonly role: string;
}

/** The steps of clocks that only follow another. Each size is used once in each direction. */
const sizesMs = [480, 240, 360, 120, 420, 180, 300, 60];

const stepAt = (index: number, scale: number): Duration =>
  milliseconds(scale * (index % 2 === 0 ? 1 : -1) * (sizesMs[Math.floor(index / 2) % sizesMs.length] ?? 0));

/** The mean of the members' steps. */
const meanMs = 80;
/** The least distance of a step from that mean, and from every other step. */
const gapMs = 120;

/** With large drifts, the gaps must exceed gamma, even after the clocks have drifted towards each other for a period. */
const scaleOf = ({ drifts, driftUs }: ClockLimits): number =>
  drifts === 'large' ? Math.ceil((2 * driftUs + milliseconds(40)) / milliseconds(gapMs)) : 1;

/** `count` different integers, at least three, that add up to 0. None of them is 0. */
function balancedIntegers(count: number): readonly number[] {
  const first = count % 2 === 0 ? [4, -4, 2, -2, 3, -3, 1, -1] : [3, -4, 1, -2, 2];
  const pairs = Array.from({ length: count }, (_, i) => [5 + i, -5 - i]);
  return [...first, ...pairs.flat()].slice(0, count);
}

/**
 * The steps of the running members and devices, members first.
 *
 * Under Berkeley's algorithm, three or more members all get a step. No two clocks then agree, so they meet at their
 * mean. That mean moves towards true time, so that many scrambles do not add up; `errorOf` is a clock minus true time.
 * In any other cluster the leader's time wins, so the leader gets no step.
 */
export function scrambleSteps<N extends RunningNode>(
  running: readonly N[],
  leaderId: number,
  { clock }: { readonly clock: string },
  errorOf: (node: N) => number,
  limits: ClockLimits,
): readonly ClockStep<N>[] {
  const scale = scaleOf(limits);
  const sorted = running.toSorted((a, b) => a.id - b.id);
  const members = sorted.filter(({ role }) => role === 'member');
  const followers = [...members.filter(({ id }) => id !== leaderId), ...sorted.filter(({ role }) => role === 'device')];
  const steps = followers.map((node, index) => ({ node, by: stepAt(index, scale) }));
  if (clock !== 'berkeley' || members.length < 3) return steps;
  const groupError = members.reduce((sum, node) => sum + errorOf(node), 0) / members.length;
  const direction = groupError > milliseconds(meanMs / 2) ? -1 : 1;
  const gaps = balancedIntegers(members.length);
  return [
    ...members.map((node, i) => ({ node, by: milliseconds(direction * (meanMs + scale * gapMs * (gaps[i] ?? 0))) })),
    ...steps.filter(({ node }) => node.role === 'device'),
  ];
}
