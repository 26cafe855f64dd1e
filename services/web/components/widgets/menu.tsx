/**
 * A button that opens a small panel below it. Esc, a click outside, or a click on one of the panel's buttons closes the
 * panel.
 */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { placePopover } from './popover.ts';

interface Props {
  readonly label: ComponentChildren;
  /** Whether the panel has the entry of the current page. */
  readonly isCurrent?: boolean;
  /** Whether a command from the panel is working. */
  readonly isBusy?: boolean;
  readonly children: ComponentChildren;
}

export function Menu({ label, isCurrent = false, isBusy, children }: Props) {
  const id = useId();
  const button = useRef<HTMLButtonElement>(null);
  const panel = useRef<HTMLDivElement>(null);
  const isOpen = useSignal(false);
  useLayoutEffect(() => {
    if (isOpen.value && panel.current !== null && button.current !== null) placePopover(panel.current, button.current);
  });
  return (
    <>
      <button
        type="button"
        class="menu-button"
        ref={button}
        popovertarget={id}
        aria-current={isCurrent || undefined}
        aria-busy={isBusy}
      >
        {label}
      </button>
      <div
        id={id}
        class="menu"
        popover="auto"
        ref={panel}
        onToggle={({ newState }) => (isOpen.value = newState === 'open')}
        onClickCapture={({ target }) => (target as Element).closest('button') && panel.current?.hidePopover()}
      >
        {isOpen.value && children}
      </div>
    </>
  );
}
