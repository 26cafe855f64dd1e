/**
 * What the picture of the nodes and the space-time diagram leave out: families of messages (such as `election`), and the clocks' hands and numbers.
 *
 * Each view has its own message filter. A lesson's filter replaces the view's filter. While the diagram is zoomed to an election, a third filter
 * replaces both.
 */
import { computed, signal } from '@preact/signals';
import { type Family, families } from '../styles/message-style.ts';
import { fittedFamilies } from './diagram-span.ts';
import { store, view } from './model.ts';
import type { View } from './url-state.ts';

export interface LessonDisplay {
  readonly families: readonly Family[];
  /** Whether the lesson needs the clocks' hands and numbers. */
  readonly clocks: boolean;
}

/** A view without an entry has the default filter. */
const viewFamilies = signal<Readonly<Partial<Record<View, readonly Family[]>>>>({
  elections: ['election'],
  lock: ['lock', 'ledger'],
});
const hasClockProgram = computed(() => store.shown.value?.setup?.clock === 'program');
/**
 * The Overview starts without clock messages, because they are so many that they would hide an election. It does show them if a user's own program
 * sends them.
 */
const defaultFamilies = computed((): readonly Family[] =>
  view.value === 'room' && !hasClockProgram.value ? ['election', 'lock', 'ledger'] : families,
);
const lessonDisplay = signal<LessonDisplay | undefined>(undefined);

/** Pass `undefined` when the lesson closes. */
export function setLessonDisplay(display: LessonDisplay | undefined): void {
  lessonDisplay.value = display;
}

export const isLessonOpen = computed(() => lessonDisplay.value !== undefined);
export const showsClocks = computed(() => lessonDisplay.value?.clocks ?? !store.hello.value?.hasIdleClocks);
export const shownFamilies = computed(
  () => fittedFamilies.value ?? lessonDisplay.value?.families ?? viewFamilies.value[view.value] ?? defaultFamilies.value,
);

/** Shows or hides a family in the filter that currently applies. */
export function toggleFamily(family: Family): void {
  const toggled = families.filter((other) => shownFamilies.peek().includes(other) !== (other === family));
  const lesson = lessonDisplay.peek();
  if (fittedFamilies.peek() !== undefined) fittedFamilies.value = toggled;
  else if (lesson !== undefined) lessonDisplay.value = { ...lesson, families: toggled };
  else viewFamilies.value = { ...viewFamilies.peek(), [view.peek()]: toggled };
}
