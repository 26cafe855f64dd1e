/** Restores the keyboard focus when the focused element is removed. */
import type { RefObject } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

/** Whether the user is navigating by keyboard. */
let isUsingKeyboard = false;
addEventListener('keydown', ({ target }) => (isUsingKeyboard = target !== document.body), true);
addEventListener('pointerdown', () => (isUsingKeyboard = false), true);

/**
 * Some buttons disappear when pressed, such as the answers to a question. For a keyboard user, this hook then moves the
 * focus into the element that has the returned ref, instead of the start of the document. It checks whenever one of
 * `dependencies` changes.
 */
export function useFocus(...dependencies: readonly unknown[]): RefObject<never> {
  const host = useRef<HTMLElement>(null);
  useEffect(() => {
    if (!isUsingKeyboard || document.activeElement !== document.body) return;
    const find = (selector: string) => host.current?.querySelector<HTMLElement>(selector);
    (find('.onwards:enabled') ?? find('button:enabled, select'))?.focus();
  }, dependencies);
  return host as RefObject<never>;
}
