/**
 * Keyboard shortcuts that act on the cluster. They work only while the Operate switch is on, and not while the user
 * types or a dialog is open.
 */
import { isOperating } from '../../data/control/operator.ts';
import { shortcutTargetOf } from '../input/shortcut-target.ts';

export function listenToOperateKeys(actions: Readonly<Record<string, () => void>>): () => void {
  const onKey = (event: KeyboardEvent): void => {
    if (!isOperating.peek() || event.repeat || shortcutTargetOf(event) === undefined) return;
    if (document.querySelector('dialog[open]') !== null || !Object.hasOwn(actions, event.key)) return;
    event.preventDefault();
    actions[event.key]?.();
  };
  document.addEventListener('keydown', onKey);
  return () => document.removeEventListener('keydown', onKey);
}
