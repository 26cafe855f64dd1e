/**
 * Checks a history file again. A violation is a bug only if the file has everything that the checker needs; otherwise
 * it is inconclusive.
 */

import { isElectionKind } from '../../algorithms/elections/index.ts';
import { settlingTimeOf } from '../../checkers/election/election.ts';
import { isFailure, type Verdict, verdictOf } from '../../checkers/verdict.ts';
import { isSilent, notedState } from '../../core/node-state.ts';
import { type Duration, elapsed, none, ppm, type TrueTime } from '../../core/time.ts';
import { parseDelay } from '../../runtime/faults/delay.ts';
import { type HistoryEvent, isNote } from '../../runtime/history.ts';
import { electionConfigOf } from '../../runtime/tuning.ts';
import { isTolerated } from '../../scenarios/expected-verdicts.ts';
import {
  type CheckResult,
  compareWithExpectations,
  endOf,
  type Run,
  type RunContext,
  type Scenario,
  verdictsOf,
} from '../../scenarios/scenario.ts';
import { parseLinkLine, parseTimelineLine } from '../../scenarios/timeline.ts';
import { type FileHeader, type HistoryFile, type HistoryHeader, inTimeOrder } from '../file/history.ts';
import type { RunRecord, ScenarioRecord } from '../file/run-record.ts';
import { guessScenario, unnamedScenario } from './guess.ts';
import { beginsAtStart, checkedEntries, inferStarts } from './inferred-events.ts';

export interface Replay extends ReplayPlan {
  readonly run: Run;
}

/** Everything that must be known about a history before its first event is checked. */
export interface ReplayPlan {
  readonly run: RunContext;
  /** The inferred events that come before the recorded ones. */
  readonly starts: readonly HistoryEvent[];
  /**
   * Whether the run has a scenario's expectations. Without them, the run fails only on the verdicts `bug` and
   * `inconclusive`.
   */
  readonly hasExpectations: boolean;
  /** Reasons why events may be missing or out of order. They affect every invariant. */
  readonly caveats: readonly string[];
  /** The reason why the settings are unknown. It affects only the invariants that depend on settings. */
  readonly unknownSettings: string | undefined;
}

/** The checkers of these invariants read no setting, and read only fields that every history has. */
const independentOfSettings: readonly string[] = [
  'clock.monotonic',
  'election.one-per-term',
  'election.term-order',
  'election.no-stale-command',
];

const missingStartCaveat = 'the history does not include the start of every node';

/** `given` replaces the scenario that the file records. */
export function replayOf(file: HistoryFile, given?: Scenario): Replay {
  const sorted = inTimeOrder(file.events);
  const plan = planReplay(file, sorted, given);
  return { ...plan, run: { ...plan.run, history: [...plan.starts, ...checkedEntries(sorted)] } };
}

/** `sorted` is the history in time order, or its outline (`HistorySurvey`). */
export function planReplay(header: FileHeader, sorted: readonly HistoryEvent[], given?: Scenario): ReplayPlan {
  const { run: record, lacksSilences } = header;
  const recorded = sorted.filter(({ kind }) => !isNote(kind));
  const fileScenario = record === undefined ? guessScenario(sorted) : recordedScenario(record);
  const from = (record?.fromUs ?? sorted[0]?.trueUs ?? 0) as TrueTime;
  const span = elapsed(from, (record?.untilUs ?? sorted.at(-1)?.trueUs ?? from) as TrueTime);
  const firstSilence = sorted.find((event) => isSilent(notedState(event)))?.trueUs;
  // The other tolerated verdicts concern what the recorded scenario expects.
  const tolerated = header.tolerated.filter(({ when }) => given === undefined || when === 'always');
  const jitter = (record?.scenario?.jitterUs ?? none) as Duration;
  return {
    run: {
      scenario: { ...(given ?? fileScenario), span, tolerated: [...tolerated, ...(given?.tolerated ?? [])] },
      from,
      epoch: 0,
      jitter,
      checkedUntil: record?.checkedUntilUs as TrueTime | undefined,
      lacksSilences,
      hasUnknownFaults: record?.scenario?.timeline === undefined,
    },
    // A history can begin with the note of a pause, and its node must have started before that.
    starts: inferStarts(recorded, fileScenario.nodes, record?.switches).map((start) =>
      firstSilence !== undefined && firstSilence < start.trueUs ? { ...start, trueUs: firstSilence } : start,
    ),
    hasExpectations: given !== undefined || record?.scenario !== undefined,
    caveats: [
      ...new Set([
        ...(record?.caveats ?? []),
        ...(beginsAtStart(recorded, fileScenario.nodes) ? [] : [missingStartCaveat]),
      ]),
    ],
    unknownSettings: explainUnknownSettings(header, given),
  };
}

