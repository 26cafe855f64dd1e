/** What a state shows to be wrong, before any verdict does. */
import type { Severity } from '../../checkers/standing.ts';
import { isSilent } from '../../core/node-state.ts';
import { termNumberOf } from '../../core/protocol.ts';
import { formatAll } from '../../core/text/plural.ts';
import { noMemberTitle } from '../../runtime/sentences/clock-agreement.ts';
import { holdersOf, leadersOf, type Members } from '../frames/leaders.ts';
import type { StateView } from '../frames/live-frames.ts';
import { describeHolders } from './waits.ts';

/**
 * Describes a split brain, such as `2 leaders: mit (term 2), master (term 1)`. Returns `undefined` if at most one node
 * leads.
 */
export function describeSplitBrain(state: Pick<StateView, 'nodes'>): string | undefined {
  const leaders = leadersOf(state).map(({ name, term }) => `${name} (term ${termNumberOf(term) ?? '-'})`);
  return leaders.length < 2 ? undefined : `${leaders.length} leaders: ${leaders.join(', ')}`;
}

/**
 * Two leaders, two holders of the lock, or no running member. A state shows them before any verdict does, because the
 * checks run behind it and allow an election to finish. No summary may be green while `findAlerts` finds any.
 */
export interface Alert {
  readonly part: 'lock' | 'election' | 'all';
  /** The invariant that is violated, or soon will be. Without one, no invariant can be checked. */
  readonly rule?: string;
  /** Says what is true, and when that becomes a violation. */
  readonly text: string;
  readonly tone: Severity;
  /** It names nodes that do not run, and so says more than the title of a violation. */
  readonly isAboutAbsence?: true;
}

type Checked = Members & Pick<StateView, 'verdicts' | 'setup'>;

function findNoMember({ nodes }: Checked): readonly Alert[] {
  const members = nodes.filter(({ role }) => role === 'member');
  if (members.length === 0 || members.some(({ up }) => up)) return [];
  const tone = members.every(({ state }) => state === 'starting') ? 'plain' : 'warn';
  return [{ part: 'all', text: `${noMemberTitle}.`, tone, isAboutAbsence: true }];
}

function findHolders(state: Members): readonly Alert[] {
  const holders = holdersOf(state);
  const text = `${describeHolders(holders)}. That violates mutual exclusion.`;
  return holders.length < 2 ? [] : [{ part: 'lock', rule: 'mutex.exclusion', text, tone: 'bad' }];
}

function findLeaders({ nodes, verdicts, setup }: Checked): readonly Alert[] {
  const leaders = leadersOf({ nodes }).map(({ name }) => name);
  if (leaders.length < 2) return findSilentLeader({ nodes, verdicts }, leaders[0]);
  const isSafe = setup?.mode === 'safe';
  const rule = isSafe ? 'election.one-lease' : 'election.one-leader';
  const condition = isSafe ? 'two of them hold a lease' : 'it lasts longer than an election may take';
  const isViolated = verdicts.some((one) => one.rule === rule && one.ongoing !== undefined);
  const text = `${formatAll(leaders)} are leaders at the same time. That is a violation${isViolated ? ', because' : ' if'} ${condition}.`;
  return [{ part: 'election', rule, text, tone: isViolated ? 'bad' : 'warn' }];
}

/** A node that does not answer has no state, so only the checker knows that it led when it fell silent. */
function findSilentLeader(
  { nodes, verdicts }: Pick<Checked, 'nodes' | 'verdicts'>,
  leader: string | undefined,
): readonly Alert[] {
  const rule = 'election.one-leader';
  const claimants = verdicts.find((one) => one.rule === rule)?.ongoing?.nodes ?? [];
  const old = nodes.find(({ name, state }) => isSilent(state) && claimants.includes(name));
  if (old === undefined || leader === undefined) return [];
  const text = `There are two leaders: ${leader} was elected, and ${old.name} cannot learn that while it is ${old.state}.`;
  return [{ part: 'election', rule, text, tone: 'bad', isAboutAbsence: true }];
}

/** The more serious come first. */
export const findAlerts = (state: Checked): readonly Alert[] => [
  ...findNoMember(state),
  ...findHolders(state),
  ...findLeaders(state),
];

/** The verdicts without those that still say "holds" about a rule that has an alert. */
export function withoutOutdated(state: Checked): StateView['verdicts'] {
  const alerts = findAlerts(state);
  const isAlerted = (name: string): boolean => alerts.some(({ rule = name }) => rule === name);
  return state.verdicts.filter(({ rule, verdict }) => !isAlerted(rule) || !['holds', 'at-risk'].includes(verdict));
}
