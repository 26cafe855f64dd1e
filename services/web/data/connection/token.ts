/**
 * Reads the operator token (the secret that allows commands) from the URL's fragment, which reaches no server and no
 * log. The token is stored for this tab only, and is removed from the URL so that it does not appear on a projector.
 */
const key = 'lockstep.token';

export function takeToken(): string | undefined {
  const params = new URLSearchParams(location.hash.slice(1));
  const given = params.get('token');
  if (given !== null) {
    sessionStorage.setItem(key, given);
    params.delete('token');
    const rest = params.size === 0 ? '' : `#${params}`;
    history.replaceState(history.state, '', location.pathname + location.search + rest);
  }
  return storedToken();
}

export const storedToken = (): string | undefined => sessionStorage.getItem(key) ?? undefined;
