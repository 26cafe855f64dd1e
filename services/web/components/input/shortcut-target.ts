const inputSelector = 'input, textarea, select, [contenteditable], dialog[open] *';

/** The element in which a key was pressed. `undefined` if the key is no shortcut: the user types, or a dialog is open. */
export function shortcutTargetOf(event: KeyboardEvent): Element | undefined {
  if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog:modal')) return undefined;
  // A button of a dialog that has just closed keeps the focus for one more frame.
  const target = event.target instanceof Element && event.target.checkVisibility() ? event.target : document.body;
  return target.closest(inputSelector) === null ? target : undefined;
}
