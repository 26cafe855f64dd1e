/**
 * `lockstep agent`: runs on the Docker host, and stops, starts and pauses containers for the console.
 *
 * No container reaches the engine, and so a node can be killed and paused only as far as it can do that itself. While this runs, the
 * control room asks it instead: whole containers stop and start, and a node that is paused can be resumed early.
 */
import type { Command } from 'commander';
import { WebSocket } from 'ws';
import { backoffMs, clusterBackoff } from '../../../../shared/backoff.ts';
import type { ActedMessage, ActMessage } from '../../../console/control/act-line.ts';
import { outsideVerbs } from '../../../console/control/outside.ts';
import { type Cluster, findCluster } from '../../client/find.ts';
import type { Passing } from '../../client/passing.ts';
import { exitCodes, Failure, misused } from '../../failure.ts';
import { interruption } from '../../interrupts.ts';

const examples = `
Examples:
  npx lockstep agent
  npx lockstep agent --project lockstep
  npx lockstep kill master       the same by hand, one node at a time
`;

const ended = 1001;

export function registerHands(program: Command): void {
  program
    .command('agent')
    .alias('hands')
    .description('let the control room kill, restart, pause and resume containers, for as long as this runs')
    .addHelpText('before', examples)
    .option('--project <name>', 'containers of this Compose project, whichever folder started it (default: what this folder started)')
    .action(({ project }: { readonly project?: string }) => lend(project));
}

async function lend(project: string | undefined): Promise<void> {
  const cluster = findCluster(project);
  if (cluster.world !== 'docker') throw misused(`${cluster.name} runs as processes, and their launcher does this already`);
  const { act, undoTimedFaults } = cluster;
  const leave = interruption();
  for (let failures = 0; !leave.aborted; ) {
    const served = await serve(findCluster(project), act, leave);
    failures = served ? 0 : failures + 1;
    if (!leave.aborted) await pause(backoffMs(failures, Math.random, clusterBackoff), leave);
  }
  console.log('what is paused goes on, and what was killed for a while is started');
  await undoTimedFaults?.();
  process.exit(leave.reason === 'SIGTERM' ? exitCodes.held : exitCodes.interrupted);
}

/** Does what the control room asks until the line to it is lost; whether there was one. */
function serve(cluster: Cluster, act: Passing['act'], leave: AbortSignal, route = '/agent'): Promise<boolean> {
  const { consoleUrl, token } = cluster.console;
  const socket = new WebSocket(`${consoleUrl.replace(/^http/, 'ws')}${route}`, {
    headers: { authorization: `Bearer ${token}` },
    perMessageDeflate: false,
  });
  const close = (): void => socket.close(ended);
  leave.addEventListener('abort', close, { once: true });
  let served = false;
  socket.on('open', () => {
    served = true;
    console.log(`the control room can ${outsideVerbs.join(', ')} the containers of the ${cluster.name} now; Ctrl-C ends that`);
  });
  socket.on('message', async (data) => {
    const { id, verb, node, lasts } = JSON.parse(String(data)) as ActMessage;
    const result = await act(verb, node, lasts as Parameters<Passing['act']>[2]).catch((error: Error) => ({ ok: false, error: error.message }));
    console.log(`${verb} ${node}: ${result.ok ? 'done' : result.error}`);
    socket.send(JSON.stringify({ type: 'acted', id, ...result } satisfies ActedMessage), () => undefined);
  });
  return new Promise((resolve, reject) => {
    socket.once('unexpected-response', (_, { statusCode }) => {
      // A console of version 0.1.0 has only the route /hands.
      if (statusCode === 404 && route === '/agent') resolve(serve(cluster, act, leave, '/hands'));
      else reject(new Failure(`the console refused the agent (status ${statusCode})`));
      socket.terminate();
    });
    socket.on('error', () => undefined);
    socket.once('close', (code, reason) => {
      leave.removeEventListener('abort', close);
      if (served && code === ended && String(reason).startsWith('another')) reject(new Failure('another agent replaced this one'));
      else resolve(served);
    });
  });
}

const pause = (ms: number, leave: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    const timer = setTimeout(resolve, ms);
    leave.addEventListener('abort', () => resolve(clearTimeout(timer)), { once: true });
  });
