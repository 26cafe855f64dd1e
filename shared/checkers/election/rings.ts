/**
 * What rings promise: an election has one outcome, the highest of those who took part, and no frame goes round for ever.
 * The frames are counted where they arrive, not believed.
 */

import { aboutKind } from '../../elections/index.ts';
import type { HistoryEvent } from '../../history.ts';
import { kindFor, type Purpose } from '../../model/descriptor.ts';
import { formatTerm, type NodeId, type Term } from '../../protocol.ts';
import type { Observer } from '../observer.ts';
import type { Rule } from '../rule.ts';

/** What is passed on from one process to the next, by what stays the same of it from hop to hop. */
interface Frame {
  readonly kind: string;
  readonly initiator?: NodeId;
  readonly candidate?: NodeId;
  /** Each start of a process counts from the beginning, and what an earlier one sent may still be on its way. */
  readonly incarnation?: number;
  readonly incarnations?: readonly number[];
  readonly attempt?: number;
  readonly number?: number;
  readonly phase?: number;
  readonly way?: number;
  readonly term?: Term;
}

/** More frames than this are not on their way at once. */
const mostOnTheirWay = 4_096;

export function rings(observer: Observer): Rule {
  const { cluster } = observer;
  const winner = observer.findings('ring.winner', []);
  const far = observer.findings('ring.hops', []);
  const outcomes = new Map<string, NodeId>();
  /** How far each frame had come at each process; a frame that was doubled goes on as several, none of them further for it. */
  const hopsAt = new Map<string, Map<NodeId, number>>();
  /** The same by the Lamport time of each sending. */
  const sent = new Map<string, number>();
  let farthest = 0;
  const most = (): number => 2 * cluster.members.size;

  function close(event: HistoryEvent, frame: Frame, { number, node: leader }: Term): void {
    const election = `${nameOf(frame)}/${number}`;
    // Who had the list in hand: what the list itself says is not believed.
    const hands = hopsAt.get(nameOf({ ...frame, kind: siblingOf(frame, 'request') }))?.keys() ?? [];
    const highest = Math.max(frame.initiator ?? 0, ...hands) as NodeId;
    const before = outcomes.get(election);
    if (before !== undefined && before !== leader)
      winner.broke(event, `one election was won by ${cluster.name(before)} and by ${cluster.name(leader)}`);
    if (leader !== highest) winner.broke(event, `an election was won by ${cluster.name(leader)}, and ${cluster.name(highest)} took part`);
    outcomes.set(election, leader);
  }

  return {
    on: {
      'message.sent': (event) => {
        const { node, lamport, message } = event;
        if (!('hops' in message)) return;
        const frame: Frame = message;
        const name = nameOf(frame);
        if ('list' in message && 'term' in message) close(event, frame, message.term);
        // It begins to travel, and with a probe the reply that it asks for.
        if (ownerOf(frame) === node) {
          hopsAt.set(name, new Map());
          if ('way' in message && purposeOf(frame) === 'request')
            hopsAt.set(nameOf({ ...frame, kind: siblingOf(frame, 'reply'), way: -message.way }), new Map());
        }
        sent.set(`${node}/${lamport}`, hopsAt.get(name)?.get(node) ?? 0);
        const [oldest] = sent.keys();
        if (sent.size > mostOnTheirWay && oldest !== undefined) sent.delete(oldest);
      },
      'message.received': (event) => {
        if (!('hops' in event.message)) return;
        const name = nameOf(event.message);
        const hops = (sent.get(`${event.from}/${event.sentLamport}`) ?? 0) + 1;
        hopsAt.set(name, (hopsAt.get(name) ?? new Map()).set(event.node, hops));
        farthest = Math.max(farthest, hops);
        if (hops > most()) far.broke(event, `${event.message.kind} went on for more than ${most()} hops`);
      },
    },
    verdicts(at) {
      if (hopsAt.size === 0) return [];
      return [
        ...winner.verdicts(at, outcomes.size, `lists closed: ${outcomes.size}${winner.unless(', each won by its highest')}`),
        far.verdict(at, `hops of the farthest frame: ${farthest} of ${most()} allowed`),
      ];
    },
  };
}

const nameOf = ({ kind, initiator, candidate, incarnation, incarnations, attempt, number, phase, way, term }: Frame): string =>
  [kind, initiator ?? candidate ?? (term && formatTerm(term)), incarnation ?? incarnations?.[0], attempt ?? number, phase, way].join('/');

const purposeOf = ({ kind }: Frame): Purpose | undefined => aboutKind(kind)?.purposes[kind];
/** The kind that the same election sends for another purpose. */
const siblingOf = ({ kind }: Frame, purpose: Purpose): string => kindFor(aboutKind(kind) ?? { purposes: {} }, purpose) ?? '';

const ownerOf = (frame: Frame): NodeId | undefined =>
  purposeOf(frame) === 'reply' ? undefined : (frame.initiator ?? frame.candidate ?? frame.term?.node);
