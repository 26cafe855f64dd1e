/**
 * Keeps one connection open to each node's `/history`, and reconnects with backoff when it is lost.
 *
 * After the handshake, the console sends the number of the last event that it received from the node's current
 * incarnation. So no event is missed while a connection is down, and none is counted twice. The maximum backoff is
 * short: there is only one console, and it should see a restarted node at once.
 *
 * A node's watermark is the time up to which it has sent all its events.
 *
 * Frames are timestamped when they arrive, but decoded together just before the next snapshot, which takes much less
 * CPU time than decoding each one at once. The result of a command does not wait. Nor does the first frame of a
 * connection: it reports a restart or a kill, and would otherwise end a fault that was injected after it arrived. Nor
 * do the frames of a node whose lines the console prints, because the other nodes' answers would be printed first.
 */

import type { Socket } from 'node:net';
import type { RawData, WebSocket } from 'ws';
import { backoffMs, clusterBackoff } from '../../shared/core/backoff.ts';
import type { Monitor } from '../../shared/monitor/monitor.ts';
import type { NodeRecord } from '../../shared/monitor/nodes/node-record.ts';
import type { LinkCommand, Unreadable } from '../../shared/monitor/nodes/types.ts';
import { type Cluster, consoleId, fingerprint, type Peer, rolesOf } from '../common/cluster.ts';
import { createLogThrottle, sanitise } from '../common/log.ts';
import { createDialler, type HandshakeOutcome, type Identity, runHandshake } from '../common/net/handshake.ts';
import { keepAlive, slowKeepAlive } from '../common/net/liveness.ts';
import { consoleHandshakeMs, payloadLimits } from '../common/net/socket-limits.ts';
import type { Ticker } from '../common/ticker.ts';
import { createNodeCommands } from './control/node-commands.ts';
import type { SendCommand } from './control/process-control.ts';
import type { LogRelay } from './log-relay/log-relay.ts';
import { createNodeDialler, type NodeDialler } from './node-dialler.ts';
import { Presence } from './presence.ts';
import { decodeNodeFrame } from './protocol/node-frames.ts';

export interface CollectorOptions {
  /** The console's monotonic clock, in microseconds. All processes with the same boot id share this clock. */
  nowUs(): number;
  readonly bootId: string;
  /** Whether true time is taken from the hosts' wall clocks. A cluster on several hosts needs this. */
  readonly usesHostClocks: boolean;
  /**
   * Whether a node's name leads to its process as soon as that starts. A failed connection then proves that the node was
   * down. On Swarm and Kubernetes the name server can be seconds behind.
   */
  readonly namesAreCurrent?: boolean;
  /** The host's wall clock, in microseconds since 1970. */
  wallUs(): number;
  /** Uniform in [0, 1). */
  random(): number;
  /** The interval between pings on each connection. */
  readonly pingMs: number;
  /** Frames are decoded on its ticks. Without it, they are decoded at once. */
  readonly ticker?: Pick<Ticker, 'onTick'>;
  /** Opens the connections. Default: real WebSockets. */
  readonly dialler?: NodeDialler;
  warn(fields: Readonly<Record<string, unknown>>, message: string): void;
  /** Logs a routine warning: a connection to a node has closed. */
  logLostConnection?(fields: Readonly<Record<string, unknown>>, message: string): void;
  readonly relay?: LogRelay | undefined;
  /** Called when a node has connected or reconnected and can receive commands. */
  onConnected?(node: NodeRecord): void;
  /** Called when a node that has connected reports that its links have faults. */
  onLinkCommands?(commands: readonly LinkCommand[]): void;
}

export interface Collector {
  readonly sendCommand: SendCommand;
  /** Decodes the frames that would otherwise wait for the next tick. */
  handleWaitingFrames(): void;
  close(): void;
}

/** In bytes. Events arrive in batches, and one event may be larger than any frame between peers. */
const maxBatchBytes = 1024 * 1024;
/** Waiting frames are decoded before the next tick if they exceed this size, in bytes. */
const maxWaitingBytes = 256 * 1024;
/** The memory that a waiting frame needs in addition to its data. */
const frameOverheadBytes = 256;
const maxLoggedKinds = 200;
/**
 * Error codes that mean that the process or its machine is gone. A paused process still accepts the connection, but
 * sends nothing.
 */
const unreachableCodes: ReadonlySet<string> = new Set([
  'ECONNREFUSED',
  'ENOTFOUND',
  'EAI_AGAIN',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'ETIMEDOUT',
]);
/**
 * The maximum backlog of all nodes together, in characters. A node's backlog is its events from before the console
 * connected. These events are buffered until every node has sent its backlog. They are buffered as objects, which take
 * about four times as much memory as their text.
 */
