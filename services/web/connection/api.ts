/** What the page asks of the control room beside its live stream. */
import { type HistoryHeader, headerOf } from '../../../shared/formats/history.ts';
import type { RunInfo } from '../../../shared/formats/run-record.ts';
import type { ConsoleEvent, HistoryResponse } from '../../console/protocol/live-frames.ts';
import { takeToken } from './token.ts';

const most = 1_000;

export interface Span {
  readonly events: readonly ConsoleEvent[];
  /** What a history file of these events records beside them. */
  readonly header: HistoryHeader<RunInfo>;
  /** After this instant the console has the events of some nodes only. */
  readonly completeUntilUs?: number | undefined;
}

export interface Answer {
  readonly ok: boolean;
  readonly error?: string;
  /** Under which number `heal` undoes it. */
  readonly fault?: number;
}

/** Who answers in the place of the control room, where the cluster runs in the page itself. The site leaves out what would ask another. */
export const inPage: {
  history?: (fromUs: number, toUs: number) => Promise<Span>;
  command?: (command: { readonly verb: string; readonly args: readonly (string | number)[]; readonly atUs?: number }) => Answer;
} = {};

/** All that is still kept of a span of true time, with single messages and lines of clocks, in the order of true time. */
export async function historyOf(fromUs: number, toUs: number): Promise<Span> {
  const { events, ...rest } = await (import.meta.env.MODE === 'site' || inPage.history !== undefined ? askWorker : askConsole)(fromUs, toUs);
  return { events: events.toSorted((a, b) => a.trueUs - b.trueUs), ...rest };
}

const askWorker = async (fromUs: number, toUs: number): Promise<Span> =>
  inPage.history?.(fromUs, toUs) ?? { events: [], header: headerOf(undefined) };

async function askConsole(fromUs: number, toUs: number): Promise<Span> {
  const token = takeToken();
  const headers: Record<string, string> = token === undefined ? {} : { authorization: `Bearer ${token}` };
  const found: ConsoleEvent[] = [];
  let first: HistoryResponse | undefined;
  for (let since = 0; ; ) {
    const asked = new URLSearchParams({ from: `${Math.max(0, Math.floor(fromUs))}`, to: `${Math.ceil(toUs)}`, since: `${since}`, limit: `${most}` });
    const answer = await fetch(`api/history?${asked}`, { headers });
    if (!answer.ok) throw new Error(`the control room answered ${answer.status}`);
    const page = (await answer.json()) as HistoryResponse;
    found.push(...page.events);
    first ??= page;
    // A page of large events ends before it has as many as were asked for.
    if (page.events.length === 0 || page.next === since)
      return { events: found, header: headerOf(first.run), completeUntilUs: first.completeUntilUs };
    since = page.next;
  }
}
