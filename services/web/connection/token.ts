/**
 * The operator's token comes in the fragment of the address, which no server and no log ever sees. It is kept for this
 * tab only, and taken out of the address, so that it does not end up on a projector.
 */
const key = 'lockstep.token';

export function takeToken(): string | undefined {
  const said = new URLSearchParams(location.hash.slice(1));
  const given = said.get('token');
  if (given !== null) {
    sessionStorage.setItem(key, given);
    said.delete('token');
    const rest = said.size === 0 ? '' : `#${said}`;
    history.replaceState(null, '', location.pathname + location.search + rest);
  }
  return keptToken();
}

export const keptToken = (): string | undefined => sessionStorage.getItem(key) ?? undefined;
