/**
 * Streams the node's history to the connected consoles ("watchers"). Each console continues from the last event that it
 * has received.
 *
 * Events are sent in one batch per event loop iteration, except those that may wait (`shared/checkers/deferrable.ts`).
 * On every tick (ten times a second), all remaining events are sent, and an `upto` frame gives the instant up to which
 * the history is complete. A console that does not read is disconnected; it can reconnect and resume from its last
 * event. Commands arrive on the same connection.
 */
import type { WebSocket } from 'ws';
import { isDeferrable } from '../../../shared/checkers/deferrable.ts';
import type { TrueTime } from '../../../shared/core/time.ts';
import { isLinkCommandName } from '../../../shared/runtime/faults/types.ts';
import type { MessageCount } from '../../../shared/runtime/history.ts';
import type { Choice } from '../../../shared/runtime/node/node.ts';
import { trueNow } from '../../common/clock.ts';
import type { HostClock } from '../../common/host-clock.ts';
import { closeCodes } from '../../common/net/close-codes.ts';
import { keepAlive, slowKeepAlive } from '../../common/net/liveness.ts';
import { TokenBucket } from '../mesh/rate-limit.ts';
import { decodeConsoleFrame } from './console-frames.ts';
import type { History } from './history.ts';

export interface NodeHello {
  /** The version of this build. */
  readonly version: string;
  readonly bootId: string;
  readonly name: string;
  readonly role: string;
  readonly incarnation: number;
  /** When this process began. */
  readonly processUs: number;
  /** When Docker Compose last started the node's container. */
  readonly containerUs?: number | undefined;
  /** The algorithms that a member currently runs, and the number of the switch that selected them. */
  readonly setup?: Choice & { readonly number: number };
  /** The generation of the member's lock: the number of the switch that started this lock. */
  readonly generation?: number;
}

export interface CommandResult {
  readonly ok: boolean;
  readonly error?: string;
  /** Runs after the result has been sent to the console. */
  readonly afterwards?: () => void;
}

/** The interface that the watchers need from the node. */
export interface WatchedNode {
  hello(): NodeHello;
  readonly history: History;
  /** Returns the instant up to which all events have been recorded. */
  recordedUpTo(): TrueTime;
  host(): HostClock;
  /** The mode of the running election; `undefined` if the node is not a member. */
  mode(): Choice['mode'] | undefined;
  counts(): ReadonlyMap<string, MessageCount>;
  readonly pingMs: number;
  handleCommand(command: string, args: readonly (string | number)[]): CommandResult;
}

interface Watcher {
  readonly socket: WebSocket;
  /** The number of the last event sent; `undefined` until the console has sent `resume`. */
  sent: number | undefined;
  /** The number of consecutive ticks after which some events had still not been sent to this console. */
  ticksBehind: number;
  hostSent: HostClock | undefined;
  /**
   * For each kind of message, the sum of the counts that were last sent. Counts only grow, so the sum changes whenever
   * one of them does.
   */
  readonly countsSent: Map<string, number>;
}

const maxBatchCharacters = 60 * 1024;
const maxQueueBytes = 1024 * 1024;
const maxTicksBehind = 30;
const maxLinkCommands = 200;

const isSameHostClock = (a: HostClock, b: HostClock | undefined): boolean =>
  a.source === b?.source && a.estimatedUs === b.estimatedUs && a.maximumUs === b.maximumUs;

export class Watchers {
  readonly #node: WatchedNode;
  readonly #watchers = new Set<Watcher>();
  /** Shared by all consoles, so that reconnecting does not reset the rate limit. */
  readonly #rateLimit = new TokenBucket(trueNow());
  #pendingFlush: NodeJS.Immediate | undefined;
  /** The link commands since the last `heal`. A console that has restarted learns the active faults from them. */
  #linkCommands: readonly { readonly verb: string; readonly args: readonly unknown[]; readonly atUs: TrueTime }[] = [];

