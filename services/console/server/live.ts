/**
 * Serves `/live`, the WebSocket stream to the web UI. A viewer is one connected browser. A turn is one call of `tick`;
 * there are ten a second. A tick is also the name of the frame that carries the cluster's current state.
 *
 * A slow viewer must not slow down the others. Only the newest tick matters, so a tick that cannot be sent is dropped.
 * Events must not be dropped, so a viewer that falls too far behind is disconnected, and gets the backlog when it
 * reconnects.
 *
 * A class of 200 students may share one network. So each frame is serialised once for all viewers, and data that
 * changes slowly is not sent with every tick. A viewer that accepts compression gets all frames of a turn in one
 * message, one frame per line. This is because receiving a message costs a browser more than parsing it.
 */
import type { IncomingMessage } from 'node:http';
import { deflateRawSync } from 'node:zlib';
import type { RawData, WebSocket } from 'ws';
import { release } from '../../../shared/core/release.ts';
import type { JournalEntry } from '../../../shared/monitor/facts/episodes.ts';
import type { JournalUpdate } from '../../../shared/monitor/facts/journal.ts';
import { JournalReader } from '../../../shared/monitor/facts/reader.ts';
import type { HelloFrame, UnnumberedFrame, ViewerFrame } from '../../../shared/monitor/frames/live-frames.ts';
import type { Monitor } from '../../../shared/monitor/monitor.ts';
import { eventsForViewers, splitState } from '../../../shared/monitor/viewer-data.ts';
import { keepAlive, slowKeepAlive } from '../../common/net/liveness.ts';
import { BoundedSockets, markAuthenticated } from '../../common/net/port.ts';
import { type Access, hasAllowedOrigin, mayCommand, mayView } from '../access/access.ts';
import type { SocketEndpoint } from '../access/sockets.ts';
import { decodeViewerFrame } from '../protocol/viewer-frames.ts';

export interface LiveOptions {
  readonly access: Access;
  readonly monitor: Monitor;
  /** The interval between pings on each socket. */
  readonly pingMs: number;
  readonly hello: Pick<
    HelloFrame,
    | 'cluster'
    | 'world'
    | 'orchestrator'
    | 'grafana'
    | 'epoch'
    | 'choices'
    | 'scenarios'
    | 'structure'
    | 'ring'
    | 'hasManualElections'
    | 'wallJumps'
  >;
  /** Returns the host's wall clock minus true time. */
  readonly wallUs: () => number;
  /** Returns, for each command, who would execute it now. */
  readonly can: () => NonNullable<HelloFrame['can']>;
  /** The maximum number of viewers without a token, if no viewer token is required. */
  readonly guests?: number;
}

export interface Live extends SocketEndpoint {
  /** Sends the newest snapshot and the new events. Call this ten times a second. */
  tick(): void;
  viewers(): number;
  /** The number of ticks that were not sent to slow viewers. */
  dropped(): number;
  close(): void;
}

interface Viewer {
  readonly socket: WebSocket;
  /**
   * Stops counting the connection as unauthenticated. A guest (a viewer without a token) is counted against the guest
   * limit instead.
   */
  readonly admit: (isGuest: boolean) => void;
  /** Whether the viewer accepts compressed messages. */
  readonly acceptsCompressed: boolean;
  admitted: boolean;
  /** The frames to send in this turn. */
  unsent: EncodedFrame[];
  /** The number of the newest event sent. */
  cursor: number;
  /** The revision of the backlog that was last sent; `undefined` if the viewer has not requested it. */
  backlog: number | undefined;
  /** The time up to which individual messages were sent; `undefined` if the viewer has not requested them. */
  messagesUs: number | undefined;
  /** The frame number of the newest totals sent. */
  totals: number;
  /** `undefined` if the viewer has not requested the journal. */
  journal: JournalReader | undefined;
  /** The entries of the journal that wait for space in the socket's send buffer. */
  blocks: JournalUpdate[];
  /** The number of turns per second in which the viewer gets an update. */
  hz: number;
  /** The turn in which it last got the curves. They are large, so it gets them at most once a second. */
  pastTurn: number;
  /** Whether the viewer may send commands. */
  isOperator: boolean;
  malformed: number;
  /** The number of frames that the viewer may still send in this second. */
  allowance: number;
}

