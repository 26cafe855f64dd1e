/** The worker in which a cluster runs: it plays an experiment to its end, in slices, and tells the page of it as it goes. */
import type { Scenario } from '../../../../shared/scenario/scenario.ts';
import type { ServerFrame } from '../../../console/protocol/live-frames.ts';
import { type Experiment, prepared } from '../experiment/experiment.ts';
import type { Beginning, FromWorker, ToWorker } from '../experiment/messages.ts';
import { outcomeOf } from '../experiment/outcome.ts';
import type { Played } from '../experiment/played.ts';
import { SimulatedCluster } from './cluster.ts';
import { Finished } from './finished.ts';
import { behindUs, Ready } from './ready.ts';

/** So long it computes, in milliseconds, before it looks whether the page wants something else. */
const sliceMs = 16;
/** No longer than this, in milliseconds, the rest of a run waits until the page has drawn what it shows first. */
const drawingMs = 500;

/** Up to here it takes no time worth mentioning to play it again from the start. */
const worthwhileUs = 2_000_000;

/** Fetched when the page asks which there are, or for one of them: a cluster that was set up is there before. */
let scenarios: readonly Scenario[] = [];
const catalogue = async (): Promise<readonly Scenario[]> => {
  ({ scenarios } = await import('./later.ts'));
  return scenarios;
};

let played: Played | undefined;
/** What is played, unless it was recorded, and the same for what comes next. */
let experiment: Experiment | undefined;
let ready: Ready | undefined;
const finished = new Finished();
/** What was told of the run that is played, after its greeting. */
let told: ServerFrame[] = [];
let shownUs = 0;
let isIdle = false;
let current = 0;
/** What goes on once the page has drawn, and when it does so anyway. */
let rest: { readonly goOn: () => void; readonly timer: ReturnType<typeof setTimeout> } | undefined;
const tell = (message: FromWorker): void => postMessage(message);

addEventListener('message', ({ data }: MessageEvent<ToWorker>) => {
  if (data.is === 'hello') {
    void catalogue().then((all) => tell({ is: 'ready', scenarios: all.map(({ name, title }) => ({ name, title })) }));
    return;
  }
  if (data.is === 'history') {
    tell({ is: 'history', ask: data.ask, events: played?.between(data.fromUs, data.toUs) ?? [], header: played?.header ?? { version: 2 } });
    return;
  }
  if (data.is === 'search') {
    const { wanted } = data;
    void import('./later.ts').then(({ search }) => tell({ is: 'searched', found: search(wanted) }));
    return;
  }
  if (data.is === 'drawn') {
    if (data.run === current) rest?.goOn();
    return;
  }
  if (data.is === 'wake') {
    tell({ is: 'awake' });
    const { first } = data;
    if (first === undefined) return;
    ready = new Ready(first.experiment, scenarios);
    return expect(ready, first.untilUs);
  }
  shownUs = data.showUs;
  if (data.is === 'shown') return prepare();
  const { run } = data;
  current = run;
  experiment = data.is === 'run' ? data.experiment : undefined;
  const before = experiment && finished.find(experiment);
  if (before !== undefined) return again(data, before);
  if (data.is === 'recording') {
    const { file } = data;
    void import('./later.ts').then(({ Recording }) => reportingErrors(run, () => begin(data, new Recording(file))));
    return;
  }
  if (typeof data.experiment.scenario === 'string' && scenarios.length === 0) void catalogue().then(() => play(data));
  else play(data);
});

/** Plays what the page will ask for as far as it is to be seen first, unless the page asks before that. */
function expect(early: Ready, untilUs: number): void {
  if (ready !== early) return;
  const endMs = performance.now() + sliceMs;
  if (!early.follow(untilUs, () => performance.now() < endMs)) setTimeout(() => expect(early, untilUs));
}

/** The page would draw nothing before it has taken whatever has come. */
function onceDrawn(run: number, then: () => void): void {
  const goOn = (): void => {
    clearTimeout(rest?.timer);
    rest = undefined;
    if (run === current) then();
  };
  clearTimeout(rest?.timer);
  rest = { goOn, timer: setTimeout(goOn, drawingMs) };
}