  constructor(node: WatchedNode) {
    this.#node = node;
    node.history.onEvent((event) => {
      if (this.#watchers.size > 0 && !isDeferrable(event, node.mode()))
        this.#pendingFlush ??= setImmediate(() => this.#flush());
    });
  }

  /** Adds an authenticated console. */
  add(socket: WebSocket): void {
    const watcher: Watcher = { socket, sent: undefined, ticksBehind: 0, hostSent: undefined, countsSent: new Map() };
    this.#watchers.add(watcher);
    keepAlive(socket, slowKeepAlive(this.#node.pingMs));
    socket.on('close', () => this.#watchers.delete(watcher));
    socket.on('message', (data, binary) => {
      if (!this.#watchers.has(watcher)) return;
      const frame = binary || !this.#rateLimit.tryTake(trueNow()) ? undefined : decodeConsoleFrame(String(data));
      if (frame === undefined) this.#disconnect(watcher, closeCodes.policy, 'malformed frame, or too many frames');
      else if (frame.type === 'resume') this.#resume(watcher, frame.since, frame.most ?? Number.POSITIVE_INFINITY);
      else {
        const { afterwards, ...result } = this.#node.handleCommand(frame.verb, frame.args);
        if (result.ok && isLinkCommandName(frame.verb)) this.#recordLinkCommand(frame.verb, frame.args);
        // `afterwards` may kill or pause this process, so events that wait for the tick must leave first.
        if (afterwards !== undefined) this.#flush();
        socket.send(JSON.stringify({ type: 'result', id: frame.id, ...result }), () => afterwards?.());
      }
    });
  }

  /** Sends the remaining events and closes every connection. */
  close(): void {
    clearImmediate(this.#pendingFlush);
    for (const watcher of this.#watchers) {
      this.#sendEvents(watcher);
      this.#disconnect(watcher, closeCodes.leaving, 'this node is leaving');
    }
  }

  #recordLinkCommand(verb: string, args: readonly unknown[]): void {
    const added = [...this.#linkCommands, { verb, args, atUs: this.#node.recordedUpTo() }];
    this.#linkCommands = verb === 'heal' ? [] : added.slice(-maxLinkCommands);
  }

  #resume(watcher: Watcher, since: number, maxCharacters: number): void {
    const { history } = this.#node;
    const trueUs = this.#node.recordedUpTo();
    // A position beyond the last event belongs to an earlier incarnation of this node.
    const position = since > history.last ? 0 : since;
    watcher.sent = Math.max(position, history.before(maxCharacters));
    watcher.socket.send(
      JSON.stringify({
        type: 'hello',
        ...this.#node.hello(),
        host: this.#node.host(),
        trueUs,
        ...(watcher.sent > position && { summary: history.summarise(trueUs) }),
        ...(this.#linkCommands.length > 0 && {
          linkCommands: this.#linkCommands.map(({ atUs, ...command }) => ({ ...command, agoUs: trueUs - atUs })),
        }),
      }),
    );
    this.#sendEvents(watcher);
  }

  #flush(): void {
    this.#pendingFlush = undefined;
    for (const watcher of this.#watchers) this.#sendEvents(watcher);
  }

  #sendEvents(watcher: Watcher): void {
    for (const frame of this.#takeEvents(watcher)) watcher.socket.send(frame);
  }

  /**
   * Returns frames with the events that the console has not received, as many as fit into the socket's buffer. They
   * count as sent.
   */
  #takeEvents(watcher: Watcher): string[] {
    const frames: string[] = [];
    let queued = watcher.socket.bufferedAmount;
    while (watcher.sent !== undefined && watcher.sent < this.#node.history.last && queued < maxQueueBytes) {
      const { lines, last } = this.#node.history.after(watcher.sent, maxBatchCharacters);
      const frame = `{"type":"events","events":[${lines.join(',')}]}`;
      frames.push(frame);
      queued += frame.length;
      watcher.sent = last;
    }
    return frames;
  }

  /** Sends the remaining events and the `upto` frame. Call this on every tick. */
  tick(): void {
    if (this.#watchers.size === 0) return;
    const trueUs = this.#node.recordedUpTo();
    for (const watcher of this.#watchers) {
      const frames = this.#takeEvents(watcher);
      // Only a console that has been sent every event gets the `upto` frame.
      const caughtUp = watcher.sent === this.#node.history.last;
      watcher.ticksBehind = caughtUp ? 0 : watcher.ticksBehind + 1;
      if (caughtUp) frames.push(this.#takeWatermark(watcher, trueUs));
      for (const frame of frames) watcher.socket.send(frame);
      if (watcher.sent !== undefined && watcher.ticksBehind > maxTicksBehind)
        this.#disconnect(watcher, closeCodes.slow, 'the receiver reads too slowly');
    }
  }

  /** Returns the `upto` frame, which leaves out what has not changed. Its contents count as sent. */
  #takeWatermark(watcher: Watcher, trueUs: TrueTime): string {
    const host = this.#node.host();
    const counts: string[] = [];
    for (const [kind, count] of this.#node.counts()) {
      const sum = count.attempted + count.delivered + count.dropped + count.unanswered;
      if (sum === watcher.countsSent.get(kind)) continue;
      watcher.countsSent.set(kind, sum);
      counts.push(`${JSON.stringify(kind)}:${JSON.stringify(count)}`);
    }
    let text = `{"type":"upto","trueUs":${trueUs}`;
    if (!isSameHostClock(host, watcher.hostSent)) text += `,"host":${JSON.stringify(host)}`;
    if (counts.length > 0) text += `,"messages":{${counts.join(',')}}`;
    watcher.hostSent = host;
    return `${text}}`;
  }

  #disconnect(watcher: Watcher, code: number, reason: string): void {
    this.#watchers.delete(watcher);
    watcher.socket.close(code, reason);
  }
}
