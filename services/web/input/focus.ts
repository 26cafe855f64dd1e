/** Where the focus goes when what had it goes away. */
import type { RefObject } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

/** Whether the viewer goes from one button to the next by the keyboard. */
let isByKey = false;
addEventListener('keydown', ({ target }) => (isByKey = target !== document.body), true);
addEventListener('pointerdown', () => (isByKey = false), true);

/**
 * An answer that is given goes away, and so does whatever else ends what it belongs to. A viewer who pressed it by a key then goes on in the element
 * that is given what this returns, and not at the beginning of the page. It is looked at whenever one of `when` changes.
 */
export function useFocus(...when: readonly unknown[]): RefObject<never> {
  const host = useRef<HTMLElement>(null);
  useEffect(() => {
    if (!isByKey || document.activeElement !== document.body) return;
    const find = (selector: string) => host.current?.querySelector<HTMLElement>(selector);
    (find('.onwards:enabled') ?? find('button:enabled, select'))?.focus();
  }, when);
  return host as RefObject<never>;
}
