/** The HTTP client for a running console. Commands and tests use it, so they see the same state as the web UI. */

import { parseJson } from '../../../shared/core/json.ts';
import { describeOtherRelease } from '../../../shared/core/release.ts';
import type { Result } from '../../../shared/monitor/commands/results.ts';
import type { HistoryResponse, StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { finishWithinMs } from '../../../shared/runtime/faults/types.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { Failure } from '../../common/cli/failure.ts';
import { type HttpRequestOptions, type HttpResponse, sendRequest } from '../../common/net/request.ts';
import type { Command } from '../../console/control/commands.ts';

/**
 * The timeout is ten ping intervals. So a larger PING_MS lengthens it, as it lengthens the timeouts of the WebSocket
 * connections.
 */
const requestTimeoutMs = (): number => 10 * (Number(process.env.PING_MS) || 500);
const pageSize = 1_000;
/** The console answers a `restart` only when the node listens on its port again, which may take a minute. */
const timeoutMsOf = ({ verb }: Command): number => (verb === 'restart' ? finishWithinMs : 20_000);

export interface ConsoleEndpoint {
  readonly consoleUrl: string;
  readonly token?: string | undefined;
  /** The Host header, if it differs from the host of `consoleUrl`. */
  readonly host?: string;
  /** The console has exited. No request is sent, because an unrelated process may now listen on its port. */
  readonly ended?: boolean;
}

/**
 * The console did not answer, but did not refuse the connection either: the connection may be dead, or the console
 * paused.
 */
export class ConsoleTimeout extends Failure {}

/** The console is of another release, whose state may have other keys. */
export class OtherRelease extends Failure {}

export async function fetchState(endpoint: ConsoleEndpoint, timeoutMs?: number): Promise<StateView> {
  const state = await fetchUncheckedState(endpoint, timeoutMs);
  const difference = describeOtherRelease(state.release);
  if (difference !== undefined) throw new OtherRelease(`${difference}: restart all nodes together, with this version`);
  return state;
}

/** Accepts a console of any release. Sends the token only if the console requires it. */
export async function fetchUncheckedState(
  endpoint: ConsoleEndpoint,
  timeoutMs: number = requestTimeoutMs(),
): Promise<StateView> {
  const { consoleUrl } = endpoint;
  const anonymous = await requestConsole(endpoint, '/api/state', { timeoutMs });
  const answer =
    anonymous.status === 401 && endpoint.token !== undefined
      ? await requestConsole(endpoint, '/api/state', { headers: bearer(endpoint), timeoutMs })
      : anonymous;
  if (answer.status === 401) throw new Failure(`the console at ${consoleUrl} requires a valid token`);
  const state = parseJson(answer.body);
  if (answer.status !== 200 || !isState(state))
    throw new Failure(`the server at ${consoleUrl} is not a Lockstep console`);
  return state;
}

/** Fetches, page by page, the events that the console retains after sequence number `after`. */
export async function fetchHistory(endpoint: ConsoleEndpoint, after = 0): Promise<readonly HistoryEvent[]> {
  const events: HistoryEvent[] = [];
  for (let since = after; ; ) {
    const page = await fetchHistoryPage(endpoint, since, pageSize);
    if (page.events.length === 0) return events;
    events.push(...page.events);
    since = page.next;
  }
}

/** Returns the sequence number of the newest event. */
export const fetchNewestSeq = async (endpoint: ConsoleEndpoint): Promise<number> =>
  (await fetchHistoryPage(endpoint, 999_999_999_999_999, 1)).next;

/** Returns the run's metadata for a history file, and the instant up to which the console has every node's events. */
export const fetchRunInfo = (endpoint: ConsoleEndpoint): Promise<RunSoFar> =>
  fetchHistoryPage(endpoint, 0, 1) as Promise<RunSoFar>;

type RunSoFar = Required<HistoryResponse<HistoryEvent>>;

async function fetchHistoryPage(
  endpoint: ConsoleEndpoint,
  since: number,
  limit: number,
): Promise<HistoryResponse<HistoryEvent>> {
  return parseJson(
    await fetchText(endpoint, `/api/history?since=${since}&limit=${limit}`),
  ) as HistoryResponse<HistoryEvent>;
}

export async function fetchText(
  endpoint: ConsoleEndpoint,
  path: string,
  timeoutMs = requestTimeoutMs(),
): Promise<string> {
  const { status, body } = await requestConsole(endpoint, path, { headers: bearer(endpoint), timeoutMs });
  if (status !== 200) throw new Failure(`the console at ${endpoint.consoleUrl} answered with status ${status}`);
  return body;
}

export interface CommandReply extends Result {
  /** The command is invalid, so it would be rejected in any state of the cluster. */
  readonly isUsageError?: true;
}

export async function sendCommand(
  endpoint: ConsoleEndpoint,
  command: Command,
  timeoutMs: number = timeoutMsOf(command),
): Promise<CommandReply> {
  const headers = { ...bearer(endpoint), 'content-type': 'application/json' };
  const { status, body } = await requestConsole(endpoint, '/api/commands', {
    method: 'POST',
    headers,
    body: JSON.stringify(command),
    timeoutMs,
  });
  const result = (parseJson(body) ?? { ok: false, error: `the console answered with status ${status}` }) as Result;
  return status === 400 ? { ...result, isUsageError: true } : result;
}

async function requestConsole(
  { consoleUrl, ended, host }: ConsoleEndpoint,
  path: string,
  options: Partial<HttpRequestOptions> = {},
): Promise<HttpResponse> {
  if (ended === true) throw new Failure('the console of this cluster has exited: run npx lockstep restart console');
  try {
    return await sendRequest(`${consoleUrl}${path}`, {
      timeoutMs: requestTimeoutMs(),
      ...options,
      headers: { ...options.headers, ...(host && { host }) },
    });
  } catch (error) {
    const isRefused = (error as NodeJS.ErrnoException).code === 'ECONNREFUSED';
    throw new (isRefused ? Failure : ConsoleTimeout)(`the console at ${consoleUrl} does not answer`);
  }
}

const bearer = ({ token }: ConsoleEndpoint): Record<string, string> =>
  token === undefined ? {} : { authorization: `Bearer ${token}` };

const isState = (body: unknown): body is StateView =>
  typeof body === 'object' && body !== null && 'world' in body && 'nodes' in body && Array.isArray(body.nodes);
