/**
 * The browser's history. Each view that the user opens gets an entry. A visit is the entries that follow from one URL
 * that the user opened, or from one run that replaced a changed run. Within a visit, Back and Forward change only the
 * view, so that they undo no command.
 */
import { parseUrlState } from './url-state.ts';

/** What an entry keeps of the user's run, because its URL cannot. A URL in Exercises has no run, and none has a file. */
interface SavedRun {
  /** The run as a URL encodes it. */
  readonly text?: string | undefined;
  /** The file name of the recording. */
  readonly recording?: string | undefined;
}

export const savedRun = (): SavedRun => history.state?.run ?? {};
/** Each new entry of a visit starts with this. */
let run = savedRun();

export function saveRun(changes: SavedRun): void {
  run = { ...run, ...changes };
  history.replaceState({ ...history.state, run }, '');
}

/** The encoded run of the present entry, whose URL has `fragment`. */
export function runTextOf(fragment: string): string | undefined {
  const { run: text, view } = parseUrlState(fragment);
  return text ?? (view === 'exercises' ? savedRun().text : undefined);
}

const visitOfEntry = (): number => history.state?.visit ?? Math.random();
let visit = visitOfEntry();
history.replaceState({ ...history.state, visit }, '');

const urlOf = (fragment: string): string => location.pathname + location.search + fragment;
export const pushFragment = (fragment: string): void => history.pushState({ visit, run }, '', urlOf(fragment));
export const replaceFragment = (fragment: string): void =>
  history.replaceState({ ...history.state, visit, run }, '', urlOf(fragment));

/** Adds the first entry of a new visit. Returns the visit that is left. */
export function pushVisit(fragment: string): number {
  const left = visit;
  visit = Math.random();
  pushFragment(fragment);
  return left;
}
export const currentVisit = (): number => visit;

/** Whether this entry stands for the student's own numbers. Its URL has them only as they were when it was written. */
export const showsOwnNumbers = (): boolean => history.state?.showsOwnNumbers === true;
export function setShowsOwnNumbers(isSet: boolean): void {
  if (isSet !== showsOwnNumbers()) history.replaceState({ ...history.state, showsOwnNumbers: isSet }, '');
}

/** The progress of this entry's lesson. The browser keeps it through a reload, Back and Forward. */
export const savedLesson = (): string | undefined => history.state?.lesson;
export const saveLesson = (lesson: string): void => history.replaceState({ ...history.state, lesson }, '');

/** `leftVisit` is `undefined` within a visit. */
type Listener = (fragment: string, leftVisit: number | undefined) => void;
const listeners: Listener[] = [];

/** Calls `listener` after Back and Forward, and when the user follows a link or edits the URL's fragment. */
export const onNavigation = (listener: Listener): void => void listeners.push(listener);

/**
 * A URL without a run stands for the default run, except that a recording has such a URL too, and that a lesson,
 * Exercises and Code show no run.
 */
function leavesRunAlone(fragment: string): boolean {
  const { run: text, lesson, view } = parseUrlState(fragment);
  const hidesRun = lesson !== undefined || view === 'exercises' || view === 'code';
  return text === undefined && (hidesRun || run.recording !== undefined);
}

addEventListener('popstate', () => {
  const previous = visit;
  const fragment = location.hash;
  const isNewEntry = history.state === null;
  if (!(isNewEntry && leavesRunAlone(fragment))) visit = visitOfEntry();
  if (visit !== previous) run = savedRun();
  replaceFragment(fragment);
  for (const listener of listeners) listener(fragment, visit === previous ? undefined : previous);
});
