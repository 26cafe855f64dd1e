/**
 * Parses CLUSTER, the list of nodes that every program receives: `1=kmc@kmc:4100,...,101=mobile:device@mobile:4100`.
 *
 * Parsing continues after an invalid entry, so that the user sees all errors at once.
 */
import { type NodeId, nodeId } from '../../shared/core/protocol.ts';
import type { Roles } from '../../shared/runtime/wire/wire.ts';

export type PeerRole = 'member' | 'device' | 'ledger';

export interface Peer {
  readonly id: NodeId;
  readonly name: string;
  readonly role: PeerRole;
  readonly host: string;
  readonly port: number;
}

/** The nodes in ascending order of id. */
export type Cluster = readonly Peer[];

export type ParsedCluster =
  { readonly ok: true; readonly cluster: Cluster } | { readonly ok: false; readonly errors: readonly string[] };

/** The id that the console uses in handshakes. The console has no entry in CLUSTER. */
export const consoleId = nodeId(100);

const entryForm = 'id=name[:member|device|ledger]@host:port';

const entryPattern = /^(\d{1,4})=([^:@=\s]+)(?::([A-Za-z]+))?@(\[[0-9a-fA-F:.]+\]|[A-Za-z0-9._-]+):(\d{1,5})$/;
const namePattern = /^[a-z][a-z0-9-]{0,30}$/;
const roles: readonly string[] = ['member', 'device', 'ledger'] satisfies readonly PeerRole[];

export function parseCluster(text: string): ParsedCluster {
  const entries = text
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .map(parseEntry);
  const peers = entries.filter((r) => typeof r !== 'string');
  const errors = [...entries.filter((r) => typeof r === 'string'), ...findDuplicates(peers)];
  if (entries.length === 0) errors.push(`lists no node: expected a comma-separated list of ${entryForm}`);
  else if (errors.length === 0 && !peers.some((p) => p.role === 'member'))
    errors.push('lists no member: at least one node must be able to vote and become the leader');
  return errors.length === 0 ? { ok: true, cluster: peers.toSorted((a, b) => a.id - b.id) } : { ok: false, errors };
}

/** Returns the peer, or an error message. */
function parseEntry(text: string): Peer | string {
  const [, id = '', typedName = '', typedRole = 'member', host = '', port = ''] = entryPattern.exec(text) ?? [];
  const name = typedName.toLowerCase();
  const role = typedRole.toLowerCase();
  if (id === '') return `entry "${text.slice(0, 80)}" is not of the form ${entryForm}`;
  if (!namePattern.test(name))
    return `entry "${text.slice(0, 80)}" has the name "${name.slice(0, 80)}": expected up to 31 letters, digits and dashes, starting with a letter`;
  if (!roles.includes(role))
    return `entry "${text}" has the unknown role "${role}": expected one of ${roles.join(', ')}`;
  if (Number(id) === consoleId)
    return `entry "${text}" has the id ${id}: expected 0 to 9999, except ${consoleId}, which is reserved for the console`;
  if (name === 'console') return `entry "${text}" is named "console", which is reserved for the console`;
  if (Number(port) < 1 || Number(port) > 65_535) return `entry "${text}" has the port ${port}: expected 1 to 65535`;
  return { id: nodeId(Number(id)), name, role: role as PeerRole, host, port: Number(port) };
}

function findDuplicates(peers: readonly Peer[]): readonly string[] {
  const repeatedIn = <K>(values: readonly K[]): readonly K[] => [
    ...new Set(values.filter((v, i) => values.indexOf(v) !== i)),
  ];
  return [
    ...repeatedIn(peers.map((p) => p.id)).map((id) => `id ${id} is used by more than one node`),
    ...repeatedIn(peers.map((p) => p.name)).map((name) => `name "${name}" is used by more than one node`),
    ...repeatedIn(peers.map((p) => `${p.host}:${p.port}`)).map(
      (address) => `address ${address} is used by more than one node`,
    ),
  ];
}

/**
 * Whether two nodes keep a connection. Members connect to all nodes; devices and the ledger connect only to members.
 */
export const needsConnection = (a: Peer, b: Peer): boolean =>
  a.id !== b.id && (a.role === 'member' || b.role === 'member');

/** The id of the ledger; the first one if there are several. */
export const ledgerOf = (cluster: Cluster): NodeId | undefined => cluster.find(({ role }) => role === 'ledger')?.id;

/** The ids of the members in ascending order, as the protocols require. */
export const membersOf = (cluster: Cluster): readonly NodeId[] =>
  cluster.filter((p) => p.role === 'member').map((p) => p.id);

/** A hash of the nodes' ids, names and roles. Addresses are left out, because they may differ between programs. */
export const fingerprint = (cluster: Cluster): string =>
  // node:crypto is loaded here, because commands such as `lockstep status` use this file but no hash.
  process
    .getBuiltinModule('node:crypto')
    .createHash('sha256')
    .update(cluster.map(({ id, name, role }) => `${id}=${name}:${role}`).join(','))
    .digest('hex')
    .slice(0, 32);

/** The role of each node. Frames and events may refer only to these nodes. */
export const rolesOf = (cluster: Cluster): Roles => new Map(cluster.map(({ id, role }) => [id, role]));
