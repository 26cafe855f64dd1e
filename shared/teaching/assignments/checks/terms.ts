/** Checks an election with terms and majorities, in the manner of Raft (Ongaro and Ousterhout 2014). */
import { formatLength, nameOf } from '../text.ts';
import { type CausalStep, causalStepsOf } from './causality.ts';
import type { Check, Violation } from './check.ts';
import { choicesOf, electionTime } from './election.ts';
import { endOf, runningAt } from './periods.ts';

/** The trace of a violation begins this long before the first step that it is about, so that it shows the votes. */
const votingTime = 1_000_000;

interface Claim {
  readonly at: number;
  readonly node: number;
  readonly leader: number;
  readonly term: number;
}

export const checkTerms: Check = ({ steps }) => {
  const firstByTerm = new Map<number, Claim>();
  const latestByNode = new Map<number, Claim>();
  for (const { at, node, actions } of steps)
    for (const action of actions) {
      if (action.type !== 'leader' || action.id === null) continue;
      const { id: leader, term } = action;
      const found = { invariant: 'election.terms', at, since: Math.max(0, at - votingTime), nodes: [node] } as const;
      if (typeof term !== 'number')
        return {
          ...found,
          message: `${nameOf(node)} followed ${nameOf(leader)}, but named no term.`,
          hint: 'Give the term as the second argument of follow. If you do, your library is too old: delete it, and run lockstep new again.',
        };
      const claim = { at, node, leader, term };
      const first = firstByTerm.get(term) ?? claim;
      const previous = latestByNode.get(node) ?? claim;
      if (first.leader !== leader)
        return {
          ...found,
          message: (quote) =>
            `${nameOf(first.leader)} and ${nameOf(leader)} were both named as the leader of ${quote(`term ${term}`, 'one term')}.`,
          hint: 'A node votes at most once in a term, also if it restarts: store the vote. A winner needs the votes of more than half of all nodes, in its own term.',
          since: Math.max(0, first.at - votingTime),
          nodes: [...new Set([node, first.leader, leader, ...steps.map((step) => step.node)])],
        };
      if (term < previous.term)
        return {
          ...found,
          message: (quote) =>
            `${nameOf(node)} went back ${quote(`from term ${previous.term} to term ${term}`, 'to an earlier term')}.`,
          hint: 'Ignore each message of an earlier term, and store the term so that a restart does not lose it.',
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
        since: Math.max(0, at - votingTime),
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
  if (election?.begins === 'when-told') return undefined;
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
    const leaders = side.map((id) => choices.findLast((choice) => choice.node === id && choice.at <= at)?.leader ?? 0);
    if (leaders.every((leader) => leader === leaders[0] && side.includes(leader))) return [];
    return [
      {
        invariant: 'election.majority',
        message: `${formatLength(electionTime)} after the partition began, ${side.map(nameOf).join(', ')} are a majority, but they do not all follow one of them.`,
        hint: 'A node that no longer hears from its leader starts an election. A winner needs a majority, and not every node.',
        at,
        since: entry.at,
        nodes: side,
      },
    ];
  })[0];
};
