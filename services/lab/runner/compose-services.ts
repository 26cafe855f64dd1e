/**
 * Assigns the nodes of a scenario to the services of the Compose file. The services have the names and ids of the
 * default cluster's nodes.
 */
import type { Scenario } from '../../../shared/scenarios/scenario.ts';
import { cannotStart } from '../../common/cli/failure.ts';
import { clusterOf } from '../../launcher/cluster.ts';

/** The Compose file has ten members. Five of them are in the Compose profile `ten`. */
const services = clusterOf(10);

/**
 * Returns a function from the name of a node to its service. A node runs in the service of its own name, in any letter
 * case. Any other node gets a free service, if possible one of its role.
 */
export function assignServices({ name: scenarioName, nodes }: Scenario): (node: string) => string {
  if (nodes.length > services.length)
    throw cannotStart(
      `${scenarioName} has ${nodes.length} nodes, but --on docker runs at most ${services.length}: use --on processes`,
    );
  const free = new Set(services.filter((service) => !nodes.some(({ name }) => name.toLowerCase() === service.name)));
  const assigned = new Map<string, string>();
  for (const { name, role } of nodes) {
    const own = services.find((service) => service.name === name.toLowerCase());
    const service = own ?? [...free].find((each) => each.role === role) ?? [...free][0];
    if (service === undefined) continue;
    free.delete(service);
    assigned.set(name, service.name);
  }
  return (node) => assigned.get(node) ?? node;
}