function play(asked: Extract<ToWorker, { is: 'run' }>): void {
  reportingErrors(asked.run, () => {
    const begun = ready?.continued(asked.experiment);
    begin(asked, begun?.cluster ?? ofExperiment(asked.experiment), begun?.frames);
  });
}

/** A file or a URL can hold values that no check foresaw. Without a report the page would wait for the run for ever. */
function reportingErrors(run: number, work: () => void): void {
  try {
    work();
  } catch (error) {
    tell({ is: 'wrong', run, errors: [`Cannot play this run: ${(error as Error).message}`] });
  }
}

/** `found` is what there is to play, or what is wrong; `before` what is known of it already. */
function begin({ run, untilUs, eastMinutes }: Beginning, found: Played | readonly string[], before: readonly ServerFrame[] = []): void {
  if (run !== current) return;
  ready = undefined;
  if (Array.isArray(found)) {
    tell({ is: 'wrong', run, errors: found });
    return;
  }
  played = found as Played;
  told = [];
  slice(run, played, [played.hello(run, eastMinutes), ...before], untilUs);
}

/** Shows a run that is over already. */
function again({ run, untilUs, eastMinutes }: Beginning, before: NonNullable<ReturnType<Finished['find']>>): void {
  const { frames, outcome } = before;
  played = before.played;
  // What is shown first, for it not to wait for the rest.
  const isPicture = (frame: ServerFrame): boolean => 'atUs' in frame && typeof frame.atUs === 'number' && frame.atUs >= untilUs;
  const last = frames.findIndex(isPicture);
  const rest = frames.findIndex((frame, i) => i > last && isPicture(frame));
  const first = rest === -1 ? frames.length : rest;
  tell({
    is: 'frames',
    run,
    uptoUs: Math.min(played.uptoUs, untilUs),
    frames: [played.hello(run, eastMinutes), ...frames.slice(0, first)],
  });
  ready = undefined;
  isIdle = false;
  const { uptoUs } = played;
  onceDrawn(run, () => {
    tell({ is: 'frames', run, uptoUs, frames: frames.slice(first) });
    tell({ is: 'over', run, outcome });
    isIdle = true;
    prepare();
  });
}

/** Gets ready for what the viewer may do next, while there is nothing else to compute. */
function prepare(): void {
  if (experiment === undefined || !isIdle || shownUs < worthwhileUs) return;
  if (ready === undefined || ready.uptoUs > shownUs) ready = new Ready(experiment, scenarios);
  const endMs = performance.now() + sliceMs;
  if (ready.follow(shownUs - behindUs, () => performance.now() < endMs)) return;
  isIdle = false;
  const run = current;
  setTimeout(() => {
    if (run !== current) return;
    isIdle = true;
    prepare();
  });
}

function ofExperiment(experiment: Experiment): Played | readonly string[] {
  const found = prepared(experiment, scenarios);
  return found.ok ? new SimulatedCluster(found) : found.errors;
}

function slice(run: number, playing: Played, before: readonly ServerFrame[], untilUs: number): void {
  if (run !== current) return;
  isIdle = false;
  const frames = [...before];
  const endMs = performance.now() + sliceMs;
  // What is waited for is told as soon as it is there.
  const isWaitedFor = (): boolean => untilUs === 0 || playing.uptoUs < untilUs;
  while (!playing.isOver && isWaitedFor() && performance.now() < endMs) frames.push(...playing.tick());
  const { uptoUs, isOver } = playing;
  if (uptoUs < untilUs && !isOver) {
    setTimeout(() => reportingErrors(run, () => slice(run, playing, frames, untilUs)));
    return;
  }
  tell({ is: 'frames', run, uptoUs, frames });
  if (experiment !== undefined) for (const frame of frames) if (frame.type !== 'hello') told.push(frame);
  if (!isOver) {
    const goOn = (): void => reportingErrors(run, () => slice(run, playing, [], 0));
    if (untilUs > 0) onceDrawn(run, goOn);
    else setTimeout(goOn);
    return;
  }
  const outcome = outcomeOf(playing);
  tell({ is: 'over', run, outcome });
  if (experiment !== undefined) finished.keep(experiment, { played: playing, frames: told, outcome });
  isIdle = true;
  prepare();
}
