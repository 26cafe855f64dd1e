/**
 * Loads a component on first use, so that a user who only watches the Overview does not download the charts and
 * exporters.
 */
import { useSignal } from '@preact/signals';
import type { ComponentType } from 'preact';
import { useEffect } from 'preact/hooks';

/** `isHidden` suppresses the loading message. Use it for a dialog, which is invisible until it opens. */
export function lazy(load: () => Promise<ComponentType>, isHidden = false): ComponentType {
  let loaded: ComponentType | undefined;
  return function Lazy() {
    const content = useSignal({ part: loaded, hasFailed: false });
    useEffect(() => {
      // Test this instance's own state: another instance may have finished loading since the first render.
      if (content.peek().part !== undefined) return;
      load().then(
        (part) => {
          loaded = part;
          content.value = { part, hasFailed: false };
        },
        () => (content.value = { part: undefined, hasFailed: true }),
      );
    }, []);
    const Part = content.value.part;
    if (Part !== undefined) return <Part />;
    const failure = 'This view could not be loaded. Check that Lockstep is running, then reload the page.';
    return isHidden ? null : <p class="waiting">{content.value.hasFailed ? failure : 'Loading…'}</p>;
  };
}
