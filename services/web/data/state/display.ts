/**
 * What the picture of the nodes and the space-time diagram leave out: families of messages (such as `election`), and
 * the clocks' hands and numbers.
 *
 * Each view has its own message filter. While the diagram is zoomed to an election, another filter replaces it.
 */
import { computed, signal } from '@preact/signals';
import { type Family, families } from '../../styles/message-style.ts';
import { fittedFamilies } from './diagram-span.ts';
import { store, view } from './model.ts';
import type { View } from './url-state.ts';

/** A view without an entry has the default filter. */
const viewFamilies = signal<Readonly<Partial<Record<View, readonly Family[]>>>>({
  elections: ['election'],
  lock: ['lock'],
});
/** Whether the clocks are the subject: a user's own program synchronises them, or no election and no lock runs. */
const isAboutClocks = computed(() => {
  const setup = store.shown.value?.setup;
  return setup?.clock === 'program' || (store.hello.value?.hasFixedLeader === true && setup?.mutex === null);
});
/** Cluster and Scenarios start without clock messages, because they are so many that they would hide all others. */
const defaultFamilies = computed((): readonly Family[] =>
  (view.value === 'room' || view.value === 'lab') && !isAboutClocks.value ? ['election', 'lock', 'ledger'] : families,
);

export const showsClocks = computed(() => !store.hello.value?.hasIdleClocks);
export const shownFamilies = computed(
  () => fittedFamilies.value ?? viewFamilies.value[view.value] ?? defaultFamilies.value,
);

/** Shows or hides a family in the filter that currently applies. */
export function toggleFamily(family: Family): void {
  const toggled = families.filter((other) => shownFamilies.peek().includes(other) !== (other === family));
  if (fittedFamilies.peek() !== undefined) fittedFamilies.value = toggled;
  else viewFamilies.value = { ...viewFamilies.peek(), [view.peek()]: toggled };
}
