/** Chooses the clock steps of `scramble`, which sets the clocks of a running cluster apart so that a user can watch them synchronise. */
import { type Duration, milliseconds } from '../time.ts';

export interface ClockStep<N> {
  readonly node: N;
  readonly by: Duration;
}

/** Each size is used once in each direction, so that a pair of steps leaves the average of the clocks where it was. */
const sizesMs = [480, 240, 360, 120, 420, 180, 300, 60];

const stepAt = (index: number): Duration => milliseconds((index % 2 === 0 ? 1 : -1) * (sizesMs[Math.floor(index / 2) % sizesMs.length] ?? 0));

/**
 * One step for each running member and device, members first. The leader gets none: a leader that others follow slews by only 0.5 ms/s.
 * Berkeley with the discipline `offset` recovers only while a majority of the members agrees, so there only a minority is stepped.
 */
export function scrambleSteps<N extends { readonly id: number; readonly role: string }>(
  running: readonly N[],
  leaderId: number,
  { clock, discipline }: { readonly clock: string; readonly discipline: string },
): readonly ClockStep<N>[] {
  const sorted = running.toSorted((a, b) => a.id - b.id);
  const members = sorted.filter(({ role }) => role === 'member');
  const limit = clock === 'berkeley' && discipline === 'offset' ? Math.floor((members.length - 1) / 2) : members.length;
  const followers = members.filter(({ id }) => id !== leaderId).slice(0, limit);
  return [...followers, ...sorted.filter(({ role }) => role === 'device')].map((node, index) => ({ node, by: stepAt(index) }));
}
