/**
 * Reads the operator token (the secret that allows commands) from the URL's fragment, which reaches no server and no
 * log. The token is stored for this tab only, and is removed from the URL so that it does not appear on a projector.
 */
import { untracked } from '@preact/signals';
import { storage } from '../storage/storage.ts';

const key = 'lockstep.token';

export function takeToken(): string | undefined {
  const params = new URLSearchParams(location.hash.slice(1));
  const given = params.get('token');
  // A new token reloads the page. If the browser stores nothing, only the URL can carry the token through that.
  if (given !== null && storage.tab.write(key, given)) {
    params.delete('token');
    const rest = params.size === 0 ? '' : `#${params}`;
    history.replaceState(history.state, '', location.pathname + location.search + rest);
  }
  return storedToken();
}

export const storedToken = (): string | undefined => untracked(() => storage.tab.read(key));

/** Adds this tab's token to a fragment that has none, for a page at another address. */
export function withToken(fragment: string): string {
  const token = storedToken();
  if (token === undefined || new URLSearchParams(fragment.slice(1)).has('token')) return fragment;
  return `${fragment === '' ? '#' : `${fragment}&`}${new URLSearchParams({ token })}`;
}

export const forgetToken = (): void => storage.tab.remove(key);
