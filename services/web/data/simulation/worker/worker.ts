/**
 * The simulation worker. It computes a run in short slices of time, and sends the resulting frames (updates) to the web
 * UI.
 */

import { scenariosFor } from '../../../../../shared/monitor/commands/timeline-plans.ts';
import type { ServerFrame } from '../../../../../shared/monitor/frames/live-frames.ts';
import type { Scenario } from '../../../../../shared/scenarios/scenario.ts';
import { type EditAnswers, refusal } from '../experiment/answers.ts';
import { startsScenario } from '../experiment/edit-text.ts';
import { type Experiment, type InvalidExperiment, prepareExperiment } from '../experiment/experiment.ts';
import { homeScenarios } from '../experiment/home.ts';
import type { FromWorker, RunRequest, ToWorker } from '../experiment/messages.ts';
import { resultOf } from '../experiment/result.ts';
import type { RunSource } from '../experiment/run-source.ts';
import { SimulatedCluster } from './cluster.ts';
import { RunCache } from './run-cache.ts';
import { StandbyRun, standbyLagUs } from './standby-run.ts';

/** The worker checks for new messages after computing for this long. */
const sliceMs = 16;
/** The longest wait for the web UI to draw the first frames, before the rest of the run is computed. */
const drawTimeoutMs = 500;

/**
 * A standby simulation is a second copy of the run that stays just behind the displayed time, so that an edit can
 * continue from there. It is not kept before this time, because running again from the start is then quick.
 */
const standbyFromUs = 2_000_000;

/** The other built-in scenarios are loaded on demand. The home page and a custom cluster do not need them. */
let scenarios: readonly Scenario[] = homeScenarios;
const loadScenarios = async (): Promise<readonly Scenario[]> => {
  scenarios = [...homeScenarios, ...(await import('./on-demand.ts')).scenarios];
  return scenarios;
};

let source: RunSource | undefined;
/** The current experiment; `undefined` for a recording. */
let experiment: Experiment | undefined;
let standby: StandbyRun | undefined;
const cache = new RunCache();
/** The frames of the current run after the hello frame. */
let sentFrames: ServerFrame[] = [];
let shownUs = 0;
let isIdle = false;
let currentRun = 0;
/** The work that waits for the web UI to draw, and its timeout. */
let deferred: { readonly resume: () => void; readonly timer: ReturnType<typeof setTimeout> } | undefined;
const send = (message: FromWorker): void => postMessage(message);
const noAnswers: EditAnswers = new Map();

addEventListener('message', ({ data }: MessageEvent<ToWorker>) => {
  if (data.is === 'hello') {
    void loadScenarios().then(() =>
      send({ is: 'ready', run: currentRun, scenarios: scenariosFor(source?.run.scenario.nodes ?? [], scenarios) }),
    );
    return;
  }
  if (data.is === 'history') {
    send({
      is: 'history',
      ask: data.ask,
      events: source?.between(data.fromUs, data.toUs) ?? [],
      header: source?.header ?? {},
    });
    return;
  }
  if (data.is === 'search') {
    const { wanted: request } = data;
    void import('./on-demand.ts').then(({ search }) => send({ is: 'searched', found: search(request) }), reportError);
    return;
  }
  if (data.is === 'drawn') {
    if (data.run === currentRun) deferred?.resume();
    return;
  }
  if (data.is === 'wake') return send({ is: 'awake' });
  shownUs = data.showUs;
  if (data.is === 'shown') return advanceStandby();
  const { run } = data;
  currentRun = run;
  // The experiment may be invalid, so no standby run may start before this run is over.
  isIdle = false;
  experiment = data.is === 'run' ? data.experiment : undefined;
  const before = experiment && cache.find(experiment);
  if (before !== undefined) return sendCachedRun(data, before);
  if (data.is === 'recording') {
    const { file } = data;
    void import('./on-demand.ts').then(
      ({ Recording }) => withErrorReport(run, () => startRun(data, new Recording(file))),
      () => reportFailedLoad(run),
    );
    return;
  }
  const { scenario, edits } = data.experiment;
  if ((typeof scenario === 'string' && !scenarios.some(({ name }) => name === scenario)) || edits.some(startsScenario))
    void loadScenarios().then(
      () => runExperiment(data),
      () => reportFailedLoad(run),
    );
  else runExperiment(data);
});

/**
 * Defers `then` until the web UI has drawn. Otherwise the web UI would process all further frames before it draws
 * anything.
 */
function afterDrawn(run: number, then: () => void): void {
  const resume = (): void => {
    clearTimeout(deferred?.timer);
    deferred = undefined;
    if (run === currentRun) then();
  };
  clearTimeout(deferred?.timer);
  deferred = { resume, timer: setTimeout(resume, drawTimeoutMs) };
}