const maxBacklogChars = 8 * 1024 * 1024;
/**
 * The maximum number of characters between two watermarks, excluding the backlog. A correct node sends far less, even
 * on a slow connection.
 */
const maxCharsPerWatermark = 1024 * 1024;

export function startCollector(cluster: Cluster, key: Buffer, monitor: Monitor, options: CollectorOptions): Collector {
  const { nowUs, bootId, usesHostClocks, wallUs, random, pingMs, ticker, warn, logLostConnection, onConnected } =
    options;
  const identity: Identity = { key, cluster: fingerprint(cluster), id: consoleId, incarnation: Math.round(nowUs()) };
  const dialler = options.dialler ?? createNodeDialler(cluster, identity, pingMs);
  const roles = rolesOf(cluster);
  const backlogPerNode = Math.floor(maxBacklogChars / cluster.length);
  /**
   * The number of characters of events that each node has sent since its last watermark. These events are buffered
   * until the next watermark. That watermark may never come, so the amount must be limited. A reconnect does not reset
   * the count.
   */
  const charsSinceWatermark = new Map<NodeRecord, number>();
  /**
   * The unreadable event kinds that were already logged, per node. Each is logged once, so that one node cannot fill
   * the log.
   */
  const loggedKinds = new Set<string>();
  const sockets = new Set<WebSocket>();
  /** The connections that are open and authenticated. */
  const connections = new Map<NodeRecord, WebSocket>();
  const commands = createNodeCommands(connections);
  const reconnectTimers = new Set<NodeJS.Timeout>();
  const logThrottled = createLogThrottle();
  let isClosed = false;
  /** One function for each frame that has arrived and is not decoded yet, in order of arrival. */
  const waiting: (() => void)[] = [];
  let waitingBytes = 0;
  ticker?.onTick(handleWaitingFrames);

  const isCompose = options.namesAreCurrent && monitor.runtime === 'docker';
  const presences = new Map(isCompose ? monitor.nodes.map((node) => [node, new Presence(node, nowUs)]) : []);

  for (const peer of cluster) {
    const node = monitor.nodes.find(({ id }) => id === peer.id);
    if (node !== undefined) connect(peer, node, 0);
  }

  function connect(peer: Peer, node: NodeRecord, attempt: number): void {
    const presence = presences.get(node);
    const socket = dialler.dial(peer, {
      ...payloadLimits(maxBatchBytes),
      finishRequest: (request) => request.once('socket', (tcp) => tcp.once('connect', () => handleAccept(tcp))).end(),
    });
    sockets.add(socket);
    let failures = attempt + 1;
    let closeReason: string | undefined;
    const absentUntilUs = options.namesAreCurrent ? nowUs() : undefined;
    runHandshake(socket, createDialler(identity, peer.id, 'console'), handleHandshake, consoleHandshakeMs(pingMs));
    socket.on('error', ({ code }: NodeJS.ErrnoException) => {
      if (code === 'ECONNRESET') presence?.recordEnd();
      if (connections.has(node) || code === undefined || !unreachableCodes.has(code)) return;
      if (code === 'ECONNREFUSED') presence?.recordRefusal();
      else presence?.recordNoAddress();
      if (!presence?.isCutOff) monitor.handleDisconnect(node, true, absentUntilUs);
    });
    function handleAccept(tcp: Socket): void {
      tcp.setTimeout(consoleHandshakeMs(pingMs));
      presence?.recordAccept();
    }
    function handleHandshake(outcome: HandshakeOutcome): void {
      const hadOtherVersion = node.hasOtherVersion;
      node.hasOtherVersion = !outcome.ok && outcome.reason === 'version';
      if (!outcome.ok) {
        const { reason, detail } = outcome;
        if (reason !== 'closed' && !(hadOtherVersion && node.hasOtherVersion))
          logThrottled(`${node.name} ${reason}`, (since) =>
            warn({ peer: node.name, reason, ...since }, `the handshake with ${node.name} failed: ${sanitise(detail)}`),
          );
        return;
      }
      failures = 0;
      connections.set(node, socket);
      listen(socket, node);
      keepAlive(socket, slowKeepAlive(pingMs), (silence) => {
        closeReason ??= silence;
        presence?.recordSilence();
      });
      socket.on('error', ({ message }) => {
        closeReason ??= message;
      });
      const since = outcome.session.incarnation === node.incarnation ? node.seq : 0;
      socket.send(JSON.stringify({ type: 'resume', since, most: backlogPerNode }));
      onConnected?.(node);
    }
    socket.on('close', (code, reason) => {
      sockets.delete(socket);
      if (!isClosed) handleWaitingFrames();
      if (connections.get(node) === socket) {
        connections.delete(node);
        if (!presence?.isCutOff) presence?.recordEnd();
        options.relay?.handleClose(node, code);
        if (!isClosed)
          logLostConnection?.(
            { peer: node.name, code },
            `lost the connection to ${node.name}: ${sanitise(closeReason ?? String(reason)) || 'it was closed'}`,
          );
        monitor.handleDisconnect(node, false, node.absentUntilUs && Math.min(node.absentUntilUs, nowUs()));
      }
      if (!isClosed)
        scheduleReconnect(() => connect(peer, node, failures), backoffMs(failures, random, clusterBackoff));
    });
  }

  function scheduleReconnect(run: () => void, ms: number): void {
    const timer = setTimeout(() => {
      reconnectTimers.delete(timer);
      run();
    }, ms);
    reconnectTimers.add(timer);
  }

  function handleWaitingFrames(): void {
    waitingBytes = 0;
    for (const handle of waiting.splice(0)) handle();
  }

  function listen(socket: WebSocket, node: NodeRecord): void {
    /** How far the monotonic clock of the node's host is ahead of the console's. */
    let aheadUs = 0;
    let isElsewhere = false;
    let isFirst = true;
    socket.on('pong', () => commands.handlePong(socket));
    socket.on('message', (data, binary) => {
      const arrivedUs = nowUs();
      waiting.push(() => handleFrame(data, binary, arrivedUs));
      waitingBytes += (data as Buffer).length + frameOverheadBytes;
      const isUrgent = isFirst || commands.awaitsResult() || options.relay?.isRelayed(node);
      if (ticker === undefined || isUrgent || waitingBytes > maxWaitingBytes) handleWaitingFrames();
      isFirst = false;
    });

    function handleFrame(data: RawData, binary: boolean, arrivedUs: number): void {
      const sender = { node: node.id, cluster: roles, wallUs: wallUs(), nowUs: arrivedUs, aheadUs, isElsewhere };
      const text = String(data);
      const frame = binary ? undefined : decodeNodeFrame(text, sender);
      if (frame === undefined)
        logThrottled(node.name, (since) =>
          warn({ peer: node.name, ...since }, `rejected a malformed message from ${node.name}`),
        );
      else if (frame.type === 'result') commands.handleResult(frame.id, frame);
      else {
        if (frame.type === 'hello') {
          isElsewhere = frame.bootId !== bootId;
          const isShared = usesHostClocks && frame.host !== undefined && frame.host.source !== 'counter';
          aheadUs = isElsewhere && !isShared ? frame.trueUs - arrivedUs : 0;
        }
        if (frame.type === 'events') {
          for (const unreadable of frame.unreadable ?? []) logUnreadable(node, unreadable);
          const bufferedChars = (charsSinceWatermark.get(node) ?? 0) + text.length;
          charsSinceWatermark.set(node, bufferedChars);
          if (bufferedChars > 2 * backlogPerNode + maxCharsPerWatermark) {
            node.unreadable += frame.events.length;
            logUnreadable(node, {
              ok: false,
              kind: 'any kind',
              why: 'the node sent too many events without reporting its time',
            });
            return;
          }
        } else if (frame.type === 'upto') charsSinceWatermark.delete(node);
        options.relay?.handleFrame(node, frame);
        monitor.handleFrame(
          node,
          frame.type === 'hello' ? { ...frame, trueUs: frame.trueUs - aheadUs } : frame,
          arrivedUs,
        );
        if (frame.type === 'hello' && frame.linkCommands !== undefined) options.onLinkCommands?.(frame.linkCommands);
      }
    }
  }

  function logUnreadable(node: NodeRecord, { kind, why }: Unreadable): void {
    const logKey = `${node.id} ${kind}`;
    if (loggedKinds.has(logKey) || loggedKinds.size >= maxLoggedKinds) return;
    loggedKinds.add(logKey);
    warn({ peer: node.name }, `ignored an unreadable event from ${node.name}: ${sanitise(`${kind}, ${why}`)}`);
  }

  return {
    sendCommand: commands.send,
    handleWaitingFrames,
    close() {
      isClosed = true;
      dialler.close();
      for (const timer of reconnectTimers) clearTimeout(timer);
      for (const socket of sockets) socket.terminate();
    },
  };
}