/**
 * A serialised frame. It is a buffer so that the send queues of slow viewers can share it. A string would be copied
 * into each queue.
 */
interface EncodedFrame {
  readonly seq: number;
  readonly line: Buffer;
}

const authTimeoutMs = 3_000;
const turnsPerSecond = 10;
/**
 * The updates per second for read-only viewers. Curves look the same as at the full rate, and the web UI never updates
 * its numbers more often than this.
 */
const viewersHz = 4;
const framesPerSecond = 20;
const maxMalformedFrames = 3;
const slowBytes = 64 * 1024;
const maxBufferedBytes = 1024 * 1024;
/** A block of the journal is sent only if the send buffer has less than this, so that the block fits. */
const maxBytesBeforeBlock = 256 * 1024;
/** Even uncompressed, so many of the largest entries have less than half a megabyte. */
const blockLengths = { episodes: 5, changes: 50 } as const;
/** The same for every rate. Otherwise the events of a hidden page would fall behind its snapshots. */
const eventsPerSecond = 5_000;
/** A viewer that lacks more events than this gets the backlog in their place. */
const maxEventsBehind = 6_000;
/**
 * If the wall clock is changed by more than this, a new `hello` is sent. Readings of that clock are accurate to a few
 * microseconds.
 */
const clockSetUs = 2_000;
/**
 * A busy browser may send its first frame too late. The web UI reconnects after the code `late`, but not after
 * `notAdmitted`.
 */
const closeCodes = { policy: 1008, away: 1001, slow: 1013, notAdmitted: 4401, late: 4408 } as const;

