/**
 * Keyboard shortcuts that act on the cluster. They work only while the Operate switch is on, and not while the user
 * types or a dialog is open.
 */
import { isOperating } from '../../data/control/operator.ts';

const inputSelector = 'input, textarea, select, [contenteditable], dialog[open] *';

export function listenToOperateKeys(actions: Readonly<Record<string, () => void>>): () => void {
  const onKey = (event: KeyboardEvent): void => {
    const target = event.target instanceof Element && event.target.checkVisibility() ? event.target : document.body;
    if (
      !isOperating.peek() ||
      event.repeat ||
      event.ctrlKey ||
      event.metaKey ||
      event.altKey ||
      target.closest(inputSelector) !== null
    )
      return;
    if (document.querySelector('dialog[open]') !== null || !Object.hasOwn(actions, event.key)) return;
    event.preventDefault();
    actions[event.key]?.();
  };
  document.addEventListener('keydown', onKey);
  return () => document.removeEventListener('keydown', onKey);
}
