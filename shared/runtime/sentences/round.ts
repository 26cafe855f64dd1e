/** What a Berkeley round recorded, for the terminal and the web UI. */
import type { EventOf } from '../history.ts';
import type { Style } from './grammar.ts';

export type FinishedRound = Pick<EventOf<'berkeley.round-finished'>, 'averaged' | 'agreeing' | 'counted'>;

export const averageNameOf = (rule: unknown): string =>
  rule === 'median' ? 'median' : rule === 'trimmed' ? 'trimmed mean' : 'mean';

/** Whether the round is known to have left out a clock. Up to release 0.5.0, it recorded only the candidates. */
export const isLeftOut = ({ counted, averaged }: FinishedRound, id: number): boolean =>
  !(counted?.map(({ of }) => of) ?? averaged).some((other) => other === id);

/** `kmc +200 ms, mit -40 ms`. */
export const listCounted = ({ counted = [] }: FinishedRound, { nameOf, formatSigned }: Style): string =>
  counted.map(({ of, offset }) => `${nameOf(of)} ${formatSigned(offset)}`).join(', ');
