/** The `nodes` field of a scenario file: a count, a list or a mapping. */
import { z } from 'zod';
import { nodeId } from '../../core/protocol.ts';
import { none, ppm } from '../../core/time.ts';
import type { Role } from '../../runtime/node/node.ts';
import type { ScenarioNode } from '../scenario.ts';
import {
  anyForm,
  choice,
  integer,
  list,
  type Mistake,
  mapping,
  mismatch,
  type Path,
  rate,
  scalar,
  signedDuration,
} from './values.ts';

/** Ids have four digits on the wire. */
const maxId = 9_999;
const namePattern = /^[A-Za-z][\w-]{0,31}$/;
const nameRule = 'a name of up to 32 ASCII letters, digits, - and _ that begins with a letter';
export const defaultNames = ['kmc', 'mit', 'tapmi', 'sols', 'master'];

const settings = {
  id: integer(0, maxId)
    .optional()
    .describe(
      'The highest member wins an election. Default: counted from 1, for devices from 101, for ledgers from 103.',
    ),
  role: choice(['member', 'device', 'ledger']).optional().describe('Default: member.'),
  offset: signedDuration.optional().describe('How far the clock is ahead of true time at the start. Default: 0ms.'),
  drift: rate(-1_000_000, 1e9).optional().describe('How much faster than true time the clock runs. Default: 0ppm.'),
};
const nodeSettings = mapping(settings);

/** A node as the file gives it, with its key or index under `nodes`. */
type NodeEntry = z.output<typeof nodeSettings> & { readonly name: string; readonly key: string | number };
export type NodeEntries = readonly NodeEntry[];

const nodeName = scalar(nameRule, { type: ['string', 'integer'], pattern: namePattern.source }, (text) => text);
const listItem = anyForm<Omit<NodeEntry, 'key'>>({
  scalar: nodeName.transform((name) => ({ name })),
  mapping: mapping({ name: nodeName, ...settings }),
});

function readCountOrNames(text: string): NodeEntries | undefined {
  if (/[a-z]/i.test(text) && text.includes(','))
    return text.split(',').map((name, key) => ({ name: name.trim(), key }));
  const count = /^\d+$/.test(text) ? Number(text) : 0;
  return count >= 1 && count <= maxId
    ? Array.from({ length: count }, (_, key) => ({ name: defaultNames[key] ?? `p${key + 1}`, key }))
    : undefined;
}

export const nodesField = anyForm<NodeEntries>({
  scalar: scalar(
    `a number of members from 1 to ${maxId}, a list of names, or a mapping from names to settings`,
    { type: 'integer', minimum: 1, maximum: maxId },
    readCountOrNames,
  ),
  list: list(listItem, 'a list of nodes').transform((items) => items.map((item, key) => ({ ...item, key }))),
  mapping: z
    .record(z.string(), nodeSettings.nullable())
    .transform((byName) => Object.entries(byName).map(([name, given]) => ({ ...given, name, key: name }))),
});

/** Fills in the defaults. A number in the place of a name is an id: `3` is the node p3. */
export function resolveNodes(entries: NodeEntries): {
  readonly nodes: readonly ScenarioNode[];
  readonly mistakes: readonly Mistake[];
} {
  if (entries.length > maxId)
    return {
      nodes: [],
      mistakes: [{ path: ['nodes'], message: `found ${entries.length} nodes, expected at most ${maxId}` }],
    };
  const nextId: Record<Role, number> = { member: 1, device: 101, ledger: 103 };
  const nameById = new Map<number, string>();
  const nameByLowerCase = new Map<string, string>();
  const mistakes: Mistake[] =
    entries.length === 0 ? [{ path: ['nodes'], message: 'found no node, expected at least one' }] : [];
  const nodes = entries.map(({ name: typed, key, role = 'member', offset = none, drift = ppm(0), ...entry }) => {
    const path: Path = ['nodes', key];
    const isId = /^\d{1,4}$/.test(typed);
    const name = isId ? `p${typed}` : typed;
    const id = entry.id ?? (isId ? Number(typed) : nextId[role]++);
    const duplicate = nameByLowerCase.get(name.toLowerCase());
    if (!namePattern.test(name)) mistakes.push({ path, message: mismatch(name, nameRule) });
    else if (duplicate !== undefined && !areDistinctInFirstRelease(name, duplicate))
      mistakes.push({ path, message: `found ${name} after ${duplicate}, expected each name once, in any letter case` });
    else if (nameById.has(id))
      mistakes.push({
        path,
        message: `${id} is the id of another node too (${nameById.get(id)}): give each node a unique id`,
      });
    else if (id > maxId)
      mistakes.push({ path, message: `its default id would be ${id}: give it an id from 0 to ${maxId}` });
    nameById.set(id, name);
    nameByLowerCase.set(name.toLowerCase(), name);
    return { id: nodeId(id), name, role, offset, drift };
  });
  return { nodes, mistakes };
}

/**
 * Release 0.1.0 treated nodeA and nodea as two nodes, and its files must still run. That release rejected names that
 * begin with a capital letter, so such names must always differ in more than letter case.
 */
const areDistinctInFirstRelease = (a: string, b: string): boolean => a !== b && /^[a-z]/.test(a) && /^[a-z]/.test(b);
