/** A part of the page that is fetched when it is first needed: a viewer who only watches the room does not load charts and exports. */
import { useSignal } from '@preact/signals';
import type { ComponentType } from 'preact';
import { useEffect } from 'preact/hooks';

/** `isHidden`: a dialog, of which nothing is seen until it opens. */
export function lazy(load: () => Promise<ComponentType>, isHidden = false): ComponentType {
  let loaded: ComponentType | undefined;
  return function Lazy() {
    const content = useSignal({ part: loaded });
    useEffect(() => {
      if (loaded !== undefined) return;
      void load().then((part) => {
        loaded = part;
        content.value = { part };
      });
    }, []);
    const Part = content.value.part;
    if (Part !== undefined) return <Part />;
    return isHidden ? null : <p class="waiting">Loading…</p>;
  };
}
