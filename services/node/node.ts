/**
 * Assembles one node from its clock, its runtime (which runs the protocol), its connections to peers, its history and
 * its HTTP port.
 *
 * Every event passes through `record`, which feeds the history, the log and the metrics. This file only connects the
 * parts; the protocol makes all decisions.
 */

import type { Server } from 'node:http';
import type { NodeId } from '../../shared/core/protocol.ts';
import { stream } from '../../shared/core/random.ts';
import { type ClockLimits, nodeClockLimitsOf } from '../../shared/runtime/clock-limits.ts';
import type { HistoryEvent } from '../../shared/runtime/history.ts';
import { isAbsent, isWaitingForMembers, node as nodeProtocol } from '../../shared/runtime/node/node.ts';
import { ProgramError } from '../../shared/runtime/program/process.ts';
import { wallNow } from '../common/clock.ts';
import { membersOf } from '../common/cluster.ts';
import type { Config } from '../common/config/node-config.ts';
import { eventLogger } from '../common/event-log/event-log.ts';
import { initTrueTime } from '../common/host-clock.ts';
import type { Logger } from '../common/log.ts';
import { Ticker } from '../common/ticker.ts';
import { BackgroundWrites } from './background-writes.ts';
import { createContext, type NodeContext } from './context.ts';
import { History } from './control/history.ts';
import { watchStalls } from './control/stalls.ts';
import { toWatchedNode } from './control/watched-node.ts';
import { Watchers } from './control/watchers.ts';
import { DiskWatch } from './log/disk-watch.ts';
import { reportStall, warnOfMissingMembers } from './log/warnings.ts';
import { Transport } from './mesh/transport.ts';
import { createTransportHandlers } from './mesh-handlers.ts';
import { NtpServer } from './ntp/ntp.ts';
import { createPersist, keepPersistingFrequency, restoreOrExit } from './persistence.ts';
import { startLiveProgram } from './program/live-program.ts';
import { serveNode } from './routes.ts';
import { NodeRuntime } from './runtime.ts';
import { configForStart } from './start-settings.ts';

export interface RunningNode {
  readonly server: Server;
  /** The NTP server, if NTP_PORT is set. */
  readonly ntp: NtpServer | undefined;
  /** Resolves when the port is open and the protocol runs; never, if the user's program fails at once. */
  readonly started: Promise<void>;
  /** Resolves with an error message when a later process runs with this node's id. */
  readonly superseded: Promise<string>;
  /** Resolves when the user's program fails; `undefined` if the node runs none. */
  readonly programFailed: Promise<ProgramError> | undefined;
  /** Closes all connections, and resolves when the port is free. `how` is what the history records. */
  stop(how?: 'left' | 'crashed'): Promise<void>;
}

const fail = (reason: string): never => {
  throw new Error(reason);
};

/** A connection that has not finished closing after this time is terminated. */
const closeTimeoutMs = 500;

/**
 * Assembles a node, which starts when its `server` listens. `host` reports the error of this host's true time. `exit`
 * is called if a write fails that the node must wait for. It must end the process at once, because a node
 * must not send a vote or an acknowledgement that it would forget in a restart.
 */
export function startNode(
  config: Config,
  version: string,
  log: Logger,
  host = initTrueTime(config.trueTime),
  exit: (reason: string) => never = fail,
): RunningNode {
  const { cluster, self, seed } = config;
  const started = Promise.withResolvers<void>();
  const superseded = Promise.withResolvers<string>();
  // The runtime records its first events before it is assigned.
  let runtime: NodeRuntime;
  let isStarted = false;
  const isWaiting = (): boolean => isStarted && isWaitingForMembers(runtime.state);
  const isMissing = (peer: NodeId): boolean => isStarted && isAbsent(runtime.state, peer);

  // The state and the clock, which survive a restart.
  const restored = restoreOrExit(config, log, exit);
  const disk = new DiskWatch(log);
  const background = new BackgroundWrites(restored, log);
  const stopPersisting = keepPersistingFrequency(restored, background, () =>
    isStarted ? runtime.snapshot().reading.frequency : undefined,
  );

  // The algorithms, one of which may be the user's program.
  const nodeConfig = configForStart(config.node, restored.found);
  const program = config.program && startLiveProgram(nodeConfig, config.program, log);

  // The history, the log and the metrics.
  const node = createContext(config, version, log, restored, () => runtime);
  const history = new History();
  const limitsNow = (): ClockLimits => nodeClockLimitsOf(config.node, isStarted ? runtime.state : undefined);
  const logEvent = eventLogger(log, node.nameOf, config.node.berkeley.average, config.logFormat, limitsNow, isMissing);

  // The connections to peers and consoles, and the ports.
  const handlers = createTransportHandlers(node, superseded.resolve);
  const transport = new Transport(
    self,
    node.peers,
    cluster,
    node.identity,
    stream(seed, 'redial', self.id),
    config.pingMs,
    handlers,
  );
  const watchers = new Watchers(toWatchedNode(node, history, version, host));
  const { server, closeConnections } = serveNode(node, transport, watchers);
  const ntp = createNtpServer(node, () => isStarted);

  const ticker = new Ticker();
  ticker.onTick(() => transport.detectPause());
  ticker.onTick(() => watchers.tick());
  // The protocol starts only when the port is open. Peers take a refused connection for a node that is down, and a
  // duplicate process that cannot listen must not replace the running node.
  server.once('listening', start);

  function start(): void {
    const protocol = program?.protocol ?? nodeProtocol(nodeConfig);
    try {
      runtime = new NodeRuntime({
        self,
        member: { self: self.id, incarnation: restored.incarnation, members: membersOf(cluster) },
        protocol,
        clock: restored.clock,
        drift: config.oscillator.drift,
        rules: config.rules,
        seed,
        mesh: transport,
        counts: node.counts,
        stored: restored.stored,
        persist: createPersist(restored, background, disk, exit),
        record,
      });
    } catch (error) {
      // `programFailed` reports it.
      if (error instanceof ProgramError) return;
      throw error;
    }
    isStarted = true;
    transport.start();
    if (isWaiting()) warnOfMissingMembers(node, ticker);
    watchStalls(ticker, (forUs) => reportStall(node, forUs, disk.explainsStall(forUs)));
    started.resolve();
  }

  function record(event: HistoryEvent): void {
    history.record(event);
    logEvent(event);
    node.metrics.observe(event, wallNow());
  }

  async function stop(how: 'left' | 'crashed' = 'left'): Promise<void> {
    ticker.stop();
    ntp?.close();
    stopPersisting();
    if (isStarted) runtime.stop(how);
    program?.end();
    watchers.close();
    transport.close();
    const closed = new Promise<void>((resolve) => server.close(() => resolve()));
    const closeTimer = setTimeout(() => {
      transport.terminate();
      closeConnections();
    }, closeTimeoutMs);
    await closed;
    clearTimeout(closeTimer);
  }

  return {
    server,
    ntp,
    started: started.promise,
    superseded: superseded.promise,
    programFailed: program?.failed,
    stop,
  };
}

function createNtpServer(
  { config, log, metrics: { meters }, runtime }: NodeContext,
  isStarted: () => boolean,
): NtpServer | undefined {
  if (config.ntpPort === null) return undefined;
  return new NtpServer({
    host: config.listenHost,
    port: config.ntpPort,
    snapshot: (at) => runtime().snapshot(at),
    isStarted,
    onResult: (result) => meters.add({ metric: 'lockstep_ntp_requests_total', labels: { result }, value: 1 }),
    onError: (error) => log.error({ error: error.message }, `NTP socket error: ${error.message}`),
  });
}
