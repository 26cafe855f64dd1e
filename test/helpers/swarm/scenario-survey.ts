/** Runs random scenario files, compares their verdicts with the recovery oracle, and counts the outcomes. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { Failure } from '../../../services/common/cli/failure.ts';
import { simulatedContextOf, simulateInSlices } from '../../../services/lab/runner/simulated.ts';
import { isFailure, type Verdict } from '../../../shared/checkers/verdict.ts';
import type { Duration } from '../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { type Scenario, verdictsOf } from '../../../shared/scenarios/scenario.ts';
import { type Goal, type MissedGoal, observeRecovery } from './recovery-oracle.ts';
import { randomScenario } from './scenario-generator.ts';
import { runOnAllCores } from './threads.ts';

const recoveries = {
  recovered: 'recovered after the last fault',
  reported: 'did not recover, and a verdict says so',
  disagreement: 'did not recover, and no verdict says so',
  endless: 'have a fault that never ends',
  'too-slow': 'would take too long to recover',
} as const;

interface Outcome {
  readonly recovery: keyof typeof recoveries;
  readonly problems: readonly {
    readonly kind: 'bug' | 'inconclusive' | 'disagreement' | 'error';
    readonly text: string;
  }[];
  /** The span of the run that was judged, which may be longer than the scenario's. */
  readonly span: Duration;
}

/** The invariants that can report each missed goal. Nothing explains different algorithms once the faults are over. */
const reportedBy: Readonly<Record<Goal, RegExp>> = {
  leader: /^election\./,
  algorithms: /^$/,
  lock: /^mutex\.(progress|votes)$/,
  clocks: /^(clock|berkeley)\./,
};
/** A run that has recovered must stay so for this long. A shorter wait for the lock is ordinary. */
const calmUs = 5e6;
const maxSpanUs = 3_600e6;
const limits = { heapBytes: 2e9, steps: 2_000_000 };

/** Runs the scenario. If it ends before the oracle can decide, runs it again with a longer span. */
function examine(scenario: Scenario, isExtended = false): Outcome {
  const history: HistoryEvent[] = [];
  const setup = { seed: scenario.seed, vectors: false, observe: (event: HistoryEvent) => history.push(event) };
  for (const _ of simulateInSlices(scenario, setup, limits));
  const run = { ...simulatedContextOf(scenario), history };
  const verdicts = verdictsOf(run);
  const { span } = scenario;
  const problems = verdicts
    .filter(isFailure)
    .map(({ verdict, rule, detail }) => ({ kind: verdict as 'bug' | 'inconclusive', text: `${rule}: ${detail}` }));
  const observed = observeRecovery(run);
  if (observed === undefined) return { recovery: 'endless', problems, span };
  const { lastFaultUs, limitUs } = observed;
  // In a longer run, a goal that has been missed for a short time only was reached before.
  const minUs = ({ goal }: MissedGoal): number => (isExtended ? limitUs : goal === 'lock' ? calmUs : 0);
  const missed = observed.missed.filter((each) => each.forUs >= minUs(each));
  const unreported = missed.filter((each) => !verdicts.some((verdict) => reports(verdict, each)));
  const isOver = span >= lastFaultUs + 2 * calmUs;
  if (isOver && unreported.length === 0)
    return { recovery: missed.length === 0 ? 'recovered' : 'reported', problems, span };
  const overdue = unreported.filter(({ forUs }) => forUs >= limitUs);
  if (overdue.length > 0) {
    const text = overdue.map(({ description, forUs }) => `${description}, for ${Math.round(forUs / 1e6)} s`).join('; ');
    return { recovery: 'disagreement', problems: [...problems, { kind: 'disagreement', text }], span };
  }
  const longerUs = Math.ceil((isOver ? span + limitUs : lastFaultUs + 2 * calmUs) / 1e6) * 1e6;
  const tooSlow: Outcome = { recovery: 'too-slow', problems, span };
  if (longerUs > maxSpanUs) return tooSlow;
  try {
    const longer = examine({ ...scenario, span: longerUs as Duration }, isOver);
    // A bug counts at any span, but the share of inconclusive verdicts is that of the files as they were drawn.
    const found = longer.problems.filter(({ kind }) => kind !== 'inconclusive');
    return found.length === 0
      ? { ...longer, problems, span }
      : { ...longer, problems: [...problems.filter(({ kind }) => kind === 'inconclusive'), ...found] };
  } catch (error) {
    if (error instanceof Failure) return tooSlow;
    throw error;
  }
}

const reports = ({ rule, ongoing }: Verdict, { goal }: MissedGoal): boolean =>
  ongoing !== undefined && reportedBy[goal].test(rule);

export function runSeed(seed: number): Outcome & { readonly seed: number } {
  const { scenario } = randomScenario(seed);
  try {
    return { seed, ...examine(scenario) };
  } catch (error) {
    const problems = [{ kind: 'error', text: `the run did not end: ${(error as Error).stack}` }] as const;
    return { seed, recovery: 'too-slow', problems, span: scenario.span };
  }
}

/** Prints the counts, and writes each file that has a problem. Returns whether the files pass. */
export async function surveyFiles(first: number, count: number): Promise<boolean> {
  const outcomes = await runOnAllCores<ReturnType<typeof runSeed>>(import.meta.url, first, count);
  const failed = outcomes.filter(({ problems }) => problems.length > 0);
  const folder = failed.length === 0 ? '' : mkdtempSync(join(tmpdir(), 'lockstep-swarm-'));
  for (const { seed, problems, span } of failed) {
    const file = join(folder, `seed-${seed}.yaml`);
    writeFileSync(file, stringify({ ...parse(randomScenario(seed).text), span: `${span}us` }));
    console.log([file, ...problems.map(({ kind, text }) => `  ${kind}: ${text}`)].join('\n'));
  }
  const filesWith = (kind: string): number =>
    failed.filter(({ problems }) => problems.some((problem) => problem.kind === kind)).length;
  const { user, system } = process.cpuUsage();
  console.log(`\n${count} files from seed ${first}, ${((user + system) / 1e6 / count).toFixed(2)} s of CPU time each`);
  for (const [recovery, text] of Object.entries(recoveries))
    console.log(`${String(outcomes.filter((each) => each.recovery === recovery).length).padStart(7)} ${text}`);
  console.log(['bug', 'inconclusive', 'disagreement', 'error'].map((kind) => `${kind}: ${filesWith(kind)}`).join(', '));
  return (
    filesWith('bug') + filesWith('disagreement') + filesWith('error') === 0 && filesWith('inconclusive') <= count / 100
  );
}
