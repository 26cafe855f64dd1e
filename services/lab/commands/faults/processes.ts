/** `lockstep kill`, `restart`, `pause` and related commands. They control a node from outside, whether it is a process or a container. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from 'commander';
import { describeNodeFault } from '../../../../shared/faults/descriptions.ts';
import { undoActionOf } from '../../../../shared/faults/types.ts';
import type { Duration } from '../../../../shared/time.ts';
import type { ProcessCommandName } from '../../../console/control/process-control.ts';
import type { RunningCluster } from '../../client/find.ts';
import { Failure, usageFailure } from '../../failure.ts';
import { createInterruptSignal } from '../../interrupts.ts';
import { addLiveOptions, type LiveFlags, runOnCluster } from '../live.ts';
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

export function registerProcessCommands(program: Command): void {
  for (const [commandName, description] of Object.entries(descriptions) as [ProcessCommandName, string][]) {
    const command = program.command(commandName).description(description).argument('<node>', 'the name or the id of a node, or console');
    if (timedCommands.includes(commandName)) command.option('--for <time>', 'wait this long, up to ten minutes, then undo the fault');
    addLiveOptions(command.addHelpText('before', examples(commandName))).action((_: string, flags: LiveFlags) => {
      const typed = parseCommandLine<ProcessCommandName>(command);
      const duration = 'lasts' in typed ? typed.lasts : undefined;
      return runOnCluster(flags, async (cluster, logProgress) => {
        const node = cluster.nameOf(typed.node);
        if (commandName === 'wipe' && node === 'console') throw usageFailure('the console has no persisted state to wipe');
        const fault = { ...typed, node };
        await controlNode(cluster, commandName, node, duration);
        const undo = undoActionOf(fault);
        if (undo === undefined || duration === undefined || cluster.undoTimedFaults === undefined)
          return { fields: { verb: commandName, node }, text: `${node} ${describeNodeFault(fault)}` };
        logProgress(`${node} ${describeNodeFault(fault)}`);
        await sleepUntilInterrupted(duration);
        const [expiry] = await cluster.undoTimedFaults();
        if (expiry?.ok === false) throw new Failure(expiry.error ?? `${undo.verb} ${node} failed`);
        const outcome = expiry?.remains
          ? `stays ${commandName === 'pause' ? 'paused' : 'down'}: another fault lasts longer`
          : describeNodeFault(undo);
        return { fields: { verb: commandName, node, lastedUs: duration }, text: `${node} ${outcome}` };
      });
    });
  }
}

async function controlNode(cluster: RunningCluster, commandName: ProcessCommandName, node: string, duration?: Duration): Promise<void> {
  const { ok, error } = await cluster.control(commandName, node, duration);
  if (!ok) throw new Failure(error ?? `${commandName} ${node} failed`);
}

/** An interrupt, such as Ctrl-C, ends the wait but not the process, so the caller still undoes the fault. */
async function sleepUntilInterrupted(duration: Duration): Promise<void> {
  await sleep(duration / 1_000, undefined, { signal: createInterruptSignal() }).catch(() => undefined);
}

const examples = (commandName: ProcessCommandName): string => `
Examples:
  npx lockstep ${commandName} master${timedCommands.includes(commandName) ? ' --for 5s' : ''}
  npx lockstep ${commandName} 3
  npx lockstep ${commandName} kmc --json
`;
