/** Bugs planted into Bully. */
import { milliseconds, seconds } from '../../time.ts';
import type { Algorithm } from '../algorithm.ts';
import type { Mutant } from '../mutant.ts';
import type { Bully, State } from './bully.ts';

const isCall = (message: Bully['message']): boolean => message.kind === 'bully.election';
const forgetful = (s: State): State => ({ ...s, number: 0, phase: 'idle' });

export const mutants: readonly Mutant<Algorithm<Bully>>[] = [
  {
    name: 'bully/unsuppressed',
    says: 'every ELECTION starts another election: 518 messages instead of 80 among nine',
    rule: 'election.counts',
    plant: (page) => ({
      ...page,
      receive: (s, from, message, view) =>
        page.receive(isCall(message) ? forgetful(s) : s, from, message, isCall(message) ? { ...view, term: undefined } : view),
    }),
    where: { initiators: [1], options: { answerWithin: milliseconds(100), coordinatorWithin: seconds(1) } },
  },
  {
    name: 'bully/flag-instead-of-number',
    says: 'only a flag says that an election is under way: the outcome overtakes a call, which starts everything anew',
    rule: 'election.counts',
    plant: (page) => ({
      ...page,
      receive(s, from, message, view) {
        const isAnew = isCall(message) && !page.isBusy(s);
        return page.receive(isAnew ? forgetful(s) : s, from, message, isAnew ? { ...view, term: undefined } : view);
      },
    }),
    where: { down: [9] },
  },
  {
    name: 'bully/asks-nobody',
    says: 'a process that notices that the leader is gone announces itself at once',
    rule: 'election.counts',
    plant: (page) => ({
      ...page,
      call: (s, view, why, chance) => page.call(s, { ...view, member: { ...view.member, members: [view.member.self] } }, why, chance),
    }),
  },
  {
    name: 'bully/tells-those-above',
    says: 'the winner announces itself to those above it only',
    rule: 'election.agreement',
    plant: (page) => ({
      ...page,
      announce(s, term, view) {
        const above = view.member.members.filter((id) => id >= view.member.self);
        return page.announce?.(s, term, { ...view, member: { ...view.member, members: above } }) ?? [s];
      },
    }),
  },
  {
    name: 'bully/ignores-ok',
    says: 'a process that called announces itself, though somebody above has answered',
    rule: 'election.counts',
    plant: (page) => ({ ...page, receive: (s, from, message, view) => (message.kind === 'bully.ok' ? [s] : page.receive(s, from, message, view)) }),
  },
];
