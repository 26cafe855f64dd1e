/** What a Berkeley round recorded, for the terminal and the web UI. */
import type { EventOf } from '../history.ts';
import type { Style } from './grammar.ts';

type FinishedRound = Pick<EventOf<'berkeley.round-finished'>, 'counted'>;

export const averageNameOf = (rule: unknown): string =>
  rule === 'median' ? 'median' : rule === 'trimmed' ? 'trimmed mean' : 'mean';

/** `kmc +200 ms, mit -40 ms`. */
export const listCounted = ({ counted = [] }: FinishedRound, { nameOf, formatSigned }: Style): string =>
  counted.map(({ of, offset }) => `${nameOf(of)} ${formatSigned(offset)}`).join(', ');
