/** The lines of a check's result that the terminal and the Code view's report have in common. */
import { pluralise } from '../../core/text/plural.ts';
import { printable } from '../../core/text/printable.ts';
import { formatAdvice, formatFacts } from './hint.ts';
import type { Explanation, Failure, Stage } from './types.ts';

interface StageOutcome {
  readonly stage: Pick<Stage, 'name'>;
  readonly seeds: number;
  readonly failure?: Failure | undefined;
}

export function formatStageLine({ stage, seeds, failure }: StageOutcome, all: readonly StageOutcome[]): string {
  const name = stage.name.padEnd(Math.max(...all.map((result) => result.stage.name.length)));
  return failure === undefined
    ? `ok    ${name}  ${pluralise(seeds, 'seed')}`
    : `FAIL  ${name}  seed ${failure.trial.seed}`;
}

export function formatFinding(finding: Explanation & Pick<Failure, 'invariant'>): readonly string[] {
  const { invariant, message, facts, advice } = finding;
  return [`${invariant}: ${message}`, formatFacts(facts), ...advice.map(formatAdvice)].filter(Boolean).map(printable);
}

export const formatStage = (result: StageOutcome, all: readonly StageOutcome[]): readonly string[] => [
  formatStageLine(result, all),
  ...(result.failure === undefined ? [] : formatFinding(result.failure).map((line) => `      ${line}`)),
];

export const formatPassed = (assignment: string, passed: number, stages: number): string =>
  `${assignment}: ${passed} of ${pluralise(stages, 'stage')} passed`;
