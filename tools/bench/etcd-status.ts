/** Reads the status of an etcd member, and tracks when its leader changed. */

import { sendRequest } from '../../services/common/net/request.ts';
import { loopback } from '../../services/launcher/ports.ts';
import { parseJson } from '../../shared/core/json.ts';

export interface EtcdStatus {
  readonly self: string;
  /** The member's leader, or `undefined` while it knows of none. */
  readonly leader: string | undefined;
  readonly raftIndex: string;
  readonly raftTerm: string;
}

/** The member began to report this leader at an instant in the interval (`after`, `receivedAt`]. */
export interface LeaderReport {
  readonly leader: string | undefined;
  readonly after: number;
  readonly receivedAt: number;
  /** When the latest poll was sent. */
  readonly polledAt: number;
}

/** Returns `undefined` if the member does not answer. */
export const fetchEtcdStatus = (port: number): Promise<EtcdStatus | undefined> =>
  postToEtcd(port, 'maintenance/status', {}, 1_000).then(parseStatus, () => undefined);

/** Calls a member through its JSON gateway, and returns the text of the answer. */
export async function postToEtcd(port: number, path: string, body: object, timeoutMs: number): Promise<string> {
  const options = { method: 'POST', body: JSON.stringify(body), sendsBodyAtOnce: true, timeoutMs } as const;
  return (await sendRequest(`http://${loopback}:${port}/v3/${path}`, options)).body;
}

/** etcd encodes 64-bit numbers as strings, and omits those that are zero. */
export function parseStatus(text: string): EtcdStatus | undefined {
  const { header, leader, raftIndex, raftTerm } = (parseJson(text) ?? {}) as Partial<EtcdStatus> & {
    readonly header?: { readonly member_id?: string };
  };
  if (header?.member_id === undefined || raftIndex === undefined || raftTerm === undefined) return undefined;
  return { self: header.member_id, leader: leader === '0' ? undefined : leader, raftIndex, raftTerm };
}

export function updateLeaderReport(
  before: LeaderReport | undefined,
  { leader, polledAt, receivedAt }: Omit<LeaderReport, 'after'>,
): LeaderReport {
  if (before === undefined) return { leader, after: polledAt, receivedAt, polledAt };
  return leader === before.leader ? { ...before, polledAt } : { leader, after: before.polledAt, receivedAt, polledAt };
}
