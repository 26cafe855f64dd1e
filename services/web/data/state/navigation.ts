/**
 * The browser's history. Each view that the user opens gets an entry. A visit is the entries that follow from one URL
 * that the user opened, or from one run that replaced a changed run. Within a visit, Back and Forward change only the
 * view, so that they undo no command.
 */

const visitOfEntry = (): number => history.state?.visit ?? Math.random();
let visit = visitOfEntry();
history.replaceState({ ...history.state, visit }, '');

const urlOf = (fragment: string): string => location.pathname + location.search + fragment;
export const pushFragment = (fragment: string): void => history.pushState({ visit }, '', urlOf(fragment));
export const replaceFragment = (fragment: string): void =>
  history.replaceState({ ...history.state, visit }, '', urlOf(fragment));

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

addEventListener('popstate', () => {
  const previous = visit;
  const fragment = location.hash;
  visit = visitOfEntry();
  replaceFragment(fragment);
  for (const listener of listeners) listener(fragment, visit === previous ? undefined : previous);
});
