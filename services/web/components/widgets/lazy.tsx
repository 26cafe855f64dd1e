/**
 * Loads a component on first use, so that a user who only watches the Overview does not download the charts and
 * exporters.
 */
import { signal, useSignal } from '@preact/signals';
import type { ComponentType } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { LoadFailure } from './load-failure.tsx';

interface LoadingProps {
  /** The subject of a sentence, such as "This view". */
  readonly what: string;
  /** When it has succeeded, something else must replace this component. */
  readonly load: () => Promise<unknown>;
}

export function Loading({ what, load }: LoadingProps) {
  const hasFailed = useSignal(false);
  function start(): void {
    hasFailed.value = false;
    load().catch(() => (hasFailed.value = true));
  }
  useLayoutEffect(start, []);
  return (
    <p class="waiting" role="status">
      {hasFailed.value ? <LoadFailure what={`${what} could not be loaded.`} retry={start} /> : 'Loading…'}
    </p>
  );
}

export function lazy(importView: () => Promise<ComponentType>): ComponentType {
  const loaded = signal<ComponentType | undefined>(undefined);
  const load = async () => (loaded.value = await importView());
  return function LazyView() {
    const View = loaded.value;
    return View === undefined ? <Loading what="This view" load={load} /> : <View />;
  };
}

interface DialogState {
  /** Reads a signal. */
  isOpen(): boolean;
  close(): void;
}

/** The dialog is loaded before it opens, because by then the cluster that serves this page may have stopped. */
export function lazyDialog(importDialog: () => Promise<ComponentType>, { isOpen, close }: DialogState): ComponentType {
  const loaded = signal<ComponentType | undefined>(undefined);
  const load = async () => (loaded.value = await importDialog());
  return function LazyDialog() {
    // If this fails, opening the dialog tries again.
    useEffect(() => void load().catch(() => undefined), []);
    const Dialog = loaded.value;
    if (Dialog !== undefined) return <Dialog />;
    return isOpen() ? <LoadingDialog load={load} close={close} /> : null;
  };
}

function LoadingDialog({ load, close }: Pick<LoadingProps, 'load'> & Pick<DialogState, 'close'>) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const element = dialog.current as HTMLDialogElement;
    element.addEventListener('close', close);
    element.showModal();
    return () => {
      element.removeEventListener('close', close);
      // This returns the focus to the button, so that the loaded dialog returns it there too.
      element.close();
    };
  }, []);
  return (
    <dialog ref={dialog} class="ask" aria-label="Loading">
      <form method="dialog">
        <Loading what="This dialog" load={load} />
        <div class="answers">
          <button type="submit">Close</button>
        </div>
      </form>
    </dialog>
  );
}
