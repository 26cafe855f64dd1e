/** Bully's page with votes beside its state, which none of its steps reads. */
import { leads } from '../../detector/leadership.ts';
import type { NodeId, Reading } from '../../protocol.ts';
import { elapsed, type MonoTime, sum } from '../../time.ts';
import type { Algorithm, Move } from '../algorithm.ts';
import type { Bully } from '../bully/bully.ts';
import type { ElectionOptions } from '../options.ts';
import { still } from '../variant.ts';
import { initialVotes } from './votes.ts';
import type { Context, SafeBully, Turn } from './words.ts';

export function withVotes(bully: Algorithm<Bully>, config: ElectionOptions): Algorithm<SafeBully> {
  const lifted = (s: SafeBully['state'], [next, ...acts]: Move<Bully>): Move<SafeBully> => [{ ...s, bully: next }, ...acts];
  return {
    initial: { bully: bully.initial, votes: initialVotes(config, { mono: 0 as MonoTime }, undefined) },
    isBusy: ({ bully: s, votes }) => bully.isBusy(s) || votes.seeking !== undefined,
    call: (s, view, why, chance) => lifted(s, bully.call(s.bully, view, why, chance)),
    receive: (s, from, message, view) => lifted(s, bully.receive(s.bully, from, message as Bully['message'], view)),
    expire: (s, timer, view) => lifted(s, bully.expire(s.bully, timer as Bully['timer'], view)),
    decided(s) {
      const [next, ...acts] = lifted(s, bully.decided(s.bully));
      return [{ bully: next.bully, votes: { ...s.votes, seeking: undefined } }, ...acts, { clear: 'bully.votes' }, { clear: 'bully.propose' }];
    },
    announce: (s, term, view) => lifted(s, bully.announce?.(s.bully, term, view) ?? [s.bully]),
  };
}

/** Who asks for votes takes part already. And a lease is worth more than a suspicion: who holds one, and has missed no term since, says so again. */
export function answer({ leadership, progress }: Context, from: NodeId, number: number): Turn | undefined {
  const { term, highest } = leadership;
  const ok = { kind: 'send', to: from, message: { kind: 'bully.ok', number, highest } } as const;
  if (progress.votes.seeking !== undefined) return { leadership, progress, effects: [ok] };
  if (!leads(leadership) || term === undefined || number <= progress.bully.number || number !== term.number + 1) return undefined;
  return { leadership, progress, effects: [ok, { kind: 'send', to: from, message: { kind: 'bully.coordinator', term } }] };
}

/** Neither in an election nor asking for votes. */
export const idle = ({ leadership, progress }: Context): Context => ({
  leadership,
  progress: { ...progress, bully: { ...progress.bully, phase: 'idle' }, votes: { ...progress.votes, seeking: undefined } },
});

/** No winner has announced itself in time. `undefined` where votes are no reason for that, and Bully's own step is due. */
export function awaitVotes(config: ElectionOptions, context: Context, now: Reading): Turn | undefined {
  const { bully, votes } = context.progress;
  if (votes.seeking !== undefined) return still(context);
  // Nobody can be elected yet with the vote of a process without memory, and at a cold start none has any.
  if (bully.phase !== 'answered' || votes.barred <= now.mono) return undefined;
  const after = sum(elapsed(now.mono, votes.barred), config.coordinatorWithin);
  return { ...context, effects: [{ kind: 'set-timer', timer: 'bully.coordinator', after }] };
}
