/**
 * The client for the control server of the launcher (the `lockstep up` process), which kills, pauses and restarts the
 * processes of a cluster.
 */
import { parseJson } from '../../../shared/core/json.ts';
import { type ProcessCommandName, undoCommands } from '../../../shared/monitor/commands/process-commands.ts';
import { finishWithinMs } from '../../../shared/runtime/faults/types.ts';
import { Failure } from '../../common/cli/failure.ts';
import { sendRequest } from '../../common/net/request.ts';
import type { LauncherRequest } from '../../launcher/control-server.ts';
import type { RunFile } from '../../launcher/run-file.ts';
import type { ExpiryResult, TimedFaults } from '../../launcher/timed-faults.ts';

/** The launcher answers a `restart` only when the node listens on its port again, which may take a minute. */
const timeoutMsOf = ({ verb }: LauncherRequest): number => (verb === 'restart' ? finishWithinMs : 30_000);

/**
 * The launcher, not this client, ends each fault after its duration. Only the launcher also knows the faults that came
 * from the web UI.
 */
export function createLauncherClient(run: Pick<RunFile, 'line' | 'token'>): Omit<TimedFaults, 'expire'> {
  const timed = new Map<string, { readonly verb: ProcessCommandName; readonly deadline: number }>();
  return {
    async control(command, node, duration) {
      const result = await send(run, { verb: command, node, lasts: duration });
      const undo = undoCommands[command];
      if (result.ok && undo !== undefined && duration !== undefined)
        timed.set(node, {
          verb: undo,
          deadline: Math.max(Date.now() + duration / 1_000, timed.get(node)?.deadline ?? 0),
        });
      return result;
    },
    undoAll: () => Promise.all([...timed].map(([node, end]) => send(run, { ...end, node }))),
  };
}

async function send(
  { line: controlUrl, token }: Pick<RunFile, 'line' | 'token'>,
  request: LauncherRequest,
): Promise<ExpiryResult> {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  const answer = await sendRequest(controlUrl, {
    method: 'POST',
    headers,
    body: JSON.stringify(request),
    timeoutMs: timeoutMsOf(request),
  }).catch(() => {
    throw new Failure(`the \`lockstep up\` process of the cluster does not answer at ${controlUrl}`);
  });
  return (parseJson(answer.body) ?? {
    ok: false,
    error: `the \`lockstep up\` process answered with status ${answer.status}`,
  }) as ExpiryResult;
}
