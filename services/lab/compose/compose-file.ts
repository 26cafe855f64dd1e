/**
 * The Compose file, for as many members as one likes. What holds for every size stands in the one that is checked in, and is taken from
 * there; the members and their volumes, and CLUSTER, by which all know each other, are written here. With five members, and five more in
 * the profile `ten`, it is the checked-in file itself.
 */
import { join } from 'node:path';
import { clusterOf, type LabNode } from '../launcher/cluster.ts';
import { stretched } from '../launcher/stretch.ts';

export interface Size {
  readonly members: number;
  /** So many more are there in the profile `ten`. */
  readonly spare?: number;
}

/** Every container listens on this port. */
const port = 4100;

/** As `CLUSTER` has it. */
export const clusterText = (nodes: readonly LabNode[]): string =>
  nodes.map(({ id, name, role }) => `${id}=${name}${role === 'member' ? '' : `:${role}`}@${name}:${port}`).join(',');

export function composeFile(checkedIn: string, { members, spare = 0 }: Size): string {
  const nodes = clusterOf(members + spare).filter(({ role }) => role === 'member');
  const [everyDay, further] = [nodes.slice(0, members), nodes.slice(members)];
  const blocks = [...everyDay.map((node) => block(node)), ...(spare === 0 ? [] : [`\n${aboutTen}`, ...further.map((node) => block(node, 'ten'))])];
  const parts: readonly Part[] = [
    [/(?<=CLUSTER: &cluster "\$\{CLUSTER:-)[^}]*/, clusterText(clusterOf(members))],
    [/(?<=\n) {2}kmc:\n[\s\S]*?(?=\n {2}# Devices follow)/, blocks.join('')],
    [/(?<=\n) {2}kmc-state: \{\}\n[\s\S]*?(?= {2}mobile-state)/, nodes.map(({ name }) => `  ${name}-state: {}\n`).join('')],
  ];
  const stretch = Object.entries(stretched(members + spare)?.env ?? {});
  const slower = stretch.map(([name, ms]) => [new RegExp(`(?<=\\n  ${name}:)(?=\\n)`), ` "\${${name}:-${ms}}"`] as const);
  return remade('docker-compose.yml', checkedIn, [...parts, ...slower]);
}

const aboutTen = `  # Profile \`ten\`: five more members, as the lab sheet's elections want them. They must be named in CLUSTER, as in ten.env.\n`;

const block = ({ id, name, offsetMs, driftPpm }: LabNode, profile?: string): string => `  ${name}:
    <<: [*hardened, *program, *peer]
${profile === undefined ? '' : `    profiles: [${profile}]\n`}    volumes: ["cluster-key:/run/lockstep:ro", "${name}-state:/var/lib/lockstep"]
    environment: {<<: [*env, *clock], NODE_ID: "${id}", NODE_NAME: ${name}, OFFSET_MS: "${offsetMs}", DRIFT_PPM: "${driftPpm}"}
`;

type Part = readonly [part: RegExp, by: string];

/** The file that is checked in, with these parts of it written anew. */
export function remade(file: string, checkedIn: string, parts: readonly Part[]): string {
  return parts.reduce((text, [part, by]) => {
    if (!part.test(text)) throw new Error(`${file} has no ${part}`);
    return text.replace(part, () => by);
  }, checkedIn);
}

/** Resolves the build context and the config files of a Compose or stack file against `folder`, so that the file works in any other folder. */
export const withAbsolutePaths = (text: string, folder: string): string =>
  // Compose reads `$$` as a dollar sign.
  text.replace(/(?<=\{(?:context|file): )\.[^,}]*/g, (path) => JSON.stringify(join(folder, path).replaceAll('$', () => '$$')));
