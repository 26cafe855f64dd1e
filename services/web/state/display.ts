/**
 * What the topology and the space-time diagram leave out: families of messages, and clock readouts.
 *
 * Each view has its own filter. A lesson's filter replaces it, and the filter of a zoomed election replaces both.
 */
import { computed, signal } from '@preact/signals';
import { type Family, families } from '../styles/message-style.ts';
import { fittedFamilies } from './diagram-span.ts';
import { view } from './model.ts';
import type { View } from './url-state.ts';

export interface LessonDisplay {
  readonly families: readonly Family[];
  /** Whether the lesson needs the clocks' hands and numbers. */
  readonly clocks: boolean;
}

/** The Overview starts without clock messages, because they are so many that they would hide an election. Other views start with all families. */
const viewFamilies = signal<Readonly<Partial<Record<View, readonly Family[]>>>>({
  room: ['election', 'lock', 'ledger'],
  elections: ['election'],
  lock: ['lock', 'ledger'],
});
const lessonDisplay = signal<LessonDisplay | undefined>(undefined);

/** Pass `undefined` when the lesson closes. */
export function setLessonDisplay(display: LessonDisplay | undefined): void {
  lessonDisplay.value = display;
}

export const isLessonOpen = computed(() => lessonDisplay.value !== undefined);
export const showsClocks = computed(() => lessonDisplay.value?.clocks ?? true);
export const shownFamilies = computed(() => fittedFamilies.value ?? lessonDisplay.value?.families ?? viewFamilies.value[view.value] ?? families);

/** Shows or hides a family in the filter that currently applies. */
export function toggleFamily(family: Family): void {
  const toggled = families.filter((other) => shownFamilies.peek().includes(other) !== (other === family));
  const lesson = lessonDisplay.peek();
  if (fittedFamilies.peek() !== undefined) fittedFamilies.value = toggled;
  else if (lesson !== undefined) lessonDisplay.value = { ...lesson, families: toggled };
  else viewFamilies.value = { ...viewFamilies.peek(), [view.peek()]: toggled };
}
