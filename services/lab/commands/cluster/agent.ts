/**
 * `lockstep agent`: runs on the Docker host or next to kubectl, and stops, starts and pauses containers for the
 * console.
 *
 * No container has access to the Docker engine. So without the agent, the console can only tell a node to kill or pause
 * itself. While the agent runs, the console sends these commands to the agent instead. Then whole containers stop and
 * start, and a paused node can be resumed early.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from 'commander';
import { WebSocket } from 'ws';
import { backoffMs, clusterBackoff } from '../../../../shared/core/backoff.ts';
import { parseJson } from '../../../../shared/core/json.ts';
import { processCommands } from '../../../../shared/monitor/commands/process-commands.ts';
import { exitCodes, Failure, usageFailure } from '../../../common/cli/failure.ts';
import { createInterruptSignal } from '../../../common/cli/interrupts.ts';
import { replacedCode } from '../../../console/control/process-channel.ts';
import { serveConsoleRequests } from '../../../launcher/console-requests.ts';
import type { TimedFaults } from '../../../launcher/timed-faults.ts';
import { fetchState, OtherRelease } from '../../client/console-client.ts';
import type { RunningCluster } from '../../client/find.ts';
import { addClusterOptions, type ClusterFlags, openCluster } from '../../client/open.ts';
import { TerminalOutput } from '../../terminal/output.ts';

const examples = `
Examples:
  npx lockstep agent
  npx lockstep agent --project lockstep
  npx lockstep kill master       the same from the command line, without the agent
`;

type Print = (line: string) => void;

const goingAwayCode = 1001;

export function registerAgent(program: Command): void {
  const command = program
    .command('agent')
    .description('let the web UI kill, restart, pause and resume containers while this command runs')
    .addHelpText('before', examples);
  addClusterOptions(command).action(runAgent);
}

async function runAgent(flags: ClusterFlags): Promise<void> {
  const cluster = await openCluster(flags);
  cluster.close?.();
  if (cluster.runtime === 'processes')
    throw usageFailure(`${cluster.name} runs as processes, so it needs no agent: \`lockstep up\` does this job`);
  const { control, undoTimedFaults } = cluster;
  const stopSignal = createInterruptSignal();
  const output = new TerminalOutput(process.stdout);
  const print: Print = (line) => output.write(`${line}\n`);
  try {
    for (let failures = 0; !stopSignal.aborted; ) {
      const current =
        cluster.runtime === 'kubernetes' ? await tryToReachConsole(flags, print) : await openCluster(flags);
      const wasConnected =
        current !== undefined &&
        !stopSignal.aborted &&
        (await checkRelease(current)
          .then(() => serve(current, control, print, stopSignal))
          .finally(current.close));
      failures = wasConnected ? 0 : failures + 1;
      await sleep(backoffMs(failures, Math.random, clusterBackoff), undefined, { signal: stopSignal }).catch(
        () => undefined,
      );
    }
  } finally {
    print('ending timed faults: paused nodes resume and killed nodes restart');
    for (const { error } of (await undoTimedFaults?.()) ?? []) if (error !== undefined) print(error);
    await output.close();
  }
  process.exit(stopSignal.reason === 'SIGTERM' ? exitCodes.success : exitCodes.interrupted);
}

/**
 * Any call of kubectl can fail for a moment, and a console on Kubernetes has no URL or token while its pod is being
 * replaced.
 */
async function tryToReachConsole(flags: ClusterFlags, print: Print): Promise<RunningCluster | undefined> {
  let cluster: RunningCluster | undefined;
  try {
    cluster = await openCluster(flags);
    if (cluster.console.token !== undefined) return cluster;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    print(`trying again: ${error.message}`);
  }
  cluster?.close?.();
  return undefined;
}

/** A console that does not answer is no error, because the agent waits for it. */
async function checkRelease(cluster: RunningCluster): Promise<void> {
  const state = await fetchState(cluster.console).catch((error: unknown) => error);
  if (state instanceof OtherRelease) throw state;
}

/** Executes the console's commands until the connection closes. Resolves to whether the connection was ever open. */
function serve(
  cluster: RunningCluster,
  control: TimedFaults['control'],
  print: Print,
  stopSignal: AbortSignal,
): Promise<boolean> {
  const { consoleUrl, token } = cluster.console;
  const socket = new WebSocket(`${consoleUrl.replace(/^http/, 'ws')}/agent`, {
    headers: { authorization: `Bearer ${token}` },
    perMessageDeflate: false,
  });
  const close = (): void => socket.close(goingAwayCode);
  stopSignal.addEventListener('abort', close, { once: true });
  let wasConnected = false;
  socket.on('open', () => {
    wasConnected = true;
    print(
      `the console can now ${processCommands.join(', ')} the containers of the ${cluster.name}; press Ctrl-C to stop`,
    );
  });
  const requests = serveConsoleRequests(
    async (command, node, ...rest) => {
      const result = await control(command, node, ...rest).catch(({ message }: Error) => ({
        ok: false,
        error: message,
      }));
      print(`${command} ${node}: ${result.ok ? 'done' : result.error}`);
      return result;
    },
    (message) => socket.send(JSON.stringify(message), () => undefined),
  );
  socket.on('message', (data) => requests.handleMessage(parseJson(String(data))));
  socket.once('close', requests.handleClose);
  return new Promise((resolve, reject) => {
    socket.once('unexpected-response', (_, { statusCode }) => {
      reject(new Failure(`the console refused the agent (status ${statusCode})`));
      socket.terminate();
    });
    socket.on('error', () => undefined);
    socket.once('close', (code) => {
      stopSignal.removeEventListener('abort', close);
      if (wasConnected && code === replacedCode) reject(new Failure('another agent replaced this one'));
      else resolve(wasConnected);
    });
  });
}
