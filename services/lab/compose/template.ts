/**
 * Reads, edits and prints the checked-in Compose and Docker Swarm stack files. They are edited as YAML documents, not
 * as plain objects, so that their anchors and comments are kept.
 */

import { type Document, isMap, isScalar, type Node, Pair, Scalar, visit, type YAMLMap } from 'yaml';
import { parseYaml } from '../../../shared/scenarios/file/yaml.ts';
import { clusterOf, formatDrift, type LabNode, maxLabMembers } from '../../launcher/cluster.ts';
import { liveElectionTimeout, scaleIntervals } from '../../launcher/scaled-intervals.ts';

export type Mapping = YAMLMap<Scalar<string>, Node>;

export function parseTemplate(text: string): Document {
  // The failsafe schema keeps each scalar as it is written. The default schema would print the octal file mode 0400 as
  // 400.
  const document = parseYaml(text, { schema: 'failsafe' });
  visit(document, { Map: (_, map) => attachCommentsToKeys(map, text) });
  return document;
}

export const printTemplate = (document: Document): string =>
  document.toString({ lineWidth: 0, flowCollectionPadding: false });

/**
 * The parser attaches two kinds of comment to the wrong place. A comment above the first key goes to the whole mapping,
 * and a comment below an empty value goes to that value. This function moves each such comment to the key that it
 * describes, so that it is printed there.
 */
function attachCommentsToKeys(map: YAMLMap, text: string): void {
  for (const [i, { key }] of map.items.entries()) {
    if (!isScalar(key)) continue;
    const previous = map.items[i - 1]?.value;
    if (i === 0 && map.commentBefore) {
      key.commentBefore = map.commentBefore;
      map.commentBefore = null;
    } else if (
      isScalar(previous) &&
      previous.source === '' &&
      previous.comment &&
      text[previous.range?.[0] ?? 0] !== '#'
    ) {
      key.commentBefore = previous.comment;
      previous.comment = null;
      // The parser also reports a blank line before this key, even if the text has none.
      key.spaceBefore = text.slice(previous.range?.[0], key.range?.[0]).includes('\n\n');
    }
  }
}

export function mappingAt(parent: Document | Mapping, ...path: readonly string[]): Mapping {
  const node = parent.getIn(path);
  if (!isMap<Scalar<string>, Node>(node)) throw new Error(`the template has no mapping at ${path.join('.')}`);
  return node;
}

/** Replaces an existing scalar, and keeps its anchor, its comments and its quotes. */
export function setScalar(parent: Document | Mapping, path: readonly (string | number)[], value: string): void {
  const node = parent.getIn(path, true);
  if (!isScalar(node)) throw new Error(`the template has no value at ${path.join('.')}`);
  node.value = value;
}

/**
 * Sets longer default timer intervals, such as HEARTBEAT_MS, for a large cluster. The user's environment still
 * overrides them.
 */
export function setIntervals(document: Document, members: number, spare = 0): void {
  for (const [name, ms] of Object.entries({
    ...liveElectionTimeout(members),
    ...scaleIntervals(members + spare)?.env,
  })) {
    const value = new Scalar(`\${${name}:-${ms}}`);
    value.type = Scalar.QUOTE_DOUBLE;
    mappingAt(document, 'x-env').add(new Pair(new Scalar(name), value), true);
  }
}

export const membersOf = (count: number): readonly LabNode[] =>
  clusterOf(count).filter(({ role }) => role === 'member');

export const volumeName = ({ name }: LabNode): string => `${name}-state`;

/**
 * Replaces the member services and their volumes. Each new service is a copy of the template's first member, with the
 * node's own environment. `customise` then makes the changes that differ between a Compose file and a stack file.
 */
export function replaceMembers(
  document: Document,
  nodes: readonly LabNode[],
  customise: (service: Mapping, node: LabNode, index: number) => void,
): void {
  const possible = membersOf(maxLabMembers);
  const services = mappingAt(document, 'services');
  const first = mappingAt(document, 'services', possible[0]?.name ?? '');
  const entries = nodes.map((node, index) => {
    const service = first.clone() as Mapping;
    const environment = {
      NODE_ID: node.id,
      NODE_NAME: node.name,
      OFFSET_MS: node.offsetMs,
      DRIFT_PPM: formatDrift(node),
    };
    for (const [name, value] of Object.entries(environment)) setScalar(service, ['environment', name], `${value}`);
    customise(service, node, index);
    return [node.name, service] as const;
  });
  replaceEntries(services, new Set(possible.map(({ name }) => name)), entries);
  const volumes = nodes.map((node) => [volumeName(node), document.createNode({}, { flow: true })] as const);
  replaceEntries(mappingAt(document, 'volumes'), new Set(possible.map(volumeName)), volumes);
}

/**
 * Removes the entries with `oldKeys`, and inserts `entries` where the first removed entry was. A key that is inserted
 * again keeps its comment.
 */
function replaceEntries(
  map: Mapping,
  oldKeys: ReadonlySet<string>,
  entries: readonly (readonly [key: string, value: Node])[],
): void {
  const keys = new Map(map.items.map(({ key }) => [key.value, key]));
  const position = map.items.findIndex(({ key }) => oldKeys.has(key.value));
  const pairs = entries.map(([name, value]) => new Pair(keys.get(name) ?? new Scalar(name), value));
  map.items = map.items.filter(({ key }) => !oldKeys.has(key.value)).toSpliced(position, 0, ...pairs);
}
