/** The web UI's HTTP requests to the console. */

import type { HistoryHeader } from '../../../../shared/histories/file/history.ts';
import type { RunInfo } from '../../../../shared/histories/file/run-record.ts';
import type { TermGuard } from '../../../../shared/monitor/commands/refusals.ts';
import type { ConsoleEvent, HistoryResponse } from '../../../../shared/monitor/frames/live-frames.ts';
import type { RunSummary } from '../../../../shared/monitor/frames/stored-runs.ts';
import { takeToken } from './token.ts';

const pageSize = 1_000;

export interface FetchedHistory {
  readonly events: readonly ConsoleEvent[];
  /** The header for a history file of these events. */
  readonly header: HistoryHeader<RunInfo>;
  /** After this time, the console has the events of only some nodes. */
  readonly completeUntilUs?: number | undefined;
}

export interface CommandRequest {
  readonly verb: string;
  readonly args: readonly (string | number)[];
  readonly when?: TermGuard;
  readonly group?: string;
}

export interface CommandResponse {
  readonly ok: boolean;
  readonly error?: string;
  /** What the user can type on the host, if the console cannot execute the command itself. */
  readonly shellCommand?: string;
  /** The number of the injected link fault. Pass it to the `heal` command to undo the fault. */
  readonly fault?: number;
}

/**
 * Handlers that replace the console if the cluster is simulated in the browser. The static site's build omits the code
 * that calls a console.
 */
export const simulatorApi: {
  history?: (fromUs: number, toUs: number) => Promise<FetchedHistory>;
  /** Waits until all of the run is computed, and returns the time of its end. */
  computeToEnd?: () => Promise<number>;
  command?: (command: CommandRequest) => Promise<CommandResponse>;
  /** Adds an edit at any time of the run, also in its past. */
  addEdit?: (text: string, atUs: number) => void;
  /** Plays the run from its start, without the user's faults. */
  restart?: () => void;
  /** Whether a command at the end of the run, which is at `endUs`, would make the run longer. */
  canContinue?: (endUs: number) => boolean;
  /** Whether a run that ends at `endUs` may be made longer. */
  canExtend?: (endUs: number) => boolean;
  /** Returns a text that stays the same when the run is edited or extended, and that differs for another run. */
  identify?: () => string;
  /** Makes the run a minute longer, and plays on. */
  extend?: () => void;
} = {};

/**
 * Fetches all retained events in a span of true time, in time order. They include individual messages and clock
 * segments.
 */
export async function fetchHistorySpan(fromUs: number, toUs: number): Promise<FetchedHistory> {
  const { events, ...rest } = await (import.meta.env.MODE === 'site' || simulatorApi.history !== undefined
    ? fetchFromWorker
    : fetchFromConsole)(fromUs, toUs);
  return { events: events.toSorted((a, b) => a.trueUs - b.trueUs), ...rest };
}

const fetchFromWorker = async (fromUs: number, toUs: number): Promise<FetchedHistory> =>
  simulatorApi.history?.(fromUs, toUs) ?? { events: [], header: {} };

/** `what` names the data in an error. */
async function request(path: string, what: string): Promise<Response> {
  const token = takeToken();
  const headers: Record<string, string> = token === undefined ? {} : { authorization: `Bearer ${token}` };
  const response = await fetch(path, { headers }).catch(() => undefined);
  if (response === undefined) throw new Error(`only the console has ${what}, and it is not responding`);
  if (!response.ok) throw new Error(`the console responded with status ${response.status}`);
  return response;
}

/** Newest first. */
export const fetchEarlierRuns = async (): Promise<readonly RunSummary[]> =>
  (await request('api/runs', 'the earlier runs')).json();

export const fetchEarlierRun = async (id: string): Promise<string> =>
  (await request(`api/journal?${new URLSearchParams({ run: id })}`, 'this run')).text();

async function fetchFromConsole(fromUs: number, toUs: number): Promise<FetchedHistory> {
  const events: ConsoleEvent[] = [];
  let first: HistoryResponse | undefined;
  for (let since = 0; ; ) {
    const query = new URLSearchParams({
      from: `${Math.max(0, Math.floor(fromUs))}`,
      to: `${Math.ceil(toUs)}`,
      since: `${since}`,
      limit: `${pageSize}`,
    });
    const page = (await (await request(`api/history?${query}`, 'the events')).json()) as HistoryResponse;
    events.push(...page.events);
    first ??= page;
    // A short page is not the end: a page of large events has fewer events than requested.
    if (page.events.length === 0 || page.next === since)
      return { events, header: { run: first.run }, completeUntilUs: first.completeUntilUs };
    since = page.next;
  }
}
