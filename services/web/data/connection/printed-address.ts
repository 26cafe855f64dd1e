/** Finds out whether a page at `localhost` can go to the address that Lockstep has printed. */

/** A port that accepts the request and never answers must not keep the page from starting. */
const timeoutMs = 10_000;

interface Address {
  /** It differs for each console. */
  readonly id: string;
  readonly url: string | null;
}

async function fetchAddress(base: string): Promise<Address | undefined> {
  try {
    return await (await fetch(new URL('api/address', base), { signal: AbortSignal.timeout(timeoutMs) })).json();
  } catch {
    return undefined;
  }
}

/**
 * Returns the printed URL if it differs from this page's only in its host name, and if this browser reaches the same
 * console there. Behind a proxy or a forwarded port, either may be false.
 */
export async function findPrintedUrl(): Promise<string | undefined> {
  const url = Object.assign(new URL('.', location.href), { hostname: '127.0.0.1' }).href;
  const here = await fetchAddress(location.href);
  return here?.url === url && (await fetchAddress(url))?.id === here.id ? url : undefined;
}

/** The query of the tab that receives the work from `localhost`. */
export const arrivalQuery = '?from=localhost';
