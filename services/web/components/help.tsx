/** The help dialog. Its content is loaded right after the first render. */
import type { RefObject } from 'preact';
import { lazy } from './widgets/lazy.tsx';

const Legend = lazy(async () => (await import('./prefetched.tsx')).Legend, true);

export const Help = ({ dialog }: { readonly dialog: RefObject<HTMLDialogElement | null> }) => (
  <dialog ref={dialog} class="help" aria-labelledby="help-title">
    <form method="dialog">
      <h2 id="help-title">How to read this page</h2>
      <Legend />
      <button type="submit">Close</button>
    </form>
  </dialog>
);
