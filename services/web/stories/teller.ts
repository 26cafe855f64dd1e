/**
 * Tells a story: the way from one station to the next, and back.
 *
 * What happens between two stations often takes less time than a blink. It is therefore shown again slowly, and the page stands still
 * where the station was reached, until somebody goes on.
 */
import { effect } from '@preact/signals';
import { armed, send } from '../control/operator.ts';
import { story as named, nameOf, prefersStillness, store, view } from '../state/model.ts';
import { stories } from './index.ts';
import { castOf, type Reached, type Seen, type Station, type Story } from './story.ts';
import { type Guess, isChoosing, type Telling, telling } from './telling.ts';

const { playback, moments, events } = store;
const now = (): number => performance.now();
/** What takes less than this from one station to the next is shown again, for so long: in microseconds. */
const [brief, shown] = [3_000_000, 4_000_000];
const lookMs = 150;
let waiting = 0;
/** A viewer who presses the key again at once does not mean to miss what comes, in milliseconds. */
const timeoutMs = 4_000;
let askedMs = 0;

/** Whatever is done now happens after this instant. */
const newestUs = (): number => moments.last?.atUs ?? 0;

export const nextStation = ({ story, reached }: Telling): Station | undefined => story.stations[reached.length];

export function begin(story: Story): void {
  const cast = moments.last && castOf(moments.last.state);
  if (cast === undefined) return;
  isChoosing.value = false;
  view.value = story.view;
  playback.toLive();
  telling.value = { story, cast, reached: [], at: -1, phase: 'seen', sinceUs: newestUs() };
  named.value = story.name;
  forward();
}

export function end(): void {
  named.value = undefined;
  playback.toLive();
}

/** To the next station: first its question, then what is done for it. Without a story, to the choice of one. */
export function forward(): void {
  const told = telling.peek();
  if (told === undefined) {
    isChoosing.value = true;
    return;
  }
  const station = nextStation(told);
  if (told.phase === 'seen' && told.at < told.reached.length - 1) show(told, told.at + 1);
  else if (station === undefined) end();
  // A viewer who does not want to wait any longer goes on.
  else if (told.phase === 'awaited') {
    if (now() - askedMs > timeoutMs) arrive(told, { atUs: playback.live(now()), says: `Not seen: ${station.ahead(told.cast)}` }, true);
  } else {
    const asks = told.phase === 'seen' && moments.last !== undefined && station.question?.ask(moments.last.state) !== undefined;
    telling.value = { ...told, phase: asks ? 'asks' : 'awaited', guess: asks || isAnswered(told.guess) ? undefined : told.guess };
    if (!asks) run(station);
  }
}

/** What was said beforehand stands until it has come out, which may be some stations later. */
function isAnswered(guess: Guess | undefined): boolean {
  const atUs = playback.at(now());
  const state = moments.at(atUs)?.state;
  return (
    guess === undefined ||
    (state !== undefined && guess.question.answer(guess.since, state, events.between(guess.sinceUs, atUs), nameOf) !== undefined)
  );
}

export function back(): void {
  const told = telling.peek();
  if (told === undefined || told.at < 0) return;
  clearInterval(waiting);
  if (told.phase !== 'seen') telling.value = { ...told, phase: 'seen' };
  else if (told.at > 0) show(told, told.at - 1);
}

export function guess(said: string): void {
  const told = telling.peek();
  const station = told && nextStation(told);
  const last = moments.last;
  if (station?.question === undefined || last === undefined) return;
  telling.value = { ...told, phase: 'awaited', guess: { question: station.question, said, since: last.state, sinceUs: last.atUs } } as Telling;
  run(station);
}

/** Does what the station needs, where the viewer may, and looks until it is reached. */
export function run(station: Station): void {
  clearInterval(waiting);
  const told = telling.peek();
  if (told === undefined) return;
  if (station.deeds !== undefined) {
    playback.toLive();
    store.look(now());
    telling.value = { ...told, sinceUs: newestUs() };
    const last = moments.last?.state;
    if (armed.peek() && last !== undefined) for (const deed of station.deeds(told.cast, last)) void send(deed);
  }
  askedMs = now();
  if (look()) return;
  if (playback.motion.peek() !== 'live') playback.toLive();
  waiting = window.setInterval(() => look() && clearInterval(waiting), lookMs);
}

/** At what everybody has told of by now, and no further than the viewer sees. */
function look(): boolean {
  const told = telling.peek();
  const station = told && nextStation(told);
  const nowUs = playback.live(now());
  const moment = moments.at(nowUs);
  if (told === undefined || station === undefined || moment === undefined) return true;
  const seen: Seen = { cast: told.cast, now: moment.state, nowUs, told: events.between(told.sinceUs, nowUs), nameOf };
  const reached = station.reached(seen);
  if (reached !== undefined) arrive(told, reached, reached.atUs === nowUs);
  return reached !== undefined;
}

/** What is as it is now needs not be shown again. */
function arrive(told: Telling, reached: Reached, isNow: boolean): void {
  clearInterval(waiting);
  const fromUs = Math.max(told.reached.at(-1)?.atUs ?? 0, told.sinceUs);
  show({ ...told, reached: [...told.reached, { ...reached, fromUs }] }, told.reached.length, isNow);
}

/** Shows how it came to a station; where that took long, a viewer who was there has seen it. */
function show(told: Telling, at: number, isNow = false): void {
  telling.value = { ...told, at, phase: 'seen' };
  const { atUs: toUs = 0, fromUs = 0 } = told.reached[at] ?? {};
  const took = toUs - fromUs;
  if (isNow || (took > brief && playback.motion.peek() === 'live')) return;
  if (took <= 0 || took > brief || prefersStillness()) playback.seek(toUs);
  else playback.play(fromUs, Math.min(1, took / shown), now(), toUs, 'still');
}

/** The address names the story, from the start or when it is changed by hand. */
effect(() => {
  const told = stories.find(({ name }) => name === named.value);
  if (told === undefined) {
    clearInterval(waiting);
    telling.value = undefined;
  } else if (telling.peek()?.story !== told && store.shown.value !== undefined) begin(told);
});
