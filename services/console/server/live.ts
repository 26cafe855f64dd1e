/**
 * The live stream to the pages: `/live`.
 *
 * A page that cannot keep up must cost nobody else anything. Ticks are only worth their newest value, so one that could
 * not be sent is dropped; events are not, so a page that falls too far behind on them is sent away, and resumes from the
 * ring when it comes back. Each frame is written once for all pages, and what changes slowly is not in every tick: two hundred
 * students may watch over one network. What a page is told in one turn arrives together, as lines: to take a message costs it more than
 * to read what is in it.
 */
import type { IncomingMessage } from 'node:http';
import { deflateRawSync } from 'node:zlib';
import type { RawData, WebSocket } from 'ws';
import { keepAlive, patiently } from '../../common/net/liveness.ts';
import { Crowd, prove } from '../../common/net/port.ts';
import type { ControlRoom } from '../monitor/control-room.ts';
import { parted, shownOf } from '../monitor/shown.ts';
import type { HelloFrame, PageFrame, ServerFrame } from '../protocol/live-frames.ts';
import { decodePageFrame } from '../protocol/page-frames.ts';
import { type Access, mayCommand, mayWatch, ownPage } from './access.ts';
import type { Door } from './sockets.ts';

export interface LiveOptions {
  readonly access: Access;
  readonly room: ControlRoom;
  /** From one ping to the next, on each socket. */
  readonly pingMs: number;
  readonly hello: Pick<HelloFrame, 'cluster' | 'world' | 'grafana' | 'epoch' | 'choices' | 'catalogue' | 'scenarios' | 'structure'>;
  /** The host's wall clock minus true time, as it is now. */
  readonly wallUs: () => number;
  /** By whom each command would be carried out, as it is now. */
  readonly can: () => NonNullable<HelloFrame['can']>;
  /** How many may watch who have shown no token, since none is asked for. */
  readonly guests?: number;
}

export interface Live extends Door {
  /** Sends the newest picture and the newest events; to be called ten times a second. */
  tick(): void;
  viewers(): number;
  /** Ticks that were not sent to slow pages. */
  dropped(): number;
  close(): void;
}

interface Viewer {
  readonly socket: WebSocket;
  /** Counts it no longer among those who have not said who they are, but among the guests, if it is one. */
  readonly admit: (isGuest: boolean) => void;
  /** Whether it reads what is compressed. */
  readonly packs: boolean;
  admitted: boolean;
  /** What it is told in this turn. */
  unsent: Written[];
  /** The newest event sent. */
  cursor: number;
  /** The instant up to which it was told of single messages; none where it has not asked for them. */
  messagesUs: number | undefined;
  /** The newest totals sent, by their number. */
  totals: number;
  /** In how many turns a second it is sent something. */
  hz: number;
  /** Whether it may command. */
  operates: boolean;
  malformed: number;
  /** Frames that it may still send in this second. */
  allowance: number;
}

/** A frame as a line of bytes, with which the sockets of slow pages wait together; each would make its own of a text. */
interface Written {
  readonly seq: number;
  readonly line: Buffer;
}

const firstFrameMs = 3_000;
const turnsPerSecond = 10;
/** Curves look the same at this rate, and numbers are renewed no more often. */
const viewersHz = 4;
const framesPerSecond = 20;
const mostMalformed = 3;
const slowBytes = 64 * 1024;
const mostBytes = 1024 * 1024;
const batch = 500;
/** A wall clock that was set further than this is told anew; readings of it are good to a few microseconds. */
const clockSetUs = 2_000;
/** A busy page may be late with its first frame, and dials again; one that is not admitted does not. */
const closed = { policy: 1008, away: 1001, slow: 1013, notAdmitted: 4401, late: 4408 } as const;