function runExperiment(request: Extract<ToWorker, { is: 'run' }>): void {
  withErrorReport(request.run, () => {
    const continued = standby?.continueWith(request.experiment);
    startRun(request, continued?.cluster ?? createCluster(request.experiment), continued?.frames);
  });
}

/**
 * A file or a URL can hold invalid values that validation did not detect. Without an error message, the web UI would
 * wait for the run for ever.
 */
function withErrorReport(run: number, work: () => void): void {
  try {
    work();
  } catch (error) {
    send({ is: 'wrong', run, errors: [`Cannot start this run: ${(error as Error).message}`], answers: noAnswers });
  }
}

function reportFailedLoad(run: number): void {
  const errors = ['A part of the simulator could not be loaded. Try again. If that fails, reload this page.'];
  send({ is: 'wrong', run, errors, answers: noAnswers });
}

/** `found` is the run, or its errors. `before` holds the frames that are already computed. */
function startRun(
  { run, untilUs, eastMinutes }: RunRequest,
  found: RunSource | InvalidExperiment,
  before: readonly ServerFrame[] = [],
): void {
  if (run !== currentRun) return;
  standby = undefined;
  if ('errors' in found) {
    const answers = new Map([...found.editErrors].map(([index, error]) => [index, refusal(error)]));
    send({ is: 'wrong', run, errors: found.errors, answers });
    return;
  }
  source = found;
  sentFrames = [];
  computeSlice(run, source, [source.hello(run, eastMinutes), ...before], untilUs);
}

/** Sends a finished run from the cache. */
function sendCachedRun(
  { run, untilUs, eastMinutes }: RunRequest,
  cached: NonNullable<ReturnType<RunCache['find']>>,
): void {
  const { frames, outcome } = cached;
  source = cached.source;
  const { answers = noAnswers, endUs } = source;
  // Send the frames up to `untilUs` in a separate message, so that the web UI can show them before it receives the
  // rest.
  const isSnapshot = (frame: ServerFrame): boolean =>
    'atUs' in frame && typeof frame.atUs === 'number' && frame.atUs >= untilUs;
  const last = frames.findIndex(isSnapshot);
  const nextSnapshot = frames.findIndex((frame, i) => i > last && isSnapshot(frame));
  const first = nextSnapshot === -1 ? frames.length : nextSnapshot;
  send({
    is: 'frames',
    run,
    uptoUs: Math.min(source.uptoUs, untilUs),
    endUs,
    frames: [source.hello(run, eastMinutes), ...frames.slice(0, first)],
    answers,
  });
  standby = undefined;
  const { uptoUs } = source;
  afterDrawn(run, () => {
    send({ is: 'frames', run, uptoUs, endUs, frames: frames.slice(first), answers });
    send({ is: 'over', run, outcome });
    isIdle = true;
    advanceStandby();
  });
}

/** Advances the standby simulation while the worker is idle. */
function advanceStandby(): void {
  if (experiment === undefined || !isIdle || shownUs < standbyFromUs) return;
  if (standby === undefined || standby.uptoUs > shownUs) standby = new StandbyRun(experiment, scenarios);
  const endMs = performance.now() + sliceMs;
  if (standby.advance(shownUs - standbyLagUs, () => performance.now() < endMs)) return;
  isIdle = false;
  const run = currentRun;
  setTimeout(() => {
    if (run !== currentRun) return;
    isIdle = true;
    advanceStandby();
  });
}

function createCluster(experiment: Experiment): RunSource | InvalidExperiment {
  const found = prepareExperiment(experiment, scenarios);
  return found.ok ? new SimulatedCluster(found) : found;
}

function computeSlice(run: number, runSource: RunSource, before: readonly ServerFrame[], untilUs: number): void {
  if (run !== currentRun) return;
  const frames = [...before];
  const endMs = performance.now() + sliceMs;
  // End the slice as soon as the first frames that the web UI waits for are ready.
  const shouldContinue = (): boolean => untilUs === 0 || runSource.uptoUs < untilUs;
  while (!runSource.isOver && shouldContinue() && performance.now() < endMs) frames.push(...runSource.tick());
  const { uptoUs, endUs, isOver } = runSource;
  if (uptoUs < untilUs && !isOver) {
    setTimeout(() => withErrorReport(run, () => computeSlice(run, runSource, frames, untilUs)));
    return;
  }
  send({ is: 'frames', run, uptoUs, endUs, frames, answers: runSource.answers ?? noAnswers });
  if (experiment !== undefined) for (const frame of frames) if (frame.type !== 'hello') sentFrames.push(frame);
  if (!isOver) {
    const resume = (): void => withErrorReport(run, () => computeSlice(run, runSource, [], 0));
    if (untilUs > 0) afterDrawn(run, resume);
    else setTimeout(resume);
    return;
  }
  const outcome = resultOf(runSource);
  send({ is: 'over', run, outcome });
  if (experiment !== undefined) cache.add(experiment, { source: runSource, frames: sentFrames, outcome });
  isIdle = true;
  advanceStandby();
}
