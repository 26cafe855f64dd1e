/**
 * Generates the Compose file for any number of members. The checked-in docker-compose.yml is the template: only the
 * members, their volumes, CLUSTER and the timer intervals of a large cluster change. With `members: 5` and `spare: 5`,
 * the result equals the checked-in file.
 */
import { join } from 'node:path';
import { type Document, isScalar, Pair, Scalar, visit } from 'yaml';
import { clusterOf, type LabNode } from '../../launcher/cluster.ts';
import { liveElectionTimeout } from '../../launcher/scaled-intervals.ts';
import {
  mappingAt,
  membersOf,
  parseTemplate,
  printTemplate,
  replaceMembers,
  setIntervals,
  setScalar,
  volumeName,
} from './template.ts';

interface Size {
  readonly members: number;
  /** The number of additional members that start only with the Compose profile `ten`, or with that of their name. */
  readonly spare?: number;
}

/** Every container listens on this port. */
const port = 4100;

/** Formats the value of `CLUSTER`. */
export const formatClusterVariable = (nodes: readonly LabNode[]): string =>
  nodes.map(({ id, name, role }) => `${id}=${name}${role === 'member' ? '' : `:${role}`}@${name}:${port}`).join(',');

/** The checked-in file has five members that always start, and five more in profiles. */
const checkedInSize = { members: 5, spare: 5 };

/** The lines of a file .env for this number of members. Up to ten, they make the checked-in file start that many. */
export function formatEnvFile(members: number): string {
  const isInFile = members <= checkedInSize.members + checkedInSize.spare;
  const profiles = isInFile ? membersOf(members).slice(checkedInSize.members) : [];
  const cluster = `CLUSTER=${formatClusterVariable(clusterOf(members))}\n`;
  if (profiles.length === 0) return cluster;
  const { ELECTION_OK_MIN_MS } = liveElectionTimeout(members);
  return `COMPOSE_PROFILES=${profiles.map(({ name }) => name).join(',')}\n${cluster}ELECTION_OK_MIN_MS=${ELECTION_OK_MIN_MS}\n`;
}

export function generateComposeFile(checkedIn: string, { members, spare = 0 }: Size): string {
  const document = parseTemplate(checkedIn);
  const nodes = membersOf(members + spare);
  setScalar(document, ['x-env', 'CLUSTER'], `\${CLUSTER:-${formatClusterVariable(clusterOf(members))}}`);
  setIntervals(document, members, spare);
  removeProfileComments(document, nodes.slice(0, members));
  replaceMembers(document, nodes, (service, node, index) => {
    setScalar(service, ['hostname'], node.name);
    setScalar(service, ['volumes', 1], `${volumeName(node)}:/var/lib/lockstep`);
    if (index >= members)
      service.items.splice(
        1,
        0,
        new Pair(new Scalar('profiles'), document.createNode(['ten', node.name], { flow: true })),
      );
  });
  return printTemplate(document);
}

/**
 * In the template, the comment above a member of a Compose profile describes that profile. A member in `alwaysStarted`
 * has no profile in the result, so its comment is removed.
 */
function removeProfileComments(document: Document, alwaysStarted: readonly LabNode[]): void {
  for (const { key } of mappingAt(document, 'services').items) {
    if (!document.hasIn(['services', key.value, 'profiles']) || !alwaysStarted.some(({ name }) => name === key.value))
      continue;
    key.commentBefore = null;
    key.spaceBefore = false;
  }
}

/** Makes the Compose file pull a published image, so that it needs no other file. */
export function withImage(text: string, image: string): string {
  const document = parseTemplate(text);
  setScalar(document, ['x-program', 'image'], image);
  mappingAt(document, 'x-program').delete('pull_policy');
  for (const key of ['build', 'pull_policy']) mappingAt(document, 'services', 'key').delete(key);
  return printTemplate(document);
}

/**
 * Makes the paths of the build context and the config files absolute, so that the Compose or stack file works in any
 * folder. Relative paths start at `folder`.
 */
export function withAbsolutePaths(text: string, folder: string): string {
  const document = parseTemplate(text);
  visit(document, {
    Pair(_, { key, value }) {
      if (!isScalar(key) || (key.value !== 'context' && key.value !== 'file')) return;
      if (!isScalar<string>(value) || !value.value.startsWith('.')) return;
      // Compose reads `$$` as a dollar sign.
      value.value = join(folder, value.value).replaceAll('$', () => '$$');
      value.type = Scalar.QUOTE_DOUBLE;
    },
  });
  return printTemplate(document);
}
