/**
 * What the ledger accepts never goes back: no write bears a lower token than one accepted before, and no token serves two
 * sections. It is the one promise that survives a holder that is paused past its lease, and it rests on nothing but the ledger:
 * that it compares, and that it remembers what it has seen.
 *
 * Nor does it refuse the process that has the newest grant there is: that would be for ever. Where a later token was made by one that led beside another,
 * or that has crashed since, the first to enter after that finds out, however much later, and the lock begins above that token.
 * A token that the ledger persisted before the history began is found in the same way. That refusal is no violation, unless refusals continue.
 */
import type { EventOf } from '../../history.ts';
import { compareTokens, type FencingToken, formatToken, type NodeId } from '../../protocol.ts';
import { later, type TrueTime } from '../../time.ts';
import type { Observer } from '../observer.ts';
import type { Rule } from '../rule.ts';
import { type Entered, recoveryTime, sectionOf } from './run.ts';

interface Written {
  readonly generation: number;
  readonly token: FencingToken;
  readonly event: EventOf<'ledger.accepted'>;
}

/** What may let the ledger know of a later token than there is, or than that of a lease which was read late. */
const outrun = ['stable-storage', 'one-coordinator', 'accurate-detector', 'no-long-pause', 'bounded-delay'] as const;

export function fencing(observer: Observer): Rule {
  const { cluster } = observer;
  const findings = observer.findings('mutex.fencing', ['fencing', 'stable-storage']);
  /** The last section of each process, and of all. */
  const entered = new Map<NodeId, Entered>();
  let last: Entered | undefined;
  let highest: Written | undefined;
  /** Since when the newest grants are refused, and what was written last with a later token. */
  let refusing: { readonly by: Written | undefined; readonly since: TrueTime } | undefined;
  /** The token that the ledger read from its disk; `unknown` if the history lacks the ledger's start. */
  let recovered: FencingToken | 'unknown' | null = null;
  let [accepted, refused] = [0, 0];

  function accept(event: EventOf<'ledger.accepted'>, token: FencingToken): void {
    accepted += 1;
    const [section, name] = [sectionOf(event), cluster.name(event.from)];
    const entry = entered.get(event.from);
    const isOwn = entry !== undefined && sectionOf(entry) === section;
    const generation = isOwn ? entry.generation : (highest?.generation ?? 0);
    const order = highest === undefined ? 1 : generation - highest.generation || compareTokens(token, highest.token);
    const before = highest === undefined ? 'a higher one' : formatToken(highest.token);
    const broke = (says: string): boolean => findings.broke(event, says, { after: highest?.event });
    if (order < 0 || event.stale) broke(`${formatToken(token)} of ${name} was accepted after ${before}`);
    else if (order === 0 && highest !== undefined && sectionOf(highest.event) !== section)
      broke(`${before} served both ${cluster.name(highest.event.from)} and ${name}`);
    if (order > 0) highest = { generation, token, event };
  }

  /** Nobody has entered since, and nobody wrote with a higher token who entered before it: the ledger knows of a past that is over. */
  function refuse(event: EventOf<'ledger.refused'>): void {
    refused += 1;
    if (last === undefined || sectionOf(last) !== sectionOf(event)) return;
    const { node: ledger, trueUs: at } = event;
    if (refusing === undefined || refusing.by !== highest) refusing = { by: highest, since: at };
    const isOverdue = later(refusing.since, recoveryTime) < at;
    if (!isOverdue && predatesHistory(event.highest)) return;
    const lately = { at, since: last.trueUs, rests: outrun };
    // How the later token came to be explains it, as long as the lock has not had the time to begin anew.
    const past =
      highest === undefined || isOverdue
        ? lately
        : { at, since: highest.event.trueUs, about: [highest.token.term.node, ledger], rests: [...outrun, 'no-crash'] as const };
    const seen = event.highest === null ? 'more' : formatToken(event.highest);
    const says = `${cluster.name(event.from)} entered last of all, and the ledger refused it: it has seen ${seen}`;
    findings.violated({ ...past, or: lately, says, proof: [last, event] });
  }

  /** Whether the ledger accepted `token` before the first event of the history. */
  function predatesHistory(token: FencingToken | null): boolean {
    if (token === null || recovered === null || highest !== undefined) return false;
    return recovered === 'unknown' || compareTokens(token, recovered) === 0;
  }

  return {
    on: {
      // The console reports a start that it did not observe with sequence number zero.
      'node.started': ({ role, seq }) => {
        if (role === 'ledger' && seq === 0) recovered = 'unknown';
      },
      'ledger.recovered': (event) => {
        recovered = event.highest;
      },
      'mutex.entered': (event) => {
        entered.set(event.node, event);
        last = event;
      },
      'ledger.refused': refuse,
      // Only a leader can restart the lock, so each new leader gets the whole recovery time.
      'election.elected': ({ node, leader }) => {
        if (node === leader) refusing = undefined;
      },
      'ledger.accepted': (event) => event.token !== null && accept(event, event.token),
    },
    verdicts: (at) =>
      accepted + refused === 0 ? [] : [findings.verdict(at, `writes with a token: ${accepted} accepted, ${refused} refused as stale`)],
  };
}
