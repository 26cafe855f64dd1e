/** Sends the CLI's HTTP requests. They bypass any proxy, because the server is on this machine and they carry the operator token. */
import { text } from 'node:stream/consumers';

/** An `import` of node:http would read its property `WebSocket`, which loads Node's `fetch` library. That takes as long as starting Node. */
const { Agent, request } = process.getBuiltinModule('node:http');

/** If NODE_USE_ENV_PROXY is set, the global agent sends even loopback requests to HTTP_PROXY. A separate agent does not. */
const directAgent = new Agent({ keepAlive: true });

export interface HttpRequestOptions {
  readonly method?: 'GET' | 'POST';
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** The timeout for the complete response. */
  readonly timeoutMs: number;
}

export interface HttpResponse {
  readonly status: number;
  readonly body: string;
}

/** Rejects if the connection fails or the response does not arrive in time. */
export function sendRequest(url: string, { method = 'GET', headers = {}, body, timeoutMs }: HttpRequestOptions): Promise<HttpResponse> {
  return new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(timeoutMs);
    const outgoing = request(url, { agent: directAgent, method, headers: { ...headers }, signal }, (response) => {
      text(response).then((responseBody) => resolve({ status: response.statusCode ?? 0, body: responseBody }), reject);
    });
    outgoing.once('error', reject);
    outgoing.end(body);
  });
}
