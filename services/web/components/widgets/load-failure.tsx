/** Says why a part of the page was not loaded. The browser gives no reason, so this asks the server for the page. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';

const noAnswer =
  import.meta.env.MODE === 'site'
    ? 'The site does not answer. When it does again, reload this page.'
    : 'Lockstep does not answer. If it was stopped, start it again, and then reload this page.';

/** `what` is a sentence. */
export function LoadFailure({ what }: { readonly what: string }) {
  const reason = useSignal('');
  useEffect(() => {
    fetch(location.pathname, { method: 'HEAD', cache: 'no-store', signal: AbortSignal.timeout(10_000) }).then(
      ({ ok, status }) =>
        (reason.value = ok
          ? 'The server answers now, so try again. If that fails, reload this page.'
          : `The server answers with the error ${status}.`),
      () => (reason.value = noAnswer),
    );
  }, []);
  return (
    <span>
      {what} {reason.value}
    </span>
  );
}
