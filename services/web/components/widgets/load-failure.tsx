/** Says why a part of the page was not loaded. The browser gives no reason, so this asks the server for its icon. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';

const noAnswer =
  import.meta.env.MODE === 'site'
    ? 'The site is not responding. Reload this page when it is back.'
    : 'Lockstep is not responding. If it was stopped, restart it and reload this page.';

/** `what` is a sentence. */
export function LoadFailure({ what }: { readonly what: string }) {
  const reason = useSignal('');
  useEffect(() => {
    // The site's Content Security Policy forbids `fetch`, but not an image. The query bypasses the cache.
    Object.assign(new Image(), {
      onload: () => (reason.value = 'The server is back, so try again. If that fails, reload this page.'),
      onerror: () => (reason.value = noAnswer),
      src: `favicon.svg?${Date.now()}`,
    });
  }, []);
  return (
    <span>
      {what} {reason.value}
    </span>
  );
}
