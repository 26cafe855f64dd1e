/**
 * Decides whether a key is a shortcut, or belongs to the element that has the focus.
 *
 * A list keeps the focus after a click, and the browser would give it the keys. But a list needs them only if the user
 * has reached it by keyboard.
 */

const inputSelector =
  'input:not([type="checkbox"], [type="range"]), textarea, select, [contenteditable], dialog[open] *';

/** The list outside a dialog that the user has clicked, until the next click or Tab. */
let clickedList: HTMLSelectElement | undefined;

function handlePointerDown({ target }: PointerEvent): void {
  const control = target instanceof Element ? (target.closest('select') ?? target.closest('label')?.control) : null;
  clickedList = control instanceof HTMLSelectElement && control.closest('dialog') === null ? control : undefined;
}

addEventListener('pointerdown', handlePointerDown, true);
addEventListener('keydown', ({ key }) => {
  if (key === 'Tab') clickedList = undefined;
});
// After a choice, a letter that is no shortcut must not choose another entry.
addEventListener('change', ({ target }) => target === clickedList && clickedList.blur());

/** The element in which a key was pressed. `undefined` if the key is no shortcut: the user types, or a dialog is open. */
export function shortcutTargetOf(event: KeyboardEvent): Element | undefined {
  if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog:modal')) return undefined;
  // A button of a dialog that has just closed keeps the focus for one more frame.
  const target = event.target instanceof Element && event.target.checkVisibility() ? event.target : document.body;
  return target === clickedList || target.closest(inputSelector) === null ? target : undefined;
}
