/**
 * Keeps one line open to every node's `/history`, and dials again, backing off, whenever it is lost.
 *
 * After the handshake the console says which event of which incarnation it heard last, so that nothing is missed while a
 * line is down and nothing is counted twice. The cap on the wait is low: there is one console, and it should see a node
 * that was restarted at once.
 */
import { WebSocket } from 'ws';
import { backoffMs, clusterBackoff } from '../../shared/backoff.ts';
import { type Cluster, consoleId, fingerprint, type Peer, rolesOf } from '../common/cluster.ts';
import { plain, seldom } from '../common/log.ts';
import { dialler, type Identity, type Outcome, shake } from '../common/net/handshake.ts';
import { keepAlive, patiently } from '../common/net/liveness.ts';
import { answerMs, dialLimits, payload } from '../common/net/socket-limits.ts';
import type { Command } from './control/commands.ts';
import type { Result, Tell } from './control/outside.ts';
import type { ControlRoom } from './monitor/control-room.ts';
import type { Unreadable } from './monitor/told.ts';
import type { Watched } from './monitor/watched.ts';
import { decodeNodeFrame } from './protocol/node-frames.ts';

export interface Surroundings {
  /** The console's own monotonic clock, in microseconds, which it shares with all programs of the same boot id. */
  nowUs(): number;
  readonly bootId: string;
  /** Whether true time is that of the hosts' clocks, as it must be where there are several. */
  readonly isOfHosts: boolean;
  /** The host's wall clock, in microseconds since 1970. */
  wallUs(): number;
  /** Uniform in [0, 1). */
  chance(): number;
  /** From one ping to the next, on each line. */
  readonly pingMs: number;
  warn(fields: Readonly<Record<string, unknown>>, message: string): void;
  debug?(fields: Readonly<Record<string, unknown>>, message: string): void;
  /** A node can be told things, for the first time or again. */
  joined?(node: Watched): void;
}

export interface Collector {
  readonly tell: Tell;
  close(): void;
}

/** Events come in batches, and one event may be larger than any frame between peers. */
const largestBatch = 1024 * 1024;
const commandMs = 3_000;
const mostNamed = 200;
/** As a system says that a process, or its whole machine, is gone. One that stands still lets us in, and says nothing. */
const nobodyThere: ReadonlySet<string> = new Set(['ECONNREFUSED', 'ENOTFOUND', 'EAI_AGAIN', 'EHOSTUNREACH', 'ENETUNREACH', 'ETIMEDOUT']);
/**
 * Characters of what all nodes together tell of the time before the console came, or while it was away. Events wait as objects until
 * every node has told what it keeps, and take about four times as much then.
 */
const largestPast = 8 * 1024 * 1024;
/** More than any node tells between two watermarks, also where its line is slow, beside what is past. */
const largestPresent = 1024 * 1024;

