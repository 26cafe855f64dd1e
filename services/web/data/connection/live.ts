/**
 * The WebSocket client for the console's `/live` stream. It authenticates, resumes after the last event, and reconnects
 * if the connection is lost.
 *
 * The socket, the timer and the random numbers are injected, so that a test can drop the connection at will. An open
 * but silent connection also counts as lost, because ticks (updates of the cluster's state) should arrive ten times a
 * second.
 */
import { effect } from '@preact/signals';
import { backoffMs, browserBackoff } from '../../../../shared/core/backoff.ts';
import type { EventsFrame, ServerFrame, ViewerFrame } from '../../../../shared/monitor/frames/live-frames.ts';
import type { Store } from '../state/store.ts';

/** The part of a WebSocket that this file uses. */
export interface Socket {
  onopen: (() => void) | null;
  onmessage: ((event: { readonly data: unknown }) => void) | null;
  onclose: ((event: { readonly code: number }) => void) | null;
  send(text: string): void;
  close(): void;
}

export interface LiveEnvironment {
  connect(): Socket;
  nowMs(): number;
  random(): number;
  after(ms: number, run: () => void): void;
}

const notAdmitted = 4401;
const silenceMs = 4_000;
/** A busy machine may take this long to open the socket. */
const openingMs = 15_000;
/**
 * The size of the backlog: the earlier events that a new viewer requests. It covers about the minute that the charts
 * show. It is limited because the history may be hours long, and 200 viewers may connect at once.
 */
const backlogEvents = 6_000;
/**
 * The requested ticks per second. A hidden tab still gets one a second, so that the viewer can rewind to that time
 * later.
 */
const hz = { visible: 10, hidden: 1 } as const;
/** A time that is later than every message. A request for the messages after this time stops the stream of messages. */
const never = Number.MAX_SAFE_INTEGER;

export function connectLive(
  store: Store,
  token: string | undefined,
  { connect: dial, nowMs, random, after }: LiveEnvironment,
): void {
  let attempt = 0;
  let lastReceivedMs = 0;

  function connect(): void {
    const socket = dial();
    const send = (frame: ViewerFrame): void => socket.send(JSON.stringify(frame));
    const resume = (seq: number): void => {
      const epoch = store.hello.peek()?.epoch;
      send({ type: 'resume', seq, ...(epoch === undefined ? {} : { epoch }) });
    };
    let open = true;
    let timeoutMs = openingMs;
    let firstReceivedSeq: number | undefined;
    let unsubscribe: (() => void) | undefined;
    lastReceivedMs = nowMs();

    socket.onopen = () => {
      timeoutMs = silenceMs;
      lastReceivedMs = nowMs();
      send({ type: 'auth', ...(token !== undefined && { token }), highlights: true });
      if (store.lastSeq() > 0) resume(store.lastSeq());
    };
    socket.onmessage = ({ data }) => {
      const frame = parse(data);
      if (frame === undefined) return;
      lastReceivedMs = nowMs();
      if (frame.type === 'events' && isBeforeBacklog(frame)) return;
      store.apply(frame, lastReceivedMs);
      if (frame.type === 'hello' || frame.type === 'past') return;
      attempt = 0;
      unsubscribe ??= effect(subscribe);
      if (store.connection.peek().is !== 'live') store.connection.value = { is: 'live' };
    };
    socket.onclose = ({ code }) => handleClose(code);
    checkSilence();

    /**
     * When the first batch of events arrives, requests the backlog before that batch. Returns true for every batch
     * until the backlog arrives. The caller skips those batches, because the console will send them again.
     */
    function isBeforeBacklog({ events }: EventsFrame): boolean {
      const first = events[0]?.seq ?? 0;
      if (store.lastSeq() > 0 || (firstReceivedSeq !== undefined && first <= firstReceivedSeq)) return false;
      if (firstReceivedSeq === undefined) {
        firstReceivedSeq = first;
        store.lanes.catchUp(first);
        resume(Math.max(0, first - 1 - backlogEvents));
      }
      return true;
    }

    /**
     * Sets the tick rate, and subscribes to the nodes' messages. Those that were sent while the tab was hidden arrive
     * when the tab is visible again.
     */
    function subscribe(): void {
      const isVisible = store.isVisible.value;
      send({ type: 'rate', hz: isVisible ? hz.visible : hz.hidden });
      if (store.wantsMessages.value) send({ type: 'want', messagesSinceUs: isVisible ? store.messages.uptoUs : never });
    }

    function checkSilence(): void {
      if (!open) return;
      if (nowMs() - lastReceivedMs < timeoutMs) {
        after(silenceMs / 4, checkSilence);
        return;
      }
      socket.close();
      handleClose(0);
    }

    function handleClose(code: number): void {
      if (!open) return;
      open = false;
      socket.onmessage = null;
      unsubscribe?.();
      if (code === notAdmitted) {
        store.connection.value = { is: 'refused' };
        return;
      }
      attempt += 1;
      store.connection.value = { is: 'reconnecting', attempt };
      after(backoffMs(attempt, random, browserBackoff), connect);
    }
  }

  connect();
}

/**
 * Parses a frame. The server is trusted because it has the same origin, but a frame of another protocol version is
 * ignored.
 */
function parse(data: unknown): ServerFrame | undefined {
  if (typeof data !== 'string') return undefined;
  try {
    const frame = JSON.parse(data) as Partial<ServerFrame> | null;
    return frame?.v === 1 && typeof frame.type === 'string' ? (frame as ServerFrame) : undefined;
  } catch {
    return undefined;
  }
}
