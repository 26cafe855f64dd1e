/** What the stages of an assignment require of a program, as the students' instructions state it. */
import { describeExactly } from '../../core/text/duration.ts';
import { pluralise } from '../../core/text/plural.ts';
import { type AssignmentInvariant, invariantOf, type RuleName, ruleTexts } from './invariants.ts';
import { type Checks, ordinaryChecksOf } from './stages/checks.ts';
import { specialCasesOf } from './stages/special-cases.ts';
import type { Assignment, MessageLimit, Requirement, Stage, StageRules, Winner } from './types.ts';

const namesIn = ({ checks = [], algorithmChecks = [] }: Checks, winner: Winner): readonly RuleName[] =>
  [...checks, ...algorithmChecks].map(({ name }) =>
    name === 'election.highest' && winner === 'lowest' ? 'election.lowest' : name,
  );

/** Whether a built-in stage checks some form of the invariant without being asked. */
export const hasInvariant = (stage: Checks, winner: Winner, invariant: AssignmentInvariant): boolean =>
  namesIn(stage, winner).map(invariantOf).includes(invariant);

export function requirementsOf(rules: StageRules): readonly Requirement[] {
  const { source, winner, messages } = rules;
  const mayRecall = /recall/i.test(JSON.stringify(source));
  const names = [...ordinaryChecksOf(rules), ...specialCasesOf(rules)]
    .flatMap((part) => namesIn(part, winner))
    .filter((name) => name !== 'logical.recall' || mayRecall)
    // The check of agreement also checks who has won.
    .flatMap((name): readonly RuleName[] =>
      name === 'election.agreement' && winner !== 'any' ? [name, `election.${winner}/result`] : [name],
    );
  return [...new Set(names), ...(messages === undefined ? [] : [messages])];
}

export const invariantOfRequirement = (requirement: Requirement): AssignmentInvariant =>
  typeof requirement === 'string' ? invariantOf(requirement) : 'program.cost';

export const describeRequirement = (requirement: Requirement): string =>
  typeof requirement === 'string' ? ruleTexts[requirement] : describeLimit(requirement);

const scopes = {
  run: 'in a run',
  election: 'in an election',
  request: 'for each request on average',
  second: 'in a second',
};

function describeLimit({ limit, per, after }: MessageLimit): string {
  const period = after > 0 ? `, after the first ${describeExactly(after)}` : '';
  const nodes = limit.includes('n') ? ', where n is the number of nodes' : '';
  const count = /^\d+$/.test(limit) ? pluralise(Number(limit), 'message') : `\`${limit}\` messages`;
  return `All nodes together send at most ${count} ${scopes[per]}${period}${nodes}. Those to a node that is down do not count.`;
}

const keyOf = (requirement: Requirement): string => JSON.stringify(requirement);

const withoutRepeats = (requirements: readonly Requirement[]): readonly Requirement[] => [
  ...new Map(requirements.map((each) => [keyOf(each), each])).values(),
];

const includes = (requirements: readonly Requirement[], wanted: Requirement): boolean =>
  requirements.map(keyOf).includes(keyOf(wanted));

const visibleOf = (stages: readonly Stage[]): readonly Stage[] => stages.filter(({ isHidden }) => !isHidden);

/**
 * What a hidden stage requires, unless every visible stage requires it too. `stated` has the rules of the hidden stages
 * that a students' copy leaves out. The order shows nothing of those stages.
 */
export function findHiddenRules(stages: readonly Stage[], stated: readonly Requirement[]): readonly Requirement[] {
  const visible = visibleOf(stages).map(({ rules }) => requirementsOf(rules));
  const hidden = stages.flatMap(({ isHidden, rules }) => (isHidden ? requirementsOf(rules) : []));
  return withoutRepeats([...stated, ...hidden])
    .filter((requirement) => !visible.every((each) => includes(each, requirement)))
    .toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
}

export interface StatedRequirement {
  readonly requirement: Requirement;
  /** The visible stages that have it. Undefined if all of them do. */
  readonly onlyIn: readonly string[] | undefined;
  /** Whether it is among the assignment's `hiddenRules`. */
  readonly isHiddenRule: boolean;
}

/** The same list for the lecturer's folder and for its students' copy. */
export function listRequirements({ stages, hiddenRules }: Assignment): readonly StatedRequirement[] {
  const visible = visibleOf(stages).map(({ name, rules }) => ({ name, requirements: requirementsOf(rules) }));
  const all = withoutRepeats([...visible.flatMap(({ requirements }) => requirements), ...hiddenRules]);
  return all.map((requirement) => {
    const names = visible.filter(({ requirements }) => includes(requirements, requirement)).map(({ name }) => name);
    return {
      requirement,
      onlyIn: names.length === visible.length ? undefined : names,
      isHiddenRule: includes(hiddenRules, requirement),
    };
  });
}
