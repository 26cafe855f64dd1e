/**
 * What a node does in the critical section. It sends the ledger two write messages. The first, `open`, reads the value
 * of the ledger's register. The node then stays for a while (the hold time). The second, `close`, stores that value
 * plus one.
 *
 * The node does not check its lease before it writes. A check would not help, because the node could be paused between
 * the check and the write. So the ledger must refuse stale writes.
 */
import type { Effect, FencingToken, NodeId } from '../../core/protocol.ts';
import type { Duration } from '../../core/time.ts';
import type { Accepted, Refused, Write } from '../ledger/ledger.ts';
import type { MutexEvent } from './events.ts';

export interface Section {
  readonly generation: number;
  readonly token: FencingToken | null;
  readonly incarnation: number;
  readonly request: number;
  readonly ledger: NodeId | undefined;
  /** The register's value at the start of the section. Undefined until the ledger replies. */
  readonly read: number | undefined;
  /** True once the hold time has expired and only the `close` write remains. */
  readonly due: boolean;
  /** How many times the outstanding write has been sent. */
  readonly sent: number;
}

/** The fields that stay the same throughout a section. */
type SectionDetails = Omit<Section, 'read' | 'due' | 'sent'>;

export interface SectionTypes {
  readonly state: unknown;
  readonly message: Write;
  readonly timer: 'mutex.hold' | 'mutex.write';
  readonly command: never;
  readonly event: MutexEvent;
}

export interface SectionStep {
  readonly section: Section;
  readonly effects: readonly Effect<SectionTypes>[];
  /** True if the node can now exit the critical section. */
  readonly over: boolean;
}

/** How many times a write is sent before the node gives up. */
const maxAttempts = 8;

export function openSection(opened: SectionDetails, holdTime: Duration, resend: Duration): SectionStep {
  const section = withProgress(opened, undefined, false, 0);
  const written = section.ledger === undefined ? { section, effects: [] } : sendWrite(section, resend);
  return {
    section: written.section,
    effects: [{ kind: 'set-timer', timer: 'mutex.hold', after: holdTime }, ...written.effects],
    over: false,
  };
}

export function handleHoldExpired(section: Section, resend: Duration): SectionStep {
  const due = withProgress(section, section.read, true, section.read === undefined ? section.sent : 0);
  if (section.ledger === undefined) return { section: due, effects: [], over: true };
  return section.read === undefined ? { section: due, effects: [], over: false } : sendWrite(due, resend);
}

/** Called when the ledger has not replied in time. */
export function resendWrite(section: Section, resend: Duration): SectionStep {
  if (section.sent < maxAttempts) return sendWrite(section, resend);
  return {
    section,
    effects: [{ kind: 'emit', event: { kind: 'mutex.unwritten', request: section.request } }],
    over: true,
  };
}

export function handleLedgerReply(section: Section, reply: Accepted | Refused, resend: Duration): SectionStep {
  const { request, token, incarnation, read, due } = section;
  const isExpected =
    reply.incarnation === incarnation &&
    reply.request === request &&
    reply.part === (isClosing(section) ? 'close' : 'open');
  if (!isExpected || (read !== undefined && !due)) return { section, effects: [], over: false };
  const clearTimer = { kind: 'clear-timer', timer: 'mutex.write' } as const;
  if (reply.kind === 'ledger.refused') {
    return {
      section,
      effects: [clearTimer, { kind: 'emit', event: { kind: 'mutex.fenced', request, token, highest: reply.highest } }],
      over: true,
    };
  }
  if (isClosing(section)) {
    return {
      section,
      effects: [clearTimer, { kind: 'emit', event: { kind: 'mutex.written', request, value: reply.value } }],
      over: true,
    };
  }
  const opened = withProgress(section, reply.value, due, 0);
  const next = due ? sendWrite(opened, resend) : { section: opened, effects: [] };
  return { section: next.section, effects: [clearTimer, ...next.effects], over: false };
}

function withProgress(
  { generation, token, incarnation, request, ledger }: SectionDetails,
  read: number | undefined,
  due: boolean,
  sent: number,
): Section {
  return { generation, token, incarnation, request, ledger, read, due, sent };
}

const isClosing = (section: Section): section is Section & { readonly read: number } =>
  section.due && section.read !== undefined;

function sendWrite(section: Section, resend: Duration): SectionStep {
  const { incarnation, request, generation, token, ledger, read } = section;
  const closing = isClosing(section);
  const message: Write = {
    kind: 'ledger.write',
    incarnation,
    request,
    part: closing ? 'close' : 'open',
    generation,
    token,
    value: closing ? section.read + 1 : 0,
  };
  if (ledger === undefined) return { section, effects: [], over: false };
  return {
    section: withProgress(section, read, section.due, section.sent + 1),
    effects: [
      { kind: 'send', to: ledger, message },
      { kind: 'set-timer', timer: 'mutex.write', after: resend },
    ],
    over: false,
  };
}
