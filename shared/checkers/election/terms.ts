/**
 * The invariants of terms: each term has one leader, no node goes back to an older term, and no node obeys a command
 * older than the newest term that it has accepted. A term is (number, node, incarnation), so two leaders cannot create
 * the same term, and the three invariants hold under any fault. So these invariants have no assumptions, and a
 * violation is a bug.
 */

import { clockAlgorithms } from '../../algorithms/clocks/index.ts';
import { elections } from '../../algorithms/elections/index.ts';
import { compareTerms, formatTerm, type NodeId, type Term } from '../../core/protocol.ts';
import { clause, type Text } from '../../core/text/clause.ts';
import { formatTimes, pluralise } from '../../core/text/plural.ts';
import type { Elected } from '../../runtime/cluster-state.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import type { Observer } from '../observer/observer.ts';

type Accepted = EventOf<'election.elected' | 'election.granted'>;

export function termInvariants(observer: Observer): InvariantChecker {
  const { cluster } = observer;
  const onePerTerm = observer.createFindings('election.one-per-term', []);
  const order = observer.createFindings('election.term-order', []);
  const noStaleCommand = observer.createFindings('election.no-stale-command', []);
  const leaders = new Map<string, Elected>();
  const accepted = new Map<NodeId, Accepted>();
  /**
   * The last command that each node received. A command is a message that a leader sends with its term, such as a clock
   * adjustment. A leader that corrects its own clock is not obeying a command.
   */
  const commanded = new Map<NodeId, { readonly term: Term; readonly event: HistoryEvent }>();
  let elected = 0;
  let obeyed = 0;

  /** The evidence for a violation that concerns only the event's node. */
  const evidence = (event: HistoryEvent, ...before: readonly HistoryEvent[]) => ({
    of: [event.node],
    proof: [...before, event],
  });
  const forget = ({ node }: HistoryEvent): void => {
    accepted.delete(node);
    commanded.delete(node);
  };

  function checkOneLeader(event: Elected): void {
    const term = formatTerm(event.term);
    const before = leaders.get(term);
    const name = (e: Elected): Text => clause`${cluster.name(e.node)}/${e.incarnation}`;
    if (before !== undefined && (before.node !== event.node || before.incarnation !== event.incarnation))
      onePerTerm.recordEvent(
        event,
        'conflict',
        clause`term ${event.term.number} was led by ${name(before)} and by ${name(event)}`,
        evidence(event, before),
      );
    leaders.set(term, event);
  }

  function checkTermOrder(event: Accepted): void {
    const before = accepted.get(event.node);
    accepted.set(event.node, event);
    if (before === undefined || compareTerms(event.term, before.term) >= 0) return;
    const says = clause`${cluster.name(event.node)} accepted ${cluster.describeTerm(event.term)} after ${cluster.describeTerm(before.term)}`;
    order.recordEvent(event, 'out-of-order', says, evidence(event, before));
  }

  function checkCommand(event: HistoryEvent): void {
    const command = commanded.get(event.node);
    const newest = accepted.get(event.node);
    if (command?.event.trueUs !== event.trueUs || newest === undefined) return;
    obeyed += 1;
    if (compareTerms(command.term, newest.term) >= 0) return;
    const says = clause`${cluster.name(event.node)} obeyed ${cluster.describeTerm(command.term)} after accepting ${cluster.describeTerm(newest.term)}`;
    noStaleCommand.recordEvent(event, 'out-of-order', says, evidence(event, newest, command.event));
  }

  return {
    on: {
      'node.started': forget,
      // A device forgets its term if the members have lost their disks.
      'election.forgotten': forget,
      'election.elected': (event) => {
        elected += 1;
        if (event.leader === event.node) checkOneLeader(event);
        checkTermOrder(event);
      },
      'election.granted': checkTermOrder,
      readsMessage: isCommandKind,
      'message.received': (event, node) => {
        const term = commandTermOf(event.message);
        if (term !== undefined) commanded.set(node, { term, event });
      },
      // A command that was refused is not obeyed, although a paused node may correct its clock at the same instant for
      // another reason.
      'election.stale': ({ node }) => commanded.delete(node),
      'berkeley.round-finished': ({ node }) => commanded.delete(node),
      'berkeley.adjusted': checkCommand,
      'cristian.read': checkCommand,
    },
    verdicts: (at) => [
      ...onePerTerm.verdicts(
        at,
        leaders.size,
        `${pluralise(leaders.size, 'term')} had a leader${onePerTerm.ifNoViolation(', and no term had two')}`,
      ),
      ...order.verdicts(
        at,
        elected,
        `nodes accepted a term ${formatTimes(elected)}${order.ifNoViolation(', and no node went back to an older term')}`,
      ),
      ...noStaleCommand.verdicts(
        at,
        obeyed,
        `nodes obeyed ${pluralise(obeyed, 'command')} from a leader${noStaleCommand.ifNoViolation(', and no command came from an older term')}`,
      ),
    ],
  };
}

const commands = Object.values({ ...clockAlgorithms, ...elections }).flatMap((descriptor) => descriptor.commands ?? []);
export const isCommandKind = (kind: string): boolean => commands.includes(kind);
/**
 * The term of a leader's command, or `undefined` for any other message. A reply from an unsynchronised clock is not a
 * command.
 */
export function commandTermOf(message: EventOf<'message.sent'>['message']): Term | undefined {
  const {
    kind,
    synchronized = true,
    term,
  } = message as { readonly kind: string; readonly synchronized?: boolean; readonly term?: Term | null };
  return synchronized && isCommandKind(kind) ? (term ?? undefined) : undefined;
}
