/** The commands that the console and the web UI suggest fit the runtime. */
import { expect, it } from 'vitest';
import { containerCommand, endPauseCommand } from '../../../../shared/monitor/frames/shell-commands.ts';

const swarm = { name: 'swarm', stack: 'lab' } as const;
const kubernetes = { name: 'kubernetes', namespace: 'lab', pods: { master: 'node-4' } } as const;

it.each([
  [swarm, 'docker service scale lab_master=0', 'docker service update --force --replicas 1 lab_master'],
  [
    kubernetes,
    'kubectl -n lab exec node-4 -- /etc/lockstep/control.sh kill',
    'kubectl -n lab exec node-4 -- /etc/lockstep/control.sh restart',
  ],
] as const)('kills and restarts a node of %j', (orchestrator, ...expected) =>
  expect([
    containerCommand(orchestrator, 'kill', 'master'),
    containerCommand(orchestrator, 'restart', 'master'),
  ]).toEqual(expected),
);

it.each([swarm, kubernetes])('no command for $name is one of Compose', (orchestrator) => {
  const commands = (['kill', 'wipe', 'stop', 'restart', 'pause', 'resume'] as const).map((name) =>
    containerCommand(orchestrator, name, 'master'),
  );
  for (const command of [...commands, endPauseCommand(orchestrator, 'master')])
    expect(command).toMatch(
      orchestrator === swarm ? /^docker (?!compose).*lab_master/ : /^kubectl -n lab exec node-4 /,
    );
});
