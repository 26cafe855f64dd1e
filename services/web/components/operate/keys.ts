/** Keys that act on the cluster at once: only while the switch is on, and never while someone types or answers a question. */
import { armed } from '../../control/operator.ts';

const taken = 'input, textarea, select, [contenteditable], dialog[open] *';

export function listenToArmedKeys(acts: Readonly<Record<string, () => void>>): () => void {
  const onKey = (event: KeyboardEvent): void => {
    const target = event.target instanceof Element && event.target.checkVisibility() ? event.target : document.body;
    if (!armed.peek() || event.repeat || event.ctrlKey || event.metaKey || event.altKey || target.closest(taken) !== null) return;
    if (document.querySelector('dialog[open]') !== null || !Object.hasOwn(acts, event.key)) return;
    event.preventDefault();
    acts[event.key]?.();
  };
  document.addEventListener('keydown', onKey);
  return () => document.removeEventListener('keydown', onKey);
}
