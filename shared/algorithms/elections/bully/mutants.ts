import { milliseconds, seconds } from '../../../core/time.ts';
import type { Algorithm } from '../algorithm.ts';
import type { Mutant } from '../mutant.ts';
import type { Bully, State } from './bully.ts';

const isElectionMessage = (message: Bully['message']): boolean => message.kind === 'bully.election';
const resetState = (s: State): State => ({ ...s, number: 0, phase: 'idle' });

export const mutants: readonly Mutant<Algorithm<Bully>>[] = [
  {
    name: 'bully/unsuppressed',
    says: 'every ELECTION starts another election: 518 messages instead of 80 among nine nodes',
    rule: 'election.counts',
    plant: (algorithm) => ({
      ...algorithm,
      receive: (s, from, message, view) =>
        algorithm.receive(
          isElectionMessage(message) ? resetState(s) : s,
          from,
          message,
          isElectionMessage(message) ? { ...view, term: undefined } : view,
        ),
    }),
    where: { initiators: [1], options: { answerWithin: milliseconds(100), coordinatorWithin: seconds(1) } },
  },
  {
    name: 'bully/flag-instead-of-number',
    says: 'a node ignores the number of an election, so an old ELECTION that arrives after COORDINATOR starts a new election',
    rule: 'election.counts',
    plant: (algorithm) => ({
      ...algorithm,
      receive(s, from, message, view) {
        const restarts = isElectionMessage(message) && !algorithm.isBusy(s);
        return algorithm.receive(
          restarts ? resetState(s) : s,
          from,
          message,
          restarts ? { ...view, term: undefined } : view,
        );
      },
    }),
    where: { down: [9] },
  },
  {
    name: 'bully/asks-nobody',
    says: 'a node that detects the crash of the leader announces itself at once',
    rule: 'election.counts',
    plant: (algorithm) => ({
      ...algorithm,
      startElection: (s, view, reason, random) =>
        algorithm.startElection(
          s,
          { ...view, member: { ...view.member, members: [view.member.self] } },
          reason,
          random,
        ),
    }),
  },
  {
    name: 'bully/tells-those-above',
    says: 'the winner announces itself only to higher nodes',
    rule: 'election.agreement',
    plant: (algorithm) => ({
      ...algorithm,
      announce(s, term, view) {
        const above = view.member.members.filter((id) => id >= view.member.self);
        return algorithm.announce?.(s, term, { ...view, member: { ...view.member, members: above } }) ?? [s];
      },
    }),
  },
  {
    name: 'bully/ignores-ok',
    says: 'an initiator announces itself although a higher node has answered',
    rule: 'election.counts',
    plant: (algorithm) => ({
      ...algorithm,
      receive: (s, from, message, view) =>
        message.kind === 'bully.ok' ? [s] : algorithm.receive(s, from, message, view),
    }),
  },
];
