/** What an entry into the critical section did cost, beside the closed form of the lock that runs. */
import type { StateView } from '../../console/protocol/live-frames.ts';

/** As the checker says it, without what it did not judge; nothing before the first entry. */
export function costOf({ verdicts }: Pick<StateView, 'verdicts'>): string | undefined {
  const [told] = verdicts.find(({ rule }) => rule === 'mutex.counts')?.detail.split(';') ?? [];
  return told === undefined ? undefined : `Messages: ${told}.`;
}
