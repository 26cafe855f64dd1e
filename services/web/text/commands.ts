/** Shell commands that a viewer can copy into a terminal to kill or restart a node. */
import type { WorldName } from '../../console/protocol/live-frames.ts';

export const lineFor = (runtime: WorldName, command: 'kill' | 'restart', node: string): string =>
  runtime === 'docker' ? `docker compose ${command === 'restart' ? 'start' : command} ${node}` : `npx lockstep ${command} ${node}`;