export function serveLive({ access, room, pingMs, hello, wallUs, can, guests: mostGuests = 1_000 }: LiveOptions): Live {
  const guests = new Crowd(mostGuests);
  const viewers = new Set<Viewer>();
  /** What was compressed in this turn, by the numbers of its frames. */
  const packed = new Map<string, Buffer>();
  let seq = 0;
  let turn = 0;
  let dropped = 0;
  let up = '';
  let totals: { readonly of: string; readonly frame: Written } = { of: '', frame: { seq, line: Buffer.alloc(0) } };
  let told = { wallUs: wallUs(), can: JSON.stringify(can()) };

  function opened(socket: WebSocket, request: IncomingMessage): void {
    const viewer: Viewer = {
      socket,
      admit(isGuest) {
        prove(request.socket);
        if (isGuest) guests.join(request.socket);
      },
      packs: request.url?.split('?')[1]?.startsWith('packed') === true,
      admitted: false,
      unsent: [],
      cursor: room.history.newest,
      messagesUs: undefined,
      totals: 0,
      hz: viewersHz,
      operates: false,
      malformed: 0,
      allowance: framesPerSecond,
    };
    viewers.add(viewer);
    // A page whose machine went to sleep closes nothing.
    keepAlive(socket, patiently(pingMs));
    const late = setTimeout(() => viewer.admitted || socket.close(closed.late, 'no auth frame'), firstFrameMs);
    socket.on('error', () => socket.terminate());
    socket.on('message', (data, binary) => hear(viewer, data, binary));
    // No browser sends any, and each costs as much as a frame.
    socket.on('ping', () => spend(viewer));
    socket.on('close', () => {
      clearTimeout(late);
      viewers.delete(viewer);
    });
  }

  function hear(viewer: Viewer, data: RawData, binary: boolean): void {
    if (viewer.socket.readyState !== viewer.socket.OPEN || !spend(viewer)) return;
    const frame = binary ? undefined : decodePageFrame(data.toString());
    if (!viewer.admitted) admit(viewer, frame);
    else if (frame?.type === 'resume') resume(viewer, frame);
    else if (frame?.type === 'want') viewer.messagesUs = frame.messagesSinceUs;
    else if (frame?.type === 'rate') viewer.hz = Math.min(frame.hz, mostHz(viewer));
    else if (frame === undefined) refuseFrame(viewer);
  }

  /** Whether it may say one thing more in this second; where not, it is sent away. */
  function spend(viewer: Viewer): boolean {
    viewer.allowance -= 1;
    if (viewer.allowance < 0) viewer.socket.close(closed.policy, 'too many frames');
    return viewer.allowance >= 0;
  }

  function resume(viewer: Viewer, { seq: seen, epoch = hello.epoch }: Extract<PageFrame, { type: 'resume' }>): void {
    if (epoch === hello.epoch) viewer.cursor = Math.min(seen, room.history.newest);
  }

  function refuseFrame(viewer: Viewer): void {
    viewer.malformed += 1;
    if (viewer.malformed === mostMalformed) viewer.socket.close(closed.policy, 'malformed frames');
  }

  function admit(viewer: Viewer, frame: PageFrame | undefined): void {
    if (frame?.type !== 'auth' || !mayWatch(access, frame.token)) {
      viewer.socket.close(closed.notAdmitted, 'not authenticated');
      return;
    }
    viewer.admitted = true;
    viewer.operates = mayCommand(access, frame.token);
    viewer.admit(!viewer.operates && access.viewerToken === undefined);
    viewer.hz = mostHz(viewer);
    viewer.unsent.push(
      greeting(viewer.operates),
      write({ type: 'past', ...room.past.frame() }),
      write({ type: 'state', atUs: room.picture.atUs, state: room.picture.state }),
    );
    send(viewer);
  }

  function write(frame: Unnumbered): Written {
    seq += 1;
    return { seq, line: Buffer.from(`${JSON.stringify({ v: 1, seq, ...frame })}\n`) };
  }

  /** Compressed once for all who are told the same: their sockets would do it for each. */
  function pack(frames: readonly Written[]): Buffer {
    const key = frames.map(({ seq }) => seq).join();
    const bytes = packed.get(key) ?? deflateRawSync(Buffer.concat(frames.map(({ line }) => line)), { level: 4 });
    packed.set(key, bytes);
    return bytes;
  }

  /** Sends all that the viewer is told in this turn. */
  function send({ socket, packs, unsent }: Viewer): void {
    const frames = unsent.splice(0);
    if (frames.length === 0) return;
    for (const bytes of packs ? [pack(frames)] : frames.map(({ line }) => line)) {
      if (socket.readyState !== socket.OPEN) return;
      if (socket.bufferedAmount + bytes.length > mostBytes) socket.close(closed.slow, 'too slow');
      else socket.send(bytes, { binary: packs });
    }
  }

  /** A viewer who may only watch is not told of commands. */
  const greeting = (operates: boolean): Written => write({ type: 'hello', ...hello, wallUs: told.wallUs, can: operates ? can() : null });

  /** The host sleeps, or its clock is set, or a helper comes: pages that are open go by what they were told when they came. */
  function greetAgain(): void {
    const now = { wallUs: wallUs(), can: JSON.stringify(can()) };
    if (Math.abs(now.wallUs - told.wallUs) <= clockSetUs && now.can === told.can) return;
    told = now;
    const [watching, operating] = [greeting(false), greeting(true)];
    for (const viewer of viewers) if (viewer.admitted) viewer.unsent.push(viewer.operates ? operating : watching);
  }

  /** Spreads the turns of a viewer evenly over each second, and those of all who have the same rate are the same. */
  const isDue = ({ admitted, hz }: Viewer): boolean =>
    admitted && Math.floor((turn * hz) / turnsPerSecond) > Math.floor(((turn - 1) * hz) / turnsPerSecond);

  /** A page that is told something in every turn gets two turns in one message: its playhead is further behind than that. */
  const waitsForNext = ({ packs, hz }: Viewer): boolean => packs && hz === turnsPerSecond && turn % 2 === 1;

  /** Of those who are due for a tick, the slow ones do without it. */
  function sendPicture(): void {
    const { atUs, state } = room.picture;
    const now = state.nodes
      .filter((n) => n.up)
      .map((n) => n.id)
      .join();
    const type = now === up ? 'tick' : 'state';
    up = now;
    const due = [...viewers].filter((viewer) => (type === 'state' ? viewer.admitted : isDue(viewer)));
    const keeping = due.filter(({ socket }) => type === 'state' || socket.bufferedAmount <= slowBytes);
    dropped += due.length - keeping.length;
    if (keeping.length === 0) return;
    const frame = write(type === 'state' ? { type, atUs, state } : { type, atUs, state: parted(state).moment });
    for (const { unsent } of keeping) unsent.push(frame);
  }

  function sendTotals(): void {
    const state = parted(room.picture.state).totals;
    const of = JSON.stringify(state);
    if (of !== totals.of) totals = { of, frame: write({ type: 'totals', state }) };
    for (const viewer of viewers) {
      if (!isDue(viewer) || viewer.totals === totals.frame.seq || viewer.socket.bufferedAmount > slowBytes) continue;
      viewer.unsent.push(totals.frame);
      viewer.totals = totals.frame.seq;
    }
  }

  function sendEvents(): void {
    const written = new Map<number, ReturnType<typeof writePage>>();
    for (const viewer of viewers) {
      if (!isDue(viewer) || viewer.cursor >= room.history.newest) continue;
      const page = written.get(viewer.cursor) ?? writePage(viewer.cursor);
      written.set(viewer.cursor, page);
      viewer.unsent.push(...page.frames);
      viewer.cursor = page.next;
    }
  }

  function sendMessages(): void {
    const written = new Map<number, { readonly frame: Written; readonly uptoUs: number } | undefined>();
    for (const viewer of viewers) {
      const { messagesUs } = viewer;
      if (messagesUs === undefined || !isDue(viewer) || viewer.socket.bufferedAmount > slowBytes) continue;
      if (!written.has(messagesUs)) {
        const told = room.messages.after(messagesUs);
        written.set(messagesUs, told && { frame: write({ type: 'messages', ...told }), uptoUs: told.uptoUs });
      }
      const news = written.get(messagesUs);
      if (news === undefined) continue;
      viewer.unsent.push(news.frame);
      viewer.messagesUs = news.uptoUs;
    }
  }

  function writePage(cursor: number): { readonly frames: readonly Written[]; readonly next: number } {
    const { events, next } = room.history.after(cursor, batch);
    const shown = shownOf(events);
    return { frames: shown.length === 0 ? [] : [write({ type: 'events', events: shown })], next };
  }

  return {
    admits: (headers) => ownPage(access, headers),
    opened,
    tick() {
      turn += 1;
      packed.clear();
      if (turn % turnsPerSecond === 0) {
        for (const viewer of viewers) viewer.allowance = framesPerSecond;
        greetAgain();
        sendTotals();
      }
      sendPicture();
      sendEvents();
      sendMessages();
      for (const viewer of viewers) if (!waitsForNext(viewer)) send(viewer);
    },
    viewers: () => viewers.size,
    dropped: () => dropped,
    close() {
      for (const { socket } of viewers) socket.close(closed.away, 'the console ends');
    },
  };
}

const mostHz = ({ operates }: Viewer): number => (operates ? turnsPerSecond : viewersHz);

type Unnumbered = ServerFrame extends infer F ? (F extends ServerFrame ? Omit<F, 'v' | 'seq'> : never) : never;