export function serveLive({
  access,
  monitor,
  pingMs,
  hello,
  wallUs,
  can,
  guests: maxGuests = 1_000,
}: LiveOptions): Live {
  const guests = new BoundedSockets(maxGuests);
  const viewers = new Set<Viewer>();
  /** What several viewers may need in this turn. */
  const shared = new Map<string, unknown>();
  /** The messages for the blocks of the journal, by their first entry. A whole journal takes too long to compress again. */
  const compressedBlocks = new WeakMap<
    JournalEntry,
    { readonly entries: readonly JournalEntry[]; readonly bytes: Buffer }
  >();
  let seq = 0;
  let turn = 0;
  let dropped = 0;
  let outline = '';
  let totals: { readonly of: string; readonly frame: EncodedFrame } = { of: '', frame: { seq, line: Buffer.alloc(0) } };
  let lastHello = { wallUs: wallUs(), can: JSON.stringify(can()), jumps: hello.wallJumps?.length };

  function handleOpen(socket: WebSocket, request: IncomingMessage): void {
    const viewer: Viewer = {
      socket,
      admit(isGuest) {
        markAuthenticated(request.socket);
        if (isGuest) guests.add(request.socket);
      },
      acceptsCompressed: request.url?.split('?')[1]?.startsWith('packed') === true,
      admitted: false,
      unsent: [],
      cursor: monitor.history.newest,
      backlog: undefined,
      messagesUs: undefined,
      totals: 0,
      journal: undefined,
      blocks: [],
      hz: viewersHz,
      pastTurn: 0,
      isOperator: false,
      malformed: 0,
      allowance: framesPerSecond,
    };
    viewers.add(viewer);
    // A browser on a sleeping machine does not close its socket.
    keepAlive(socket, slowKeepAlive(pingMs));
    const authTimeout = setTimeout(
      () => viewer.admitted || socket.close(closeCodes.late, 'no auth frame'),
      authTimeoutMs,
    );
    socket.on('error', () => socket.terminate());
    socket.on('message', (data, binary) => handleFrame(viewer, data, binary));
    // Browsers send no pings, and a ping costs the server as much as a frame. So pings count against the viewer's limit
    // of frames per second.
    socket.on('ping', () => consumeAllowance(viewer));
    socket.on('close', () => {
      clearTimeout(authTimeout);
      viewers.delete(viewer);
    });
  }

  function handleFrame(viewer: Viewer, data: RawData, binary: boolean): void {
    if (viewer.socket.readyState !== viewer.socket.OPEN || !consumeAllowance(viewer)) return;
    const frame = binary ? undefined : decodeViewerFrame(data.toString());
    if (!viewer.admitted) admit(viewer, frame);
    else if (frame?.type === 'resume') resume(viewer, frame);
    else if (frame?.type === 'want') viewer.messagesUs = frame.messagesSinceUs;
    else if (frame?.type === 'rate') setRate(viewer, Math.min(frame.hz, maxHz(viewer)));
    else if (frame === undefined) rejectFrame(viewer);
  }

  /** A page that was hidden has too few samples for its chart, so it gets the last minute again. */
  function setRate(viewer: Viewer, hz: number): void {
    const isFaster = hz > viewer.hz;
    viewer.hz = hz;
    if (!isFaster || turn - viewer.pastTurn < turnsPerSecond) return;
    send(viewer);
    addPast(viewer);
    send(viewer);
  }

  function addPast(viewer: Viewer): void {
    viewer.pastTurn = turn;
    viewer.unsent.push(encodeShared('past', () => ({ type: 'past', ...monitor.recentCurves.frame() })));
  }

  /**
   * Counts a frame against the viewer's rate limit. If the limit is exceeded, closes the socket and returns `false`.
   */
  function consumeAllowance(viewer: Viewer): boolean {
    viewer.allowance -= 1;
    if (viewer.allowance < 0) viewer.socket.close(closeCodes.policy, 'too many frames');
    return viewer.allowance >= 0;
  }

  function resume(viewer: Viewer, { seq: seen, epoch = hello.epoch }: Extract<ViewerFrame, { type: 'resume' }>): void {
    if (epoch === hello.epoch) viewer.cursor = Math.min(seen, monitor.history.newest);
  }

  function rejectFrame(viewer: Viewer): void {
    viewer.malformed += 1;
    if (viewer.malformed === maxMalformedFrames) viewer.socket.close(closeCodes.policy, 'malformed frames');
  }

  function admit(viewer: Viewer, frame: ViewerFrame | undefined): void {
    if (frame?.type !== 'auth' || !mayView(access, frame.token)) {
      viewer.socket.close(closeCodes.notAdmitted, 'not authenticated');
      return;
    }
    viewer.admitted = true;
    viewer.isOperator = mayCommand(access, frame.token);
    viewer.admit(!viewer.isOperator && access.viewerToken === undefined);
    viewer.hz = maxHz(viewer);
    viewer.unsent.push(helloFrame(viewer.isOperator));
    send(viewer);
    // The past has a message of its own, so that it is compressed once for all.
    addPast(viewer);
    if (frame.backlog === true) addBacklog(viewer);
    if (frame.journal === true) viewer.journal = new JournalReader();
    sendJournal(viewer);
    send(viewer);
    const { atUs, state } = monitor.snapshot;
    viewer.unsent.push(encodeShared('state', () => ({ type: 'state', atUs, state, overdue: monitor.overdue })));
    send(viewer);
  }

  function addBacklog(viewer: Viewer): void {
    const { frame, lastSeq, revision } = oncePerTurn('backlog', () => {
      const view = monitor.backlog.view();
      return {
        lastSeq: view.lastSeq,
        revision: monitor.backlog.bars.revision,
        frame: encode({ type: 'backlog', ...view }),
      };
    });
    viewer.unsent.push(frame);
    viewer.cursor = lastSeq;
    viewer.backlog = revision;
  }

  const needsBacklog = ({ backlog: revision, cursor }: Viewer): boolean =>
    revision !== undefined &&
    (revision !== monitor.backlog.bars.revision || monitor.history.newest - cursor > maxEventsBehind);

  function encode(frame: UnnumberedFrame): EncodedFrame {
    seq += 1;
    return { seq, line: Buffer.from(`${JSON.stringify({ v: 1, seq, ...frame })}\n`) };
  }

  function oncePerTurn<T>(key: string, create: () => T): T {
    if (!shared.has(key)) shared.set(key, create());
    return shared.get(key) as T;
  }

  const encodeShared = (key: string, createFrame: () => UnnumberedFrame): EncodedFrame =>
    oncePerTurn(key, () => encode(createFrame()));

  /**
   * Compresses once for all viewers that get the same frames. WebSocket compression would repeat the work for each
   * socket.
   */
  const compress = (frames: readonly EncodedFrame[]): Buffer =>
    oncePerTurn(`compressed ${frames.map(({ seq }) => seq)}`, () => deflate(frames));

  /** Sends the viewer's frames of this turn. */
  function send(viewer: Viewer): void {
    const frames = viewer.unsent.splice(0);
    if (frames.length === 0) return;
    for (const bytes of viewer.acceptsCompressed ? [compress(frames)] : frames.map(({ line }) => line))
      sendMessage(viewer, bytes);
  }

  function sendMessage({ socket, acceptsCompressed }: Viewer, bytes: Buffer): void {
    if (socket.readyState !== socket.OPEN) return;
    if (socket.bufferedAmount + bytes.length > maxBufferedBytes) socket.close(closeCodes.slow, 'too slow');
    else socket.send(bytes, { binary: acceptsCompressed });
  }

  /** A read-only viewer does not get the list of commands. */
  const helloFrame = (isOperator: boolean): EncodedFrame =>
    encode({
      type: 'hello',
      release,
      ...hello,
      timeoutUs: monitor.timeoutUs,
      wallUs: lastHello.wallUs,
      can: isOperator ? can() : null,
    });

  /**
   * Sends a new `hello` if the old one is out of date: the host slept, its clock was changed, or `lockstep agent`
   * connected or left.
   */
  function resendHelloIfChanged(): void {
    const now = { wallUs: wallUs(), can: JSON.stringify(can()), jumps: hello.wallJumps?.length };
    const isSameClock = Math.abs(now.wallUs - lastHello.wallUs) <= clockSetUs && now.jumps === lastHello.jumps;
    if (isSameClock && now.can === lastHello.can) return;
    lastHello = now;
    const viewerHello = helloFrame(false);
    const operatorHello = helloFrame(true);
    for (const viewer of viewers)
      if (viewer.admitted) viewer.unsent.push(viewer.isOperator ? operatorHello : viewerHello);
  }

  /** Spreads a viewer's turns evenly over each second. Viewers with the same rate get the same turns. */
  const isDue = ({ admitted, hz }: Viewer): boolean =>
    admitted && Math.floor((turn * hz) / turnsPerSecond) > Math.floor(((turn - 1) * hz) / turnsPerSecond);

  /**
   * A viewer at the full rate that accepts compression gets the frames of two turns in one message. This delays some
   * frames by one turn. The user notices nothing, because the web UI displays all data with a longer delay than that.
   */
  const waitsForNext = ({ acceptsCompressed, hz }: Viewer): boolean =>
    acceptsCompressed && hz === turnsPerSecond && turn % 2 === 1;

  /** Slow viewers skip ticks. They never skip a `state` frame, which is sent when a node's state or a fault changes. */
  function sendSnapshot(): void {
    const { atUs, state } = monitor.snapshot;
    const now = [state.nodes.map((node) => node.state), state.faults.map(({ id }) => id)].join();
    const type = now === outline ? 'tick' : 'state';
    outline = now;
    const due = [...viewers].filter((viewer) => (type === 'state' ? viewer.admitted : isDue(viewer)));
    const recipients = due.filter(({ socket }) => type === 'state' || socket.bufferedAmount <= slowBytes);
    dropped += due.length - recipients.length;
    if (recipients.length === 0) return;
    const { overdue } = monitor;
    const frame = encode(
      type === 'state' ? { type, atUs, state, overdue } : { type, atUs, state: splitState(state).moment, overdue },
    );
    for (const { unsent } of recipients) unsent.push(frame);
  }

  function sendTotals(): void {
    if (viewers.size === 0) return;
    const state = splitState(monitor.snapshot.state).totals;
    const of = JSON.stringify(state);
    if (of !== totals.of) totals = { of, frame: encode({ type: 'totals', state }) };
    for (const viewer of viewers) {
      if (!isDue(viewer) || viewer.totals === totals.frame.seq || viewer.socket.bufferedAmount > slowBytes) continue;
      viewer.unsent.push(totals.frame);
      viewer.totals = totals.frame.seq;
    }
  }

  /** Sends as much of the journal as the viewer lacks and its socket takes. The entries go in blocks, the newest first. */
  function sendJournal(viewer: Viewer): void {
    const { socket, journal, blocks } = viewer;
    const update = blocks.length === 0 && socket.bufferedAmount <= slowBytes && journal?.next(monitor.journal);
    if (update) {
      const { curve, episodeIds, run } = update;
      const closeUpsUs = curve.closeUps?.map(({ fromUs }) => fromUs);
      const key = `journal ${curve.samples.length} ${curve.samples.at(-1)?.atUs} ${closeUpsUs} ${episodeIds} ${run?.id}`;
      if (curve.samples.length > 0 || (closeUpsUs ?? episodeIds ?? run) !== undefined)
        viewer.unsent.push(encodeShared(key, () => ({ type: 'journal', ...update, episodes: [], changes: [] })));
      blocks.push(...blocksOf(update));
    }
    while (blocks.length > 0 && socket.bufferedAmount <= maxBytesBeforeBlock) {
      send(viewer);
      const block = blocks.pop() as JournalUpdate;
      sendMessage(viewer, viewer.acceptsCompressed ? compressBlock(block) : encode({ type: 'journal', ...block }).line);
    }
  }

  function compressBlock(block: JournalUpdate): Buffer {
    const entries = [...block.episodes, ...block.changes];
    const first = entries[0] as JournalEntry;
    const known = compressedBlocks.get(first);
    if (known?.entries.length === entries.length && known.entries.every((entry, i) => entry === entries[i]))
      return known.bytes;
    const bytes = deflate([encode({ type: 'journal', ...block })]);
    compressedBlocks.set(first, { entries, bytes });
    return bytes;
  }

  function sendEvents(viewer: Viewer): void {
    const { cursor, hz, socket } = viewer;
    if (needsBacklog(viewer)) {
      if (socket.bufferedAmount <= slowBytes) addBacklog(viewer);
      return;
    }
    if (cursor >= monitor.history.newest) return;
    const page = oncePerTurn(`events ${cursor} ${hz}`, () => {
      const { events, next } = monitor.history.after(cursor, Math.ceil(eventsPerSecond / Math.max(1, hz)));
      const shown = eventsForViewers(events);
      return { frames: shown.length === 0 ? [] : [encode({ type: 'events', events: shown })], next };
    });
    viewer.unsent.push(...page.frames);
    viewer.cursor = page.next;
  }

  function sendMessages(viewer: Viewer): void {
    const { messagesUs, socket } = viewer;
    if (messagesUs === undefined || socket.bufferedAmount > slowBytes) return;
    const page = oncePerTurn(`rows ${messagesUs}`, () => monitor.messages.after(messagesUs));
    if (page === undefined) return;
    viewer.unsent.push(encodeShared(`messages ${messagesUs}`, () => ({ type: 'messages', ...page })));
    viewer.messagesUs = page.uptoUs;
  }

  return {
    admits: (headers) => hasAllowedOrigin(access, headers),
    handleOpen,
    tick() {
      turn += 1;
      shared.clear();
      if (turn % turnsPerSecond === 0) {
        for (const viewer of viewers) viewer.allowance = framesPerSecond;
        resendHelloIfChanged();
        sendTotals();
      }
      sendSnapshot();
      for (const viewer of [...viewers].filter(isDue)) {
        sendEvents(viewer);
        sendMessages(viewer);
        sendJournal(viewer);
      }
      for (const viewer of viewers) if (!waitsForNext(viewer)) send(viewer);
    },
    viewers: () => viewers.size,
    dropped: () => dropped,
    close() {
      for (const { socket } of viewers) socket.close(closeCodes.away, 'the console is shutting down');
    },
  };
}

const deflate = (frames: readonly EncodedFrame[]): Buffer =>
  deflateRawSync(Buffer.concat(frames.map(({ line }) => line)), { level: 4 });

/** An entry's block depends only on its id, so the blocks stay the same while the journal grows. */
function blocksOf({ episodes, changes, curve }: JournalUpdate): readonly JournalUpdate[] {
  const empty = { episodes: [], changes: [], curve: { intervalUs: curve.intervalUs, samples: [] } };
  const split = <E extends JournalEntry>(entries: readonly E[], length: number): readonly E[][] => [
    ...Map.groupBy(entries, ({ id }) => Math.floor(id / length)).values(),
  ];
  return [
    ...split(episodes, blockLengths.episodes).map((block) => ({ ...empty, episodes: block })),
    ...split(changes, blockLengths.changes).map((block) => ({ ...empty, changes: block })),
  ];
}

const maxHz = ({ isOperator }: Viewer): number => (isOperator ? turnsPerSecond : viewersHz);