function explainUnknownSettings({ run, lacksFields }: HistoryHeader, given: Scenario | undefined): string | undefined {
  if (lacksFields) return 'the history records neither its configuration nor every field that this check reads';
  if (run === undefined && given === undefined)
    return 'the history does not record its configuration (replay --of SCENARIO supplies it)';
  return undefined;
}

function recordedScenario({ config, scenario }: RunRecord): Scenario {
  const { nodes, clock, servers, cristian, berkeley, election, mutex, fencing, delay, loss, links, prometheusWait } =
    config;
  return {
    ...unnamedScenario,
    nodes: nodes.map((node) => ({ ...node, offset: none, drift: ppm(0) })),
    clock,
    tuning: { ...(config.drifts && { drifts: config.drifts }), cristian, berkeley, servers },
    ...(election && { election }),
    ...(mutex && { mutex }),
    fencing,
    delay: parseDelay(delay ?? '') ?? unnamedScenario.delay,
    loss,
    ...(links && recordedFaults({ links, seed: 0 }, nodes)),
    ...(prometheusWait !== undefined && { prometheusWait }),
    ...(scenario && {
      name: scenario.name,
      title: scenario.title,
      seed: scenario.seed,
      ...recordedFaults(scenario, nodes),
      expectedVerdicts: scenario.verdicts,
      expectations: scenario.expectations.map(({ says, met, instead }) => {
        const answers = { met: () => met, ...(instead && { instead: () => instead }) };
        return { says, ...answers, fold: () => answers };
      }),
    }),
  };
}

function recordedFaults(
  { links = [], timeline = [], seed }: Pick<ScenarioRecord, 'links' | 'timeline' | 'seed'>,
  nodes: RunRecord['config']['nodes'],
): Pick<Scenario, 'links' | 'timeline'> {
  return {
    links: links
      .map((line) => parseLinkLine(line, { nodes, seed }))
      .flatMap((parsed) => (parsed.ok ? [parsed.fault] : [])),
    timeline: timeline
      .map((line) => parseTimelineLine(line, { nodes, seed }))
      .flatMap((parsed) => (parsed.ok ? parsed.entries : [])),
  };
}

/** Turns each `bug` that the file cannot prove into `inconclusive`, with the reason. */
export function qualifyVerdicts(
  verdicts: readonly Verdict[],
  { caveats, unknownSettings }: Pick<Replay, 'caveats' | 'unknownSettings'>,
): readonly Verdict[] {
  return verdicts.map((found) => {
    const reason = caveats[0] ?? (independentOfSettings.includes(found.rule) ? undefined : unknownSettings);
    if (found.verdict !== 'bug' || reason === undefined) return found;
    const doubt = { verdict: 'inconclusive', cause: { assumption: 'complete-history', description: reason } } as const;
    const { ongoing } = found;
    return verdictOf({ ...found, ...doubt, ...(ongoing?.verdict === 'bug' && { ongoing: { ...ongoing, ...doubt } }) });
  });
}

export function checkReplay(replay: Replay): CheckResult {
  const { run, hasExpectations } = replay;
  const verdicts = qualifyVerdicts(verdictsOf(run), replay);
  return hasExpectations
    ? compareWithExpectations(run, verdicts)
    : resultWithoutExpectations(run, verdicts, run.history.findLast(isElectionActivity));
}

export const isElectionActivity = (event: HistoryEvent): boolean =>
  event.kind === 'election.started' || (event.kind === 'message.sent' && isElectionKind(event.message.kind));

/**
 * The result of a history that can end at any instant. The messages of an unfinished election cannot be counted, so
 * this needs the last event for which `isElectionActivity` is true.
 */
export function resultWithoutExpectations(
  run: RunContext,
  verdicts: readonly Verdict[],
  lastActivity: HistoryEvent | undefined,
): CheckResult {
  const settlingTime = settlingTimeOf(electionConfigOf(run.scenario), run.scenario.nodes.length);
  const endsDuringElection = lastActivity !== undefined && elapsed(lastActivity.trueUs, endOf(run)) < settlingTime;
  const decided = endsDuringElection ? verdicts.filter(({ rule }) => rule !== 'election.counts') : verdicts;
  return {
    verdicts: decided,
    expectations: [],
    unexpected: [],
    held: !decided.some(
      (found) => isFailure(found) && !(found.isViolated && isTolerated(run.scenario, found, 'always')),
    ),
  };
}
