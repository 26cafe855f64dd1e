/** Says why a part of the page was not loaded. The browser gives no reason, so this asks the server for its icon. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';

const noAnswer =
  import.meta.env.MODE === 'site'
    ? 'The site is not responding. Try again when it is back.'
    : 'Lockstep is not responding. If it was stopped, restart it and try again.';

/** Older browsers remember a failed `import()` until the page is loaded again. */
const isBack = 'The server is back, so try again. If that fails, reload this page.';

interface Props {
  /** A sentence. */
  readonly what: string;
  /** It must remove this component until the next failure. */
  readonly retry: () => void;
}

export function LoadFailure({ what, retry }: Props) {
  const reason = useSignal('');
  useEffect(() => {
    // The site's Content Security Policy forbids `fetch`, but not an image. The query bypasses the cache.
    Object.assign(new Image(), {
      onload: () => (reason.value = isBack),
      onerror: () => (reason.value = noAnswer),
      src: `favicon.svg?${Date.now()}`,
    });
  }, []);
  return (
    <span>
      {what} {reason.value}{' '}
      <button type="button" onClick={retry}>
        Try again
      </button>
    </span>
  );
}

/** A page starts its simulator only once. The URL has the run. */
export const SimulatorFailure = () => (
  <LoadFailure what="The simulator could not be loaded." retry={() => location.reload()} />
);
