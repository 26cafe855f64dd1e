/** What the page asks of the control room beside its live stream. */
import type { HistoryEvent } from '../live-frames.ts';
import { takeToken } from './token.ts';

const most = 1_000;
/** A span of true time in which more happened is cut off here. */
const mostPages = 10;

export interface Answer {
  readonly ok: boolean;
  readonly error?: string;
  /** Under which number `heal` undoes it. */
  readonly fault?: number;
}

/** Who answers in the place of the control room, where the cluster runs in the page itself. The site leaves out what would ask another. */
export const inPage: {
  history?: (fromUs: number, toUs: number) => Promise<readonly HistoryEvent[]>;
  command?: (command: { readonly verb: string; readonly args: readonly (string | number)[]; readonly atUs?: number }) => Answer;
} = {};

/** All that is still kept of a span of true time, with single messages and lines of clocks, in the order of true time. */
export async function historyOf(fromUs: number, toUs: number): Promise<readonly HistoryEvent[]> {
  if (import.meta.env.MODE === 'site' || inPage.history !== undefined) return inPage.history?.(fromUs, toUs) ?? [];
  const token = takeToken();
  const headers: Record<string, string> = token === undefined ? {} : { authorization: `Bearer ${token}` };
  const found: HistoryEvent[] = [];
  let since = 0;
  for (let page = 0; page < mostPages; page += 1) {
    const asked = new URLSearchParams({ from: `${Math.floor(fromUs)}`, to: `${Math.ceil(toUs)}`, since: `${since}`, limit: `${most}` });
    const answer = await fetch(`api/history?${asked}`, { headers });
    if (!answer.ok) throw new Error(`the control room answered ${answer.status}`);
    const { events, next } = (await answer.json()) as { readonly events: readonly HistoryEvent[]; readonly next: number };
    found.push(...events);
    // A page of large events ends before it has as many as were asked for.
    if (events.length === 0 || next === since) break;
    since = next;
  }
  return found.sort((a, b) => a.trueUs - b.trueUs);
}
