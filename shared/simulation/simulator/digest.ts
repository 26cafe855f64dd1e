/**
 * The digest of a history: eight hex digits (FNV-1a) that show whether two runs were the same, event by event. It
 * covers only structured fields, sorted by name, so rewording a message or reordering fields does not change it.
 */
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';

/** For each event kind, the field that holds human-readable text. */
export const proseFields: { readonly [K in HistoryEvent['kind']]?: keyof EventOf<K> } = {
  'berkeley.round-refused': 'reason',
  'clock.status': 'why',
  'election.refused': 'why',
  'election.started': 'why',
  'election.stepped-down': 'why',
  'link.shaped': 'how',
  'marzullo.refused': 'reason',
  'node.unswitched': 'why',
};

export function digestOf(history: readonly HistoryEvent[]): string {
  let hash = 0x811c9dc5;
  const addText = (text: string): void => {
    for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  };
  const add = (value: unknown, except?: string): void => {
    if (typeof value !== 'object' || value === null) {
      addText(`${JSON.stringify(value)},`);
      return;
    }
    const fields = value as Readonly<Record<string, unknown>>;
    for (const key of Object.keys(fields).sort()) {
      if (key === except || fields[key] === undefined) continue;
      addText(`${key}:`);
      add(fields[key]);
    }
    addText(';');
  };
  // A shared run must keep its stored digest, which does not cover `counted`.
  for (const event of history)
    add(event, event.kind === 'berkeley.round-finished' ? 'counted' : proseFields[event.kind]);
  return (hash >>> 0).toString(16).padStart(8, '0');
}
