/**
 * Generates the Docker Swarm stack file for any number of members and hosts. The checked-in docker-stack.yml is the
 * template.
 */
import { clusterOf } from '../../launcher/cluster.ts';
import { formatClusterVariable } from './compose-file.ts';
import {
  membersOf,
  parseTemplate,
  printTemplate,
  replaceMembers,
  setIntervals,
  setScalar,
  volumeName,
} from './template.ts';

interface StackSize {
  readonly members: number;
  readonly hosts: number;
}

/** Assigns members to hosts round-robin, so that a failed host takes down as few members as possible. */
export function generateStackFile(checkedIn: string, { members, hosts }: StackSize): string {
  const document = parseTemplate(checkedIn);
  setScalar(document, ['x-env', 'CLUSTER'], formatClusterVariable(clusterOf(members)));
  setIntervals(document, members);
  replaceMembers(document, membersOf(members), (service, node, index) => {
    setScalar(service, ['volumes', 1, 'source'], volumeName(node));
    setScalar(service, ['deploy', 'placement', 'constraints', 0], `node.labels.lockstep == ${(index % hosts) + 1}`);
  });
  return printTemplate(document);
}
