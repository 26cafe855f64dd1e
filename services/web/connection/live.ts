/**
 * The socket to the control room: says who it is, resumes where it left off, and dials again when the line is lost.
 *
 * The socket, the timer and chance come from outside, so that a test can lose the line as often as it likes. A line
 * that is open but silent counts as lost too: ticks come ten times a second, or something is wrong.
 */
import { effect } from '@preact/signals';
import { backoffMs, browserBackoff } from '../../../shared/backoff.ts';
import type { EventsFrame, PageFrame, ServerFrame } from '../../console/protocol/live-frames.ts';
import type { Store } from '../state/store.ts';

/** As much of a WebSocket as is needed. */
export interface Socket {
  onopen: (() => void) | null;
  onmessage: ((event: { readonly data: unknown }) => void) | null;
  onclose: ((event: { readonly code: number }) => void) | null;
  send(text: string): void;
  close(): void;
}

export interface Surroundings {
  dial(): Socket;
  nowMs(): number;
  chance(): number;
  after(ms: number, run: () => void): void;
}

const notAdmitted = 4401;
const silenceMs = 4_000;
/** A busy machine may take so long to open it. */
const openingMs = 15_000;
/**
 * How many events before the first that it hears of a new page asks for: about the minute that the charts show. The
 * history may be hours long, and two hundred pages may open at once.
 */
const past = 6_000;
/** How many pictures a second it asks for: all that there are, or one for each second that somebody may look back at later. */
const hz = { seen: 10, unseen: 1 } as const;
/** No message is told of after it. */
const never = Number.MAX_SAFE_INTEGER;

export function keepLive(store: Store, token: string | undefined, { dial, nowMs, chance, after }: Surroundings): void {
  let attempt = 0;
  let heardMs = 0;

  function connect(): void {
    const socket = dial();
    const say = (frame: PageFrame): void => socket.send(JSON.stringify(frame));
    const resume = (seq: number): void => {
      const epoch = store.hello.peek()?.epoch;
      say({ type: 'resume', seq, ...(epoch === undefined ? {} : { epoch }) });
    };
    let open = true;
    let timeoutMs = openingMs;
    let firstHeard: number | undefined;
    let stopAsking: (() => void) | undefined;
    heardMs = nowMs();

    socket.onopen = () => {
      timeoutMs = silenceMs;
      heardMs = nowMs();
      say(token === undefined ? { type: 'auth' } : { type: 'auth', token });
      if (store.seen() > 0) resume(store.seen());
    };
    socket.onmessage = ({ data }) => {
      const frame = parse(data);
      if (frame === undefined) return;
      heardMs = nowMs();
      if (frame.type === 'events' && isBeforePast(frame)) return;
      store.apply(frame, heardMs);
      if (frame.type === 'hello' || frame.type === 'past') return;
      attempt = 0;
      stopAsking ??= effect(ask);
      if (store.connection.peek().is !== 'live') store.connection.value = { is: 'live' };
    };
    socket.onclose = ({ code }) => lost(code);
    watch();

    /** Asks for the past of the first events heard, and leaves aside what comes until that past arrives: it comes again. */
    function isBeforePast({ events }: EventsFrame): boolean {
      const first = events[0]?.seq ?? 0;
      if (store.seen() > 0 || (firstHeard !== undefined && first <= firstHeard)) return false;
      if (firstHeard === undefined) {
        firstHeard = first;
        store.lanes.catchUp(first);
        resume(Math.max(0, first - 1 - past));
      }
      return true;
    }

    /** Single messages that were sent while nobody looked are told of afterwards. */
    function ask(): void {
      const isSeen = store.isSeen.value;
      say({ type: 'rate', hz: isSeen ? hz.seen : hz.unseen });
      if (store.wantsMessages.value) say({ type: 'want', messagesSinceUs: isSeen ? store.messages.uptoUs : never });
    }

    function watch(): void {
      if (!open) return;
      if (nowMs() - heardMs < timeoutMs) {
        after(silenceMs / 4, watch);
        return;
      }
      socket.close();
      lost(0);
    }

    function lost(code: number): void {
      if (!open) return;
      open = false;
      socket.onmessage = null;
      stopAsking?.();
      if (code === notAdmitted) {
        store.connection.value = { is: 'refused' };
        return;
      }
      attempt += 1;
      store.connection.value = { is: 'reconnecting', attempt };
      after(backoffMs(attempt, chance, browserBackoff), connect);
    }
  }

  connect();
}

/** The server is ours and was admitted by the browser's origin; a frame of another version is left alone all the same. */
function parse(data: unknown): ServerFrame | undefined {
  if (typeof data !== 'string') return undefined;
  try {
    const frame = JSON.parse(data) as Partial<ServerFrame> | null;
    return frame?.v === 1 && typeof frame.type === 'string' ? (frame as ServerFrame) : undefined;
  } catch {
    return undefined;
  }
}
