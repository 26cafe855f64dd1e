/**
 * Sends HTTP requests. They bypass any proxy, because the server belongs to the cluster, and they may carry the
 * operator token.
 */

/**
 * An `import` of node:http would read its property `WebSocket`, which loads Node's `fetch` library. That takes as long
 * as starting Node.
 */
const { Agent, request } = process.getBuiltinModule('node:http');

/**
 * If NODE_USE_ENV_PROXY is set, the global agent sends even loopback requests to HTTP_PROXY. A separate agent does not.
 */
const directAgent = new Agent({ keepAlive: true });

export interface HttpRequestOptions {
  readonly method?: 'GET' | 'POST';
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /**
   * By default the body leaves only when the server asks for it, so that a server that was paused finds no command that
   * has already failed. That costs a round trip.
   */
  readonly sendsBodyAtOnce?: boolean;
  /** The timeout for the complete response. */
  readonly timeoutMs: number;
}

export interface HttpResponse {
  readonly status: number;
  readonly body: string;
}

/** Rejects if the connection fails or the response does not arrive in time. */
export function sendRequest(
  url: string,
  { method = 'GET', headers = {}, body, sendsBodyAtOnce = false, timeoutMs }: HttpRequestOptions,
): Promise<HttpResponse> {
  const waits = body !== undefined && !sendsBodyAtOnce;
  const expectation = waits ? { expect: '100-continue', 'content-length': Buffer.byteLength(body) } : {};
  return new Promise((resolve, reject) => {
    const outgoing = request(
      url,
      { agent: directAgent, method, headers: { ...headers, ...expectation } },
      (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (chunk: string) => {
          text += chunk;
        });
        response.once('error', reject).once('end', () => {
          resolve({ status: response.statusCode ?? 0, body: text });
          if (!outgoing.writableEnded) outgoing.destroy();
        });
      },
    );
    // Loading the code of `AbortSignal.timeout` and `node:stream/consumers` would take longer than a request on
    // loopback.
    const timer = setTimeout(() => outgoing.destroy(new Error(`no answer within ${timeoutMs} ms`)), timeoutMs).unref();
    outgoing.on('error', reject).once('close', () => clearTimeout(timer));
    if (waits) outgoing.once('continue', () => outgoing.end(body));
    else outgoing.end(body);
  });
}