export function collect(cluster: Cluster, key: Buffer, room: ControlRoom, surroundings: Surroundings): Collector {
  const { nowUs, bootId, isOfHosts, wallUs, chance, pingMs, warn, debug, joined } = surroundings;
  const identity: Identity = { key, cluster: fingerprint(cluster), id: consoleId, incarnation: Math.round(nowUs()) };
  const roles = rolesOf(cluster);
  const most = Math.floor(largestPast / cluster.length);
  /**
   * Characters of events since a node last said how far it has told everything. They wait for that, so that of one which never says it no
   * more than these are taken, over however many lines.
   */
  const unvouched = new Map<Watched, number>();
  /** Kinds of events that were named as unreadable, by node: once each, or a node that tells of many fills the log. */
  const named = new Set<string>();
  const sockets = new Set<WebSocket>();
  /** Those that are open and admitted. */
  const lines = new Map<Watched, WebSocket>();
  const waiting = new Map<string, (result: Result) => void>();
  const dials = new Set<NodeJS.Timeout>();
  const sparing = seldom();
  let asked = 0;
  let ended = false;

  for (const peer of cluster) {
    const node = room.nodes.find(({ id }) => id === peer.id);
    if (node !== undefined) dial(peer, node, 0);
  }

  function dial(peer: Peer, node: Watched, attempt: number): void {
    const socket = new WebSocket(`ws://${peer.host}:${peer.port}/history`, { ...dialLimits(pingMs), ...payload(largestBatch) });
    sockets.add(socket);
    let failures = attempt + 1;
    let why: string | undefined;
    shake(socket, dialler(identity, peer.id, 'console'), met, answerMs(pingMs));
    socket.on('error', ({ code }: NodeJS.ErrnoException) => {
      if (!lines.has(node) && code !== undefined && nobodyThere.has(code)) room.lost(node);
    });
    function met(outcome: Outcome): void {
      if (!outcome.ok) {
        const { reason, detail } = outcome;
        if (reason !== 'closed')
          sparing(`${node.name} ${reason}`, (since) =>
            warn({ peer: node.name, reason, ...since }, `the handshake with ${node.name} failed: ${plain(detail)}`),
          );
        return;
      }
      failures = 0;
      lines.set(node, socket);
      listen(socket, node, outcome.session.isNewer);
      keepAlive(socket, patiently(pingMs), (silence) => {
        why ??= silence;
      });
      socket.on('error', ({ message }) => {
        why ??= message;
      });
      const since = outcome.session.incarnation === node.incarnation ? node.seq : 0;
      socket.send(JSON.stringify({ type: 'resume', since, most }));
      joined?.(node);
    }
    socket.on('close', (code, reason) => {
      sockets.delete(socket);
      if (lines.get(node) === socket) {
        lines.delete(node);
        if (!ended) debug?.({ peer: node.name, code }, `lost the connection to ${node.name}: ${plain(why ?? String(reason)) || 'it was closed'}`);
        room.lost(node, false);
      }
      if (!ended) later(() => dial(peer, node, failures), backoffMs(failures, chance, clusterBackoff));
    });
  }

  function later(run: () => void, ms: number): void {
    const timer = setTimeout(() => {
      dials.delete(timer);
      run();
    }, ms);
    dials.add(timer);
  }

  function listen(socket: WebSocket, node: Watched, isNewer: boolean): void {
    /** How far the monotonic clock of the node's host is ahead of ours. */
    let aheadUs = 0;
    let isElsewhere = false;
    socket.on('message', (data, binary) => {
      const speaker = { node: node.id, cluster: roles, wallUs: wallUs(), isNewer, nowUs: nowUs(), aheadUs, isElsewhere };
      const text = String(data);
      const frame = binary ? undefined : decodeNodeFrame(text, speaker);
      if (frame === undefined) sparing(node.name, (since) => warn({ peer: node.name, ...since }, `rejected a malformed message from ${node.name}`));
      else if (frame.type === 'result') waiting.get(frame.id)?.(frame);
      else {
        if (frame.type === 'hello') {
          isElsewhere = frame.bootId !== bootId;
          const isShared = isOfHosts && frame.host !== undefined && frame.host.source !== 'counter';
          aheadUs = isElsewhere && !isShared ? frame.trueUs - nowUs() : 0;
        }
        if (frame.type === 'events') {
          for (const unreadable of frame.unreadable ?? []) name(node, unreadable);
          const untold = (unvouched.get(node) ?? 0) + text.length;
          unvouched.set(node, untold);
          if (untold > 2 * most + largestPresent) {
            node.unreadable += frame.events.length;
            name(node, { ok: false, kind: 'any kind', why: 'the node sent too many events without a watermark' });
            return;
          }
        } else if (frame.type === 'upto') unvouched.delete(node);
        room.hear(node, frame.type === 'hello' ? { ...frame, trueUs: frame.trueUs - aheadUs } : frame, nowUs());
      }
    });
  }

  function name(node: Watched, { kind, why }: Unreadable): void {
    const once = `${node.id} ${kind}`;
    if (named.has(once) || named.size >= mostNamed) return;
    named.add(once);
    warn({ peer: node.name }, `ignored an unreadable event from ${node.name}: ${plain(`${kind}, ${why}`)}`);
  }

  function tell(node: Watched, verb: string, args: Command['args']): Promise<Result> {
    const socket = lines.get(node);
    if (socket === undefined) return Promise.resolve({ ok: false, error: `${node.name} is down` });
    asked += 1;
    const id = `console-${asked}`;
    return new Promise((resolve) => {
      const late = setTimeout(() => finish({ ok: false, error: `${node.name} does not answer` }), commandMs);
      const finish = ({ ok, error }: Result): void => {
        clearTimeout(late);
        waiting.delete(id);
        resolve(error === undefined ? { ok } : { ok, error });
      };
      waiting.set(id, finish);
      socket.send(JSON.stringify({ type: 'command', id, verb, args }));
    });
  }

  return {
    tell,
    close() {
      ended = true;
      for (const timer of dials) clearTimeout(timer);
      for (const socket of sockets) socket.terminate();
    },
  };
}
