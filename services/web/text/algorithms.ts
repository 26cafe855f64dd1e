/** What the control room has said of its algorithms in its first frame. The page knows them from nowhere else. */
import type { Purpose } from '../../../shared/model/descriptor.ts';
import type { Catalogue, Entry } from '../../../shared/node/catalogue.ts';

let known: Catalogue = {};
const senders = new Map<string, Entry>();

/** Before the first state or message is shown. */
export function learn(catalogue: Catalogue): void {
  known = catalogue;
  for (const entry of Object.values(catalogue)) for (const kind of Object.keys(entry.purposes)) senders.set(kind, entry);
}

export const algorithm = (name: string | null | undefined): Entry | undefined => known[name ?? ''];
/** The algorithm that sends this kind of message; none sends what is said to the ledger, or by it. */
export const senderOf = (kind: string): Entry | undefined => senders.get(kind);
export const purposeOf = (kind: string): Purpose => senderOf(kind)?.purposes[kind] ?? (kind === 'ledger.write' ? 'request' : 'reply');
