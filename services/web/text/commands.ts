/** Shell commands that a viewer can copy into a terminal. */
import type { HelloFrame } from '../../../shared/monitor/frames/live-frames.ts';
import { containerCommand } from '../../../shared/monitor/frames/shell-commands.ts';

type Runtime = Pick<HelloFrame, 'world' | 'orchestrator'> | undefined;

/**
 * Say this wherever a text shows `npx lockstep`. In another folder, npx would download the package `lockstep` from npm,
 * which is a different program.
 */
export const inLockstepFolder = 'in the folder where Lockstep is installed';

/** Where to type `command`. Docker Compose also needs that folder, for its file. */
export const placeOf = (command: string): string =>
  /^(?:npx|docker compose) /.test(command) ? inLockstepFolder : 'in a terminal';

export function shellCommandFor(runtime: Runtime, command: 'kill' | 'restart', node: string): string {
  if (runtime?.world !== 'docker') return `npx lockstep ${command} ${node}`;
  const isComposeStart = runtime.orchestrator === undefined && command === 'restart';
  return isComposeStart ? `docker compose start ${node}` : containerCommand(runtime.orchestrator, command, node);
}
