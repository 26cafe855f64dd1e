/**
 * The console's entry point. The console monitors every node, checks the invariants and serves the web UI. It is not a
 * member of the cluster, so it survives the crash of any node.
 */

import type { Server } from 'node:http';
import closeWithGrace from 'close-with-grace';
import type { WallClock } from '../../shared/core/wall-clock.ts';
import { recordCommand } from '../../shared/monitor/commands/given.ts';
import { recordProcessFault } from '../../shared/monitor/commands/process-commands.ts';
import { containerCommand } from '../../shared/monitor/frames/shell-commands.ts';
import { Monitor } from '../../shared/monitor/monitor.ts';
import { switchable } from '../../shared/runtime/node/switch-arguments.ts';
import { structureOf } from '../../shared/runtime/view.ts';
import { bootId, trueNow as nowUs, wallNow } from '../common/clock.ts';
import { membersOf } from '../common/cluster.ts';
import { initTrueTime } from '../common/host-clock.ts';
import { createLog, routineLevel } from '../common/log.ts';
import { startProcessMetrics } from '../common/metrics.ts';
import { version } from '../common/package.ts';
import { Printer } from '../common/printer.ts';
import { restoreSourcePositions } from '../common/stack-trace.ts';
import { Ticker } from '../common/ticker.ts';
import { WallAnchor } from '../common/wall-anchor.ts';
import { routeWebSockets } from './access/sockets.ts';
import { writeTokenFile } from './access/token-file.ts';
import { startCollector } from './collector.ts';
import { type Config, readConfig } from './config.ts';
import { Agent } from './control/agent.ts';
import { createCommandRouter } from './control/commands.ts';
import { connectToLauncher } from './control/launcher-channel.ts';
import { LinkFaults } from './control/link-faults.ts';
import { createProcessControl } from './control/process-control.ts';
import { runnableScenarios } from './control/timelines.ts';
import { createLogRelay } from './log-relay/log-relay.ts';
import { progressLogger } from './progress-log.ts';
import { webUiUrl } from './report.ts';
import { newRunId } from './runs/run-folder.ts';
import { StoredRuns } from './runs/stored-runs.ts';
import { createHealthPort } from './server/health.ts';
import { createApp, createHttpPort } from './server/http.ts';
import { serveLive } from './server/live.ts';
import { consoleMetrics } from './server/metrics.ts';
import { startReport } from './start-report.ts';

/** The console's ticks come this long after those of the nodes, when the nodes' reports have arrived. */
const tickOffsetMs = 15;
/**
 * A longer gap between two ticks means that the console itself stalled. Silence during that gap says nothing about the
 * nodes.
 */
const stallThresholdUs = 1_000_000;
const configErrorExitCode = 78;

process.on('uncaughtExceptionMonitor', restoreSourcePositions);

const configResult = readConfig(process.env);
if (!configResult.ok) fail(configResult.errors);
else await run(configResult.config);

