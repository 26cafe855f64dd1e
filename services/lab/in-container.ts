/**
 * What cannot work in the container of the Compose service `lockstep`, and what to do instead. That container has no
 * access to Docker, publishes no port, and has none of the user's files.
 */
import type { Command } from 'commander';
import { usageFailure } from '../common/cli/failure.ts';

/** Only that service sets this variable. */
export const isInContainer = (env: NodeJS.ProcessEnv): boolean => Boolean(env.LOCKSTEP_CONSOLE);

const advice: Readonly<Record<string, string>> = {
  up: 'This container cannot start a cluster that your browser can open. Type: docker compose up',
  agent: "This container has no access to Docker. The web UI's buttons work without the agent.",
  compose:
    'This container has no Compose file, so only --env works. For 6 to 10 members, copy the lines of this command into the file .env:\n  npx lockstep compose --nodes 8 --env',
  new: 'This container cannot write your files. Open Code in the web UI, which has the same skeletons.',
};

const onDocker =
  'This container has no access to Docker. Use --on processes, which runs real nodes inside this container.';

function findObstacle(command: Command): string | undefined {
  const { on, env } = command.opts();
  if (on === 'docker') return onDocker;
  // `new` can write to a mounted folder.
  const canWork = command.name() === 'new' || (command.name() === 'compose' && env === true);
  return canWork ? undefined : advice[command.name()];
}

/** Refuses the commands that cannot work, and begins their help with the same advice. */
export function adaptToContainer(program: Command): void {
  program.addHelpText('beforeAll', ({ command }) => advice[command.name()] ?? '');
  program.hook('preAction', (_, command) => {
    const obstacle = findObstacle(command);
    if (obstacle !== undefined) throw usageFailure(obstacle);
  });
}
