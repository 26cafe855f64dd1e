/** Asks a running console over HTTP: what the other verbs and tests see is what the page sees. */
import { parseJson } from '../../../shared/formats/json.ts';
import type { HistoryEvent } from '../../../shared/history.ts';
import type { Command } from '../../console/control/commands.ts';
import type { Result } from '../../console/control/outside.ts';
import type { HistoryResponse, StateView } from '../../console/protocol/live-frames.ts';
import { Failure } from '../failure.ts';
import { type Answer, type Asked, ask } from './request.ts';

/** Of the pings by which every connection is watched: a request is one that lasts as long as its answer. */
const answerMs = (): number => 10 * (Number(process.env.PING_MS) || 500);
const pageSize = 1_000;
/** A restart is answered when the node listens again. */
const commandMs = 20_000;

export interface Place {
  readonly consoleUrl: string;
  readonly token?: string | undefined;
  /** The Host header, if it differs from the host of `consoleUrl`. */
  readonly host?: string;
  /** A process that listens there after the console has ended is a stranger, and is asked nothing. */
  readonly ended?: boolean;
}

/** Somebody listens there, or did a moment ago, and says nothing: the line may be dead, or the console paused. */
export class Silence extends Failure {}

/** The token goes only to a console that wants it. */
export async function fetchState(place: Place): Promise<StateView> {
  const { consoleUrl } = place;
  const open = await asked(place, '/api/state');
  const answer = open.status === 401 && place.token !== undefined ? await asked(place, '/api/state', { headers: bearer(place) }) : open;
  if (answer.status === 401) throw new Failure(`the console at ${consoleUrl} shows itself to those who have its token only`);
  const state = parseJson(answer.body);
  if (answer.status !== 200 || !isState(state)) throw new Failure(`what answers at ${consoleUrl} is no console of Lockstep`);
  return state;
}

/** The whole history that the console keeps, or what came after its event number `after`, a page at a time. */
export async function fetchHistory(place: Place, after = 0): Promise<readonly HistoryEvent[]> {
  const events: HistoryEvent[] = [];
  for (let since = after; ; ) {
    const page = await historyPage(place, since, pageSize);
    if (page.events.length === 0) return events;
    events.push(...page.events);
    since = page.next;
  }
}

/** The number of the newest event: what is fetched after it is new. */
export const newestEvent = async (place: Place): Promise<number> => (await historyPage(place, 999_999_999_999_999, 1)).next;

/** What a history file records beside the events, and the instant up to which the console has every node's events. */
export const fetchRunInfo = (place: Place): Promise<Pick<HistoryResponse, 'run' | 'completeUntilUs'>> => historyPage(place, 0, 1);

async function historyPage(place: Place, since: number, limit: number): Promise<HistoryResponse<HistoryEvent>> {
  const { status, body } = await asked(place, `/api/history?since=${since}&limit=${limit}`, { headers: bearer(place) });
  if (status !== 200) throw new Failure(`the console at ${place.consoleUrl} answered with status ${status}`);
  return parseJson(body) as HistoryResponse<HistoryEvent>;
}

export interface Answered extends Result {
  /** The command made no sense: it would be refused again, whatever happens to the cluster. */
  readonly isMisuse?: true;
}

export async function sendCommand(place: Place, command: Command): Promise<Answered> {
  const headers = { ...bearer(place), 'content-type': 'application/json' };
  const { status, body } = await asked(place, '/api/commands', { method: 'POST', headers, body: JSON.stringify(command), withinMs: commandMs });
  const result = (parseJson(body) ?? { ok: false, error: `the console answered with status ${status}` }) as Result;
  return status === 400 ? { ...result, isMisuse: true } : result;
}

async function asked({ consoleUrl, ended, host }: Place, path: string, how: Partial<Asked> = {}): Promise<Answer> {
  if (ended === true) throw new Failure('the control room of this cluster has ended: npx lockstep restart console');
  try {
    return await ask(`${consoleUrl}${path}`, { withinMs: answerMs(), ...how, headers: { ...how.headers, ...(host && { host }) } });
  } catch (error) {
    const isGone = (error as NodeJS.ErrnoException).code === 'ECONNREFUSED';
    throw new (isGone ? Failure : Silence)(`the console at ${consoleUrl} does not answer`);
  }
}

const bearer = ({ token }: Place): Record<string, string> => (token === undefined ? {} : { authorization: `Bearer ${token}` });

const isState = (body: unknown): body is StateView =>
  typeof body === 'object' && body !== null && 'world' in body && 'nodes' in body && Array.isArray(body.nodes);
