/**
 * `lockstep kill`, `restart`, `pause` and related commands. They control a node from outside, whether it is a process
 * or a container.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from 'commander';
import { describeDuration } from '../../../../shared/core/text/duration.ts';
import { findNode, listChoices } from '../../../../shared/core/text/names.ts';
import type { Duration } from '../../../../shared/core/time.ts';
import { entryWithinUs, holderWord, meansHolder } from '../../../../shared/monitor/commands/holder.ts';
import type { ProcessCommandName } from '../../../../shared/monitor/commands/process-commands.ts';
import { explainNodeFault } from '../../../../shared/runtime/faults/descriptions.ts';
import { undoActionOf } from '../../../../shared/runtime/faults/types.ts';
import { Failure, usageFailure } from '../../../common/cli/failure.ts';
import { createInterruptSignal } from '../../../common/cli/interrupts.ts';
import { fetchState, sendCommand } from '../../client/console-client.ts';
import type { RunningCluster } from '../../client/find.ts';
import { addLiveOptions, type LiveFlags } from '../../client/open.ts';
import { type CommandOutput, isLeaderWord, requireNodeView, runOnCluster } from '../live.ts';
import { parseCommandLine } from '../parse-command-line.ts';

const descriptions: Readonly<Record<ProcessCommandName, string>> = {
  kill: 'kill a node immediately, as a power cut would',
  wipe: 'kill a node and erase its persisted state',
  stop: 'shut a node down gracefully',
  restart: 'restart a node, whether it is running or down',
  pause: 'pause a node without notifying the others',
  resume: 'resume a paused node',
};
const timedCommands: readonly ProcessCommandName[] = ['kill', 'wipe', 'pause'];
const targetWords: Readonly<Partial<Record<ProcessCommandName, string>>> = {
  kill: 'leader, holder (of the lock), ',
  resume: '',
};

export function registerProcessCommands(program: Command): void {
  for (const [commandName, description] of Object.entries(descriptions) as [ProcessCommandName, string][]) {
    const command = program
      .command(commandName)
      .description(description)
      .argument('<node>', `the name or the id of a node, ${targetWords[commandName] ?? 'leader, '}or console`);
    if (timedCommands.includes(commandName))
      command.option('--for <time>', 'wait this long, up to ten minutes, then undo the fault');
    addLiveOptions(command.addHelpText('before', examples(commandName))).action((_: string, flags: LiveFlags) => {
      const typed = parseCommandLine<ProcessCommandName>(command);
      const duration = 'lasts' in typed ? typed.lasts : undefined;
      return runOnCluster(flags, async (cluster, logProgress) => {
        if (commandName === 'kill' && meansHolder(await cluster.listNodes(), typed.node))
          return killHolder(cluster, duration);
        const node = await resolveTarget(cluster, commandName, typed.node);
        if (commandName === 'wipe' && node === 'console')
          throw usageFailure('the console has no persisted state to wipe');
        const fault = { ...typed, node };
        await controlNode(cluster, commandName, node, duration);
        const undo = undoActionOf(fault);
        if (undo === undefined || duration === undefined || cluster.undoTimedFaults === undefined)
          return { fields: { verb: commandName, node }, text: `${node} ${explainNodeFault(fault)}` };
        logProgress(`${node} ${explainNodeFault(fault)}`);
        await sleepUntilInterrupted(duration);
        const [expiry] = await cluster.undoTimedFaults();
        if (expiry?.ok === false) throw new Failure(expiry.error ?? `${undo.verb} ${node} failed`);
        const outcome = expiry?.remains
          ? `stays ${commandName === 'pause' ? 'paused' : 'down'}: another fault lasts longer`
          : explainNodeFault(undo).toString();
        return { fields: { verb: commandName, node, lastedUs: duration }, text: `${node} ${outcome}` };
      });
    });
  }
}

/**
 * Returns the name of the node to act on. Only the word `leader` needs the console. After `kill leader` or
 * `pause leader` another node leads, so `restart leader` and `resume leader` would not undo the fault.
 */
async function resolveTarget(
  cluster: Pick<RunningCluster, 'listNodes' | 'console'>,
  commandName: ProcessCommandName,
  text: string,
): Promise<string> {
  const nodes = await cluster.listNodes();
  const found = findNode(nodes, text);
  if (found !== undefined) return found.name;
  if (!isLeaderWord(text))
    throw usageFailure(`there is no node ${text}: use one of ${nodes.map(({ name }) => name).join(', ')}`);
  const state = await fetchState(cluster.console);
  const down = state.nodes
    .filter(({ role, up }) => role === 'member' && !up)
    .map(({ name }) => `${commandName} ${name}`);
  const advice = down.length === 0 ? 'name the node' : `write ${listChoices(down)}`;
  if (commandName === 'resume') throw usageFailure(`a paused node is no longer the leader: ${advice}`);
  if (commandName === 'restart' && down.length > 0)
    throw new Failure(`a node that is down is no longer the leader: ${advice}, or name another node`);
  return requireNodeView(state, text).name;
}

/** The wait for an entry, and then for the kill. */
const holderTimeoutMs = entryWithinUs / 1_000 + 30_000;

/** Only the console can catch a member inside. The cluster then ends a timed kill by itself. */
async function killHolder(cluster: RunningCluster, duration: Duration | undefined): Promise<CommandOutput> {
  const args = [holderWord, ...(duration === undefined ? [] : [`${duration}us`])];
  const command = { id: crypto.randomUUID(), verb: 'kill', args };
  const {
    ok,
    holder: node,
    error = 'kill holder failed',
  } = await sendCommand(cluster.console, command, holderTimeoutMs);
  if (!ok) throw new Failure(error);
  const restart = duration === undefined ? '' : `, and starts again in ${describeDuration(duration)}`;
  return { fields: { verb: 'kill', node }, text: `${node} was killed in the critical section${restart}` };
}

async function controlNode(
  cluster: RunningCluster,
  commandName: ProcessCommandName,
  node: string,
  duration?: Duration,
): Promise<void> {
  const { ok, error } = await cluster.control(commandName, node, duration);
  if (!ok) throw new Failure(error ?? `${commandName} ${node} failed`);
  if (commandName === 'pause' && cluster.runtime !== 'processes' && node !== 'console') void reportPause(cluster, node);
}

const reportTimeoutMs = 2_000;

/** Otherwise the console would call the node unreachable. The pause is valid even if the console does not answer. */
async function reportPause(cluster: RunningCluster, node: string): Promise<void> {
  const command = { id: `pause-${process.pid}-${Date.now()}`, verb: 'pause', args: [node], done: true };
  await sendCommand(cluster.console, command, reportTimeoutMs).catch(() => undefined);
}

/** An interrupt, such as Ctrl-C, ends the wait but not the process, so the caller still undoes the fault. */
async function sleepUntilInterrupted(duration: Duration): Promise<void> {
  await sleep(duration / 1_000, undefined, { signal: createInterruptSignal() }).catch(() => undefined);
}

const examples = (commandName: ProcessCommandName): string => `
Examples:
  npx lockstep ${commandName} master${timedCommands.includes(commandName) ? ' --for 5s' : ''}
  npx lockstep ${commandName} ${commandName === 'kill' ? holderWord : 3}
  npx lockstep ${commandName} kmc --json
`;
