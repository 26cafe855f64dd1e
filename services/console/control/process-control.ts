/**
 * Kills, restarts, pauses and resumes a node's process. A command goes to the launcher (the `lockstep up` process) if
 * there is one. Otherwise it goes to the agent (`lockstep agent`, on the Docker host), or else to the node itself if
 * the node can execute it. If none of the three can execute the command, the error contains a shell command for the
 * user to run.
 */

import { type Duration, later, type TrueTime } from '../../../shared/core/time.ts';
import {
  type ProcessCommandName,
  processCommands,
  recordProcessFault,
  undoCommands,
} from '../../../shared/monitor/commands/process-commands.ts';
import type { Result } from '../../../shared/monitor/commands/results.ts';
import type { CommandExecutor } from '../../../shared/monitor/frames/live-frames.ts';
import { containerCommand, endPauseCommand, type Orchestrator } from '../../../shared/monitor/frames/shell-commands.ts';
import type { Monitor } from '../../../shared/monitor/monitor.ts';
import type { NodeRecord } from '../../../shared/monitor/nodes/node-record.ts';
import { maxFaultDuration } from '../../../shared/runtime/faults/types.ts';

const askToRun = (shellCommand: string, reason = ''): Result => ({
  ok: false,
  error: `${reason}run: ${shellCommand}`,
  shellCommand,
});

/** Executes a process command, and undoes it after the duration `lasts`. */
export type RunProcessCommand = (verb: ProcessCommandName, node: string, lasts?: Duration) => Promise<Result>;

export interface NodeReply extends Result {
  /** The command did not reach the node, or got no reply. Any other error is the node's own. */
  readonly isUndelivered?: true;
}

/** Sends a command to the node itself. */
export type SendCommand = (node: NodeRecord, verb: string, args: readonly (string | number)[]) => Promise<NodeReply>;

export interface ProcessControl {
  /** Returns how each command would be executed now. */
  executors(): Readonly<Record<ProcessCommandName, CommandExecutor>>;
  act(verb: ProcessCommandName, node: NodeRecord, lasts?: Duration): Promise<Result>;
}

/** The commands that a node in a container can execute on itself. */
const selfCommands: readonly ProcessCommandName[] = ['kill', 'restart', 'pause'];

const restartRetryMs = 500;
const maxRestartRetries = 20;

/** `launcher` is `undefined` if there is no launcher. `agent` returns `undefined` while no agent is connected. */
export function createProcessControl(
  monitor: Monitor,
  nowUs: () => number,
  sendCommand: SendCommand,
  launcher: RunProcessCommand | undefined,
  agent: () => RunProcessCommand | undefined,
  orchestrator?: Orchestrator,
): ProcessControl {
  const executorOf = (verb: ProcessCommandName): CommandExecutor => {
    if (launcher !== undefined) return 'launcher';
    if (agent() !== undefined) return 'hands';
    return monitor.runtime === 'docker' && selfCommands.includes(verb) ? 'inside' : 'line';
  };

  function manualCommandError(verb: ProcessCommandName, node: string): Result {
    if (monitor.runtime !== 'docker')
      return { ok: false, error: `cannot ${verb} a node: the nodes were not started by \`lockstep up\`` };
    const endsOwnPause = verb === 'resume' && monitor.activeFaults.isPaused(node);
    return askToRun(endsOwnPause ? endPauseCommand(orchestrator, node) : containerCommand(orchestrator, verb, node));
  }

  async function execute(verb: ProcessCommandName, node: NodeRecord, lasts: Duration | undefined): Promise<Result> {
    const act = launcher ?? agent();
    if (act !== undefined) return act(verb, node.name, lasts);
    if (executorOf(verb) === 'line') return manualCommandError(verb, node.name);
    if (monitor.activeFaults.isPaused(node.name))
      return askToRun(
        endPauseCommand(orchestrator, node.name),
        `${node.name} is paused and cannot receive commands. To resume it, `,
      );
    const send = (): Promise<Result> => sendCommand(node, verb, lasts === undefined ? [] : [`${lasts}us`]);
    const wasKilled = monitor.activeFaults.isKilled(node.name);
    let result = await send();
    // After a `kill` command, the node takes a moment to listen again. Retry until it responds.
    for (
      let retriesLeft = maxRestartRetries;
      verb === 'restart' && !result.ok && retriesLeft > 0 && monitor.activeFaults.isKilled(node.name);
      retriesLeft -= 1
    ) {
      await new Promise((resolve) => setTimeout(resolve, restartRetryMs));
      if (monitor.activeFaults.isKilled(node.name)) result = await send();
    }
    // On a busy machine the answer can come too late, although the node has started again.
    if (verb === 'restart' && wasKilled && node.connected && !monitor.activeFaults.isKilled(node.name))
      return { ok: true };
    // A node restarts itself from inside its container. If that failed, the container is not running, and the user must
    // start it.
    return verb === 'restart' && !result.ok ? manualCommandError(verb, node.name) : result;
  }

  return {
    executors: () =>
      Object.fromEntries(processCommands.map((verb) => [verb, executorOf(verb)])) as Record<
        ProcessCommandName,
        CommandExecutor
      >,
    async act(verb, node, requestedDuration) {
      // If the node pauses itself (`inside`), there is no default duration. No command can end such a pause early, so
      // the user must state a duration.
      const lasts =
        requestedDuration ??
        (undoCommands[verb] !== undefined && !(verb === 'pause' && executorOf(verb) === 'inside')
          ? maxFaultDuration
          : undefined);
      const result = await execute(verb, node, lasts);
      if (result.ok)
        recordProcessFault(monitor, verb, node.name, lasts === undefined ? null : later(nowUs() as TrueTime, lasts));
      return result;
    },
  };
}
