/**
 * Requests that the lab makes itself. They go straight to the address that is named, past any proxy: what it asks is on this
 * machine, and the operator's token goes with it.
 */
import { Agent, request } from 'node:http';
import { text } from 'node:stream/consumers';

/** The global agent sends even what is for loopback to HTTP_PROXY, where NODE_USE_ENV_PROXY is set; one of our own does not. */
const direct = new Agent({ keepAlive: true });

export interface Asked {
  readonly method?: 'GET' | 'POST';
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Milliseconds until the whole answer must be there. */
  readonly withinMs: number;
}

export interface Answer {
  readonly status: number;
  readonly body: string;
}

/** Throws where nobody answers in time. */
export function ask(url: string, { method = 'GET', headers = {}, body, withinMs }: Asked): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(withinMs);
    const asked = request(url, { agent: direct, method, headers: { ...headers }, signal }, (response) => {
      text(response).then((said) => resolve({ status: response.statusCode ?? 0, body: said }), reject);
    });
    asked.once('error', reject);
    asked.end(body);
  });
}
