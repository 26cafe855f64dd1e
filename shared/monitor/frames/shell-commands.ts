/**
 * The shell commands that control a node in a container from outside. The console's log, its errors and the web UI
 * suggest them.
 */

type Command = 'kill' | 'wipe' | 'stop' | 'restart' | 'pause' | 'resume';

/** The system that runs the containers on several hosts. Without one, Docker Compose runs them. */
export type Orchestrator =
  | { readonly name: 'swarm'; readonly stack: string }
  /** `pods` has the pod of each node, by the node's name. */
  | { readonly name: 'kubernetes'; readonly namespace: string; readonly pods: Readonly<Record<string, string>> };

/** The path of kubernetes/base/control.sh in a node's pod. */
export const podControlScript = '/etc/lockstep/control.sh';

/** A pod's DNS name starts with the name of the pod, as in `node-4.nodes`. */
export const podOf = (host: string): string => host.replace(/\..*/, '');

/** These do not use `npx lockstep`, because a Compose cluster may have come without the package. */
const composeCommands: Readonly<Record<Command, (node: string) => string>> = {
  kill: (node) => `docker compose kill ${node}`,
  wipe: (node) =>
    `docker compose kill ${node}, and then: docker compose run --rm --no-deps ${node} find /var/lib/lockstep -mindepth 1 -delete`,
  stop: (node) => `docker compose stop ${node}`,
  restart: (node) => `docker compose restart ${node}`,
  pause: (node) => `docker compose pause ${node}`,
  resume: (node) => `docker compose unpause ${node}`,
};

/** The container of a Swarm service, for a command on the host that runs it. */
const swarmContainer = (service: string): string => `$(docker ps -q -f label=com.docker.swarm.service.name=${service})`;

/** Swarm replaces a container that was killed, so a node stays down only while its service has no replica. */
const swarmCommands: Readonly<Record<Command, (service: string) => string>> = {
  kill: (service) => `docker service scale ${service}=0`,
  wipe: (service) =>
    `docker service scale ${service}=0 && docker run --rm -v ${service}-state:/state \${LOCKSTEP_IMAGE:-lockstep/node:dev} find /state -mindepth 1 -delete`,
  stop: (service) => `docker service scale ${service}=0`,
  restart: (service) => `docker service update --force --replicas 1 ${service}`,
  pause: (service) => `docker pause ${swarmContainer(service)}`,
  resume: (service) => `docker unpause ${swarmContainer(service)}`,
};

export function containerCommand(orchestrator: Orchestrator | undefined, command: Command, node: string): string {
  if (orchestrator === undefined) return composeCommands[command](node);
  if (orchestrator.name === 'swarm') return swarmCommands[command](`${orchestrator.stack}_${node}`);
  return `kubectl -n ${orchestrator.namespace} exec ${orchestrator.pods[node]} -- ${podControlScript} ${command}`;
}

/**
 * The command that ends a pause that the node began itself. It kills the helper process that the paused node waits for.
 * The image has `kill` only in its shell, and `$(...)` cannot be quoted for all shells of the host.
 */
export function endPauseCommand(orchestrator: Orchestrator | undefined, node: string): string {
  if (orchestrator?.name === 'kubernetes') return containerCommand(orchestrator, 'resume', node);
  const exec =
    orchestrator === undefined
      ? `docker compose exec ${node}`
      : `docker exec ${swarmContainer(`${orchestrator.stack}_${node}`)}`;
  return `${exec} sh -c "xargs -a /tmp/paused echo kill | sh"`;
}
