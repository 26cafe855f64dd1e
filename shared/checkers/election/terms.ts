/**
 * Leaderships are never confused: each term has one leader, no process goes back to an older term, and none obeys a
 * command of an older term than the newest that it accepted. Three-part terms make sure of that, whatever fails; so
 * these rules rest on nothing, and a violation is a bug.
 */

import { clockRules } from '../../clocks/index.ts';
import { elections } from '../../elections/index.ts';
import type { EventOf, HistoryEvent } from '../../history.ts';
import { compareTerms, formatTerm, type NodeId, type Term } from '../../protocol.ts';
import type { Elected } from '../cluster.ts';
import type { Observer } from '../observer.ts';
import type { Rule } from '../rule.ts';

type Accepted = EventOf<'election.elected' | 'election.granted'>;

export function terms(observer: Observer): Rule {
  const { cluster } = observer;
  const onePerTerm = observer.findings('election.one-per-term', []);
  const order = observer.findings('election.term-order', []);
  const noStaleCommand = observer.findings('election.no-stale-command', []);
  const leaders = new Map<string, Elected>();
  const accepted = new Map<NodeId, Accepted>();
  /** The last command that reached a node: a leader that corrects its own clock obeys nobody. */
  const commanded = new Map<NodeId, { readonly term: Term; readonly event: HistoryEvent }>();
  let [elected, obeyed] = [0, 0];

  /** Nobody but the node itself is concerned. */
  const after = (event: HistoryEvent, ...before: readonly HistoryEvent[]) => ({ of: [event.node], proof: [...before, event] });
  const forget = ({ node }: HistoryEvent): void => {
    accepted.delete(node);
    commanded.delete(node);
  };

  function lead(event: Elected): void {
    const term = formatTerm(event.term);
    const before = leaders.get(term);
    const name = (e: Elected): string => `${cluster.name(e.node)}/${e.incarnation}`;
    if (before !== undefined && name(before) !== name(event))
      onePerTerm.broke(event, `term ${term} was led by ${name(before)} and by ${name(event)}`, after(event, before));
    leaders.set(term, event);
  }

  function accept(event: Accepted): void {
    const before = accepted.get(event.node);
    accepted.set(event.node, event);
    if (before === undefined || compareTerms(event.term, before.term) >= 0) return;
    const says = `${cluster.name(event.node)} accepted term ${formatTerm(event.term)} after ${formatTerm(before.term)}`;
    order.broke(event, says, after(event, before));
  }

  function obey(event: HistoryEvent): void {
    const command = commanded.get(event.node);
    const newest = accepted.get(event.node);
    if (command?.event.trueUs !== event.trueUs || newest === undefined) return;
    obeyed += 1;
    if (compareTerms(command.term, newest.term) >= 0) return;
    const says = `${cluster.name(event.node)} obeyed term ${formatTerm(command.term)} after accepting ${formatTerm(newest.term)}`;
    noStaleCommand.broke(event, says, after(event, newest, command.event));
  }

  return {
    on: {
      'node.started': forget,
      // A device remembers a term no more that nobody knows who could be asked, as the members have lost their disks.
      'election.forgotten': forget,
      'election.elected': (event) => {
        elected += 1;
        if (event.leader === event.node) lead(event);
        accept(event);
      },
      'election.granted': accept,
      'message.received': (event) => {
        const term = commandOf(event.message);
        if (term !== undefined) commanded.set(event.node, { term, event });
      },
      'berkeley.adjusted': obey,
      'cristian.read': obey,
    },
    verdicts: (at) => [
      ...onePerTerm.verdicts(at, leaders.size, `terms led: ${leaders.size}${onePerTerm.unless(', one leader each')}`),
      ...order.verdicts(at, elected, `leaderships accepted: ${elected}${order.unless(', none older than the last')}`),
      ...noStaleCommand.verdicts(at, obeyed, `commands obeyed: ${obeyed}${noStaleCommand.unless(', none of an older term')}`),
    ],
  };
}

const commands = Object.values({ ...clockRules, ...elections }).flatMap((about) => about.commands ?? []);
/** The term in whose name a leader acts on others. A process that says that its clock may not be followed acts on nobody. */
export function commandOf(message: EventOf<'message.sent'>['message']): Term | undefined {
  const isCommand = commands.includes(message.kind) && !('synchronized' in message && !message.synchronized);
  return isCommand && 'term' in message ? (message.term ?? undefined) : undefined;
}
