/** Shell commands that a viewer can copy into a terminal to kill or restart a node. */
import type { RuntimeName } from '../../console/protocol/live-frames.ts';

export const shellCommandFor = (runtime: RuntimeName, command: 'kill' | 'restart', node: string): string =>
  runtime === 'docker' ? `docker compose ${command === 'restart' ? 'start' : command} ${node}` : `npx lockstep ${command} ${node}`;
