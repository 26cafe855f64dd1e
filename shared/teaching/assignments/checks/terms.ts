/** Checks an election with terms and majorities, in the manner of Raft (Ongaro and Ousterhout 2014). */
import { describeDuration } from '../../../core/text/duration.ts';
import { joinHints } from '../hint.ts';
import { cite, phrase } from '../phrase.ts';
import { nameOf } from '../text.ts';
import type { TimedExchange } from '../types.ts';
import { type CausalStep, causalStepsOf } from './causality.ts';
import type { Check, Hint, Violation } from './check.ts';
import { choicesOf, electionTime } from './election.ts';
import { endOf, runningAt } from './periods.ts';
import { describeOccasion } from './step-wording.ts';

interface Claim {
  readonly step: TimedExchange;
  readonly leader: number;
  readonly term: number;
}

const describeClaim =
  ({ step, leader }: Claim): Hint =>
  (quote) =>
    phrase`${nameOf(step.node)} called follow with ${nameOf(leader)}${cite(step)} ${describeOccasion(step, quote)}.`;

export const checkTerms: Check = ({ steps }) => {
  const firstByTerm = new Map<number, Claim>();
  const latestByNode = new Map<number, Claim>();
  for (const step of steps)
    for (const action of step.actions) {
      const { at, node } = step;
      if (action.type !== 'leader' || action.id === null) continue;
      const { id: leader, term } = action;
      const found = { invariant: 'election.terms', at, evidence: [step], nodes: [node] } as const;
      if (typeof term !== 'number')
        return {
          ...found,
          message: `${nameOf(node)} followed ${nameOf(leader)}, but named no term.`,
          hint: 'The term is the second argument of follow. An old copy of the library leaves it out, and lockstep new writes a new copy.',
        };
      const claim = { step, leader, term };
      const first = firstByTerm.get(term) ?? claim;
      const previous = latestByNode.get(node) ?? claim;
      if (first.leader !== leader)
        return {
          ...found,
          message: (quote) =>
            `${nameOf(first.leader)} and ${nameOf(leader)} were both named as the leader of ${quote(`term ${term}`, 'one term')}.`,
          hint: joinHints(describeClaim(first), describeClaim(claim)),
          evidence: [first.step, step],
          nodes: [...new Set([node, first.leader, leader, ...steps.map((each) => each.node)])],
        };
      if (term < previous.term)
        return {
          ...found,
          message: (quote) =>
            `${nameOf(node)} went back ${quote(`from term ${previous.term} to term ${term}`, 'to an earlier term')}.`,
          hint: joinHints(
            'The term of a node never decreases, not even after a restart.',
            describeClaim(previous),
            describeClaim(claim),
          ),
          evidence: [previous.step, step],
        };
      firstByTerm.set(term, first);
      latestByNode.set(node, claim);
    }
  return undefined;
};

/**
 * Checks that a winner has heard from a majority since it last named a leader, or since its start. A leader may name
 * itself again in the same term, also after a restart.
 */
export const checkQuorum: Check = (observed) => {
  const { length } = observed.run.scenario.nodes;
  const baselines = new Map<number, CausalStep>();
  const victories = new Map<number, number | null>();
  for (const step of causalStepsOf(observed)) {
    const { at, node, input, actions, known } = step;
    if (input.type === 'init') baselines.set(node, step);
    const named = actions.findLast((action) => action.type === 'leader');
    if (named === undefined) continue;
    const baseline = baselines.get(node) ?? step;
    const term = named.term ?? null;
    const isNew = named.id === node && victories.get(node) !== term;
    const heard = [...known].filter(([id, { index }]) => id === node || index > (baseline.known.get(id)?.index ?? -1));
    if (isNew && heard.length <= length / 2)
      return {
        invariant: 'election.majority',
        message: (quote) =>
          `${nameOf(node)} made itself the leader with the support of ${quote(`at most ${heard.length}`, 'at most half')} of the ${length} nodes, itself included.`,
        hint: 'A winner needs the votes of more than half of all nodes. Nodes that are down or cut off still count.',
        at,
        evidence: [step],
        nodes: [node],
      };
    if (named.id === node) victories.set(node, term);
    else if (victories.get(node) === null) victories.delete(node);
    if (named.id !== null) baselines.set(node, step);
  }
  return undefined;
};

/** Checks each partition that divides all nodes, and during whose first 10 s no other fault is active. */
export const checkMajoritySide: Check = ({ run, steps }) => {
  const { timeline, nodes, span, election } = run.scenario;
  if (election?.begins === 'manual') return undefined;
  const choices = choicesOf(steps);
  return timeline.flatMap((entry): readonly Violation[] => {
    if (entry.verb !== 'partition' || entry.oneWay === true || entry.sides.flat().length < nodes.length) return [];
    const at = entry.at + electionTime;
    const isDisturbed = timeline.some((other) => other !== entry && other.at <= at && endOf(other) > entry.at);
    if (at >= endOf(entry) || at > span || isDisturbed) return [];
    const running = [...runningAt(run, at).keys()];
    const side = entry.sides
      .map((names) => running.filter((id) => names.includes(nameOf(id))))
      .find((ids) => ids.length > nodes.length / 2);
    if (side === undefined) return [];
    const latest = side.map((id) => choices.findLast((choice) => choice.node === id && choice.at <= at));
    const leaders = latest.map((choice) => choice?.leader ?? 0);
    if (leaders.every((leader) => leader === leaders[0] && side.includes(leader))) return [];
    return [
      {
        invariant: 'election.majority',
        message: `${describeDuration(electionTime)} after the partition began, ${side.map(nameOf).join(', ')} are a majority, but they do not all follow one of them.`,
        hint: 'A node that no longer hears from its leader starts an election. A winner needs a majority, and not every node.',
        at,
        evidence: latest.map((choice) => choice && steps[choice.index]),
        nodes: side,
      },
    ];
  })[0];
};