async function run(config: Config): Promise<void> {
  const { access, cluster, runtime, orchestrator } = config;
  initTrueTime(config.trueTime);
  const printer = new Printer(1);
  const log = createLog('console', config.logLevel, config.logFormat);
  const wall = new WallAnchor();
  const warnUser = (text: string): void => {
    log.warn(text);
    launcher?.warn(text);
  };
  const storedRuns = config.runsDir === undefined ? undefined : new StoredRuns(config.runsDir, config, wall, warnUser);
  const monitor = new Monitor(cluster, runtime, config.clocks, config.election, config.mutex, {
    origin: { release: version, config: config.recorded },
    faults: config.faults,
    runs: { newId: newRunId(), last: await storedRuns?.open() },
  });
  const ticker = new Ticker(tickOffsetMs);
  const readWall = (): WallClock => ({ wallUs: wall.now(), wallJumps: wall.jumps });
  const relay = createLogRelay(config, wall, () => monitor.snapshot.state.clockLimits);
  const collector = startCollector(cluster, config.key, monitor, {
    nowUs,
    bootId: bootId(),
    usesHostClocks: config.trueTime !== 'counter',
    namesAreCurrent: orchestrator === undefined,
    wallUs: wallNow,
    random: Math.random,
    pingMs: config.pingMs,
    ticker,
    relay,
    warn: (fields, message) => log.warn(fields, message),
    logLostConnection: (fields, message) => log[routineLevel(config.logFormat, 'warn')](fields, message),
    onConnected: (node) => void links.syncNode(node),
    onLinkCommands: (commands) => links.adopt(commands),
  });
  const links = new LinkFaults(monitor, collector.sendCommand, nowUs);
  const launcher = connectToLauncher(
    () => process.exit(0),
    ({ type: _, verb, node: name, lasts, ...result }) => {
      const node = monitor.nodes.find((one) => one.name === name);
      if (node === undefined) return;
      if (result.ok) recordCommand(monitor, { verb, args: [name], nodes: [node.id], isDone: true }, nowUs());
      monitor.recordNote(node, 'command.result', { verb, args: [name], ...result });
      if (result.ok) recordProcessFault(monitor, verb, name, lasts === undefined ? null : nowUs() + lasts);
    },
  );
  const agent = new Agent(access, config.pingMs);
  const epoch = nowUs();
  const processControl = createProcessControl(
    monitor,
    nowUs,
    relay?.watchCommands(collector.sendCommand) ?? collector.sendCommand,
    launcher?.act,
    () => agent.act,
    orchestrator,
  );
  const commands = createCommandRouter(
    monitor,
    processControl,
    collector.sendCommand,
    (verb, args) => links.execute(verb, args),
    nowUs,
  );
  const earlierRuns = storedRuns?.earlierThan(monitor);
  const port = createHttpPort(
    createApp(access, monitor, commands, undefined, collector.handleWaitingFrames, readWall, earlierRuns),
  );
  const live = serveLive({
    access,
    monitor,
    pingMs: config.pingMs,
    wallUs: () => wall.now(),
    hello: {
      wallJumps: wall.jumps,
      cluster: cluster.map(({ id, name, role }) => ({ id, name, role })),
      world: runtime,
      orchestrator,
      grafana: config.grafanaUrl,
      epoch,
      choices: switchable,
      scenarios: runnableScenarios(cluster),
      structure: structureOf(monitor.lock, membersOf(cluster)),
      ring: monitor.ring,
      hasManualElections: config.election.begins === 'manual',
    },
    can: commands.executors,
  });
  routeWebSockets(port.server, access, { '/live': live, '/agent': agent });
  const health = createHealthPort(
    config,
    monitor,
    consoleMetrics(monitor, live, { version, url: config.publicUrl }, startProcessMetrics()),
  );

  await Promise.all([
    listen(port.server, config.listenHost, config.consolePort, 'CONSOLE_PORT'),
    listen(health.server, config.listenHost, config.metricsPort, 'METRICS_PORT'),
  ]);
  log.info(
    { port: config.consolePort, metrics: config.metricsPort, nodes: cluster.length },
    `started, monitoring ${cluster.length} nodes`,
  );
  const tokenFileWarning = writeTokenFile(process.env, access.operatorToken);
  if (tokenFileWarning !== undefined) log.warn(tokenFileWarning);
  launcher?.ready();

  const report = launcher === undefined ? startReport(config, (line) => printer.write(`${line}\n`)) : undefined;
  const url =
    launcher === undefined ? webUiUrl({ consoleUrl: config.publicUrl, token: access.operatorToken }) : undefined;
  // The relay would not notice a restart before the node waits, and would repeat the node's lines.
  const restartCommandOf = (node: string): string | undefined =>
    runtime === 'docker' && !relay?.isBeingKilled(node) ? containerCommand(orchestrator, 'restart', node) : undefined;
  const logProgress = progressLogger(log, url, undefined, restartCommandOf);
  let lastTickUs = nowUs();
  let isSkipped = false;
  ticker.onTick(() => {
    const now = nowUs();
    const gapUs = now - lastTickUs;
    lastTickUs = now;
    if (gapUs > stallThresholdUs) monitor.handleStall(gapUs);
    // Timers run before sockets are read, so right after a stall every node would seem unreachable.
    isSkipped = !isSkipped && gapUs > stallThresholdUs;
    if (isSkipped) return;
    monitor.tick(now);
    storedRuns?.update(monitor, now);
    live.tick();
    logProgress(monitor.snapshot.state);
    report?.(monitor.snapshot.state);
  });

  closeWithGrace({ delay: 3_000, logger: false }, async ({ err, signal }) => {
    restoreSourcePositions(err);
    if (err !== undefined) log.fatal({ err }, 'exits because of an internal error');
    else log.info({ signal }, 'stopped');
    ticker.stop();
    collector.close();
    live.close();
    agent.close();
    for (const { server, closeConnections } of [port, health]) {
      server.close();
      closeConnections();
    }
    await storedRuns?.close(monitor);
  });
}

function listen(server: Server, host: string, port: number, variable: string): Promise<void> {
  return new Promise((resolve) => {
    server.once('error', (error: NodeJS.ErrnoException) =>
      fail([
        error.code === 'EADDRINUSE'
          ? `port ${port} is in use: set ${variable}=${port + 1}`
          : `${variable} ${port}: ${error.message}`,
      ]),
    );
    server.listen(port, host, resolve);
  });
}

function fail(errors: readonly string[]): never {
  new Printer(2).write(errors.map((error) => `console: ${error}\n`).join(''));
  process.exit(configErrorExitCode);
}
