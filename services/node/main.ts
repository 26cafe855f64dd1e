/** Runs one node of the cluster, configured by its environment, until it is asked to stop. */

import closeWithGrace from 'close-with-grace';
import type { ProgramError } from '../../shared/runtime/program/process.ts';
import { readConfig } from '../common/config/node-config.ts';
import { initTrueTime } from '../common/host-clock.ts';
import { createLog, routineLevel } from '../common/log.ts';
import { version } from '../common/package.ts';
import { Printer } from '../common/printer.ts';
import { restoreSourcePositions } from '../common/stack-trace.ts';
import { containerStartUs, isUnderCompose } from './control/container.ts';
import { waitWhileKilled } from './control/killed.ts';
import { waitUnlisted } from './control/unlisted.ts';
import { startNode } from './node.ts';
import { waitAfterFailure } from './program/after-failure.ts';
import { warmUp } from './warm-up.ts';

/** The exit code for a configuration error, which a restart does not fix (EX_CONFIG in sysexits). */
const configErrorCode = 78;
const deadlineMs = 1_800;

function exitWithErrors(lines: readonly string[]): never {
  new Printer(2).write(`${lines.join('\n')}\n`);
  // The launcher's log file may be on a full disk.
  if (process.connected) process.send?.({ type: 'errors', lines });
  process.exit(configErrorCode);
}

process.on('uncaughtExceptionMonitor', restoreSourcePositions);

const result = readConfig(process.env);
if (!result.ok && result.unlistedId !== undefined && isUnderCompose()) {
  new Printer(2).write(`${result.errors.join('\n')}\n`);
  await waitUnlisted(result.unlistedId);
}
if (!result.ok) exitWithErrors(result.errors);

const { config } = result;
const { port } = config.self;
const hostClock = initTrueTime(config.trueTime);
const log = createLog(config.self.name, config.logLevel, config.logFormat);
// This process may end before the console asks.
containerStartUs();
await waitWhileKilled(config, log);
const reportReady = (): void => void process.send?.({ type: 'ready' });
warmUp(config.node);
const node = startNode(config, version, log, hostClock, (reason) => exitWithErrors([reason]));

/**
 * Keeps the node down after the user's program has failed. Exits when the operator restarts the node, so that its
 * supervisor starts a fresh process.
 */
async function stayDown(error: ProgramError): Promise<never> {
  process.once('disconnect', () => process.exit(1));
  log.info(`exits: ${await waitAfterFailure(config, log, error, reportReady)}`);
  process.exit(1);
}

// Open the NTP port first: a node must not join the cluster or report ready unless it has all its ports.
await node.ntp?.listen().catch((error: NodeJS.ErrnoException) => {
  const reason = error.code === 'EADDRINUSE' ? 'is in use' : `cannot be opened: ${error.message}`;
  exitWithErrors([`NTP_PORT=${config.ntpPort} ${reason}: set it to another UDP port, or to off`]);
});
node.server.once('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EADDRINUSE')
    exitWithErrors([
      `port ${port} is in use: set LOCKSTEP_PORT_BASE to another base, or give this node another port in CLUSTER`,
    ]);
  exitWithErrors([`cannot listen on ${config.listenHost}:${port}: ${error.message}`]);
});
node.server.listen(port, config.listenHost, () => {
  node.server
    .removeAllListeners('error')
    .on('error', (error) => log.error({ error: error.message }, `HTTP server error: ${error.message}`));
});
void node.started.then(() => {
  log[routineLevel(config.logFormat, 'info')]({ port }, `listens on ${config.listenHost}:${port}`);
  reportReady();
});

const grace = closeWithGrace({ delay: deadlineMs, logger: false }, async ({ err }) => {
  restoreSourcePositions(err);
  if (err !== undefined) log.fatal({ err }, 'exits because of an internal error');
  await node.stop();
});
void node.superseded.then(async (reason) => {
  await node.stop();
  exitWithErrors([reason]);
});
void node.programFailed?.then(async (error) => {
  grace.uninstall();
  await node.stop('crashed');
  await stayDown(error);
});
// The IPC channel closes if the parent process that started the cluster has exited. No other program would stop this
// node, so it stops itself.
process.once('disconnect', () => grace.close());
