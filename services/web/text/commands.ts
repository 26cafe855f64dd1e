/** The lines a viewer may copy into a terminal: the page itself kills nobody. */
import type { WorldName } from '../../console/protocol/live-frames.ts';

export const lineFor = (world: WorldName, verb: 'kill' | 'restart', node: string): string =>
  world === 'docker' ? `docker compose ${verb === 'restart' ? 'start' : verb} ${node}` : `npx lockstep ${verb} ${node}`;
