/** Links that lose messages, are too slow or too fast, or do not keep the order. */
import { isElectionKind } from '../../elections/index.ts';
import type { EventOf } from '../../history.ts';
import type { Assumption } from '../../model/assumptions.ts';
import type { NodeId } from '../../protocol.ts';
import { none } from '../../time.ts';
import { forever, ms } from '../breaches.ts';
import type { Fold } from '../rule.ts';
import type { Monitor } from './monitor.ts';

/** So many messages lost in a row, and a link is taken for one that delivers nothing. */
const deaf = 4;
/** So many of the latest messages of a link are kept, to recognise a duplicate. */
const mostRemembered = 1_000;

export function links(monitor: Monitor): Fold {
  const { cluster, limits } = monitor;
  const { longestDelay = forever, isAwaited = () => true, leastDelay = none, apart, unaided } = limits;
  /** By link, the Lamport times of sending of the messages that are on their way, where nothing keeps their order. */
  const sent = new Map<number, Set<number>>();
  /** By sender and receiver, the messages that have arrived from the sender's current start, where nothing removes duplicates. */
  const arrived = new Map<NodeId, Map<NodeId, Set<string>>>();
  /** By link, how many messages were lost since the last that arrived. */
  const inVain = new Map<number, number>();

  /**
   * A link that loses anything is a disturbance. Elections speak over links as they are; whatever else is lost is sent again, and breaks nothing,
   * unless the link delivers nothing at all.
   */
  function lose(event: EventOf<'message.dropped' | 'message.unanswered'>, fate: string): void {
    const { node, to, message } = event;
    const link = linkOf(node, to);
    const times = (inVain.get(link) ?? 0) + 1;
    inVain.set(link, times);
    // The frame that was sent last.
    if (event.kind === 'message.dropped') sent.get(link)?.delete([...(sent.get(link) ?? [])].reduce((a, b) => Math.max(a, b), 0));
    const isCut = event.kind === 'message.dropped' && event.why === 'cut';
    const says = `${message.kind} from ${cluster.name(node)} ${fate}`;
    if (unaided?.(message.kind)) monitor.begins(event, 'no-loss', [node, to], says);
    else if (isCut || isElectionKind(message.kind) || times >= deaf) monitor.breaks(event, 'no-loss', [node, to], says);
    else monitor.disturb(event);
  }

  /** Whether a message overtook another that was sent earlier. */
  function overtook({ node, from, sentLamport }: EventOf<'message.received'>): boolean {
    const others = sent.get(linkOf(from, node));
    return others?.delete(sentLamport) === true && [...others].some((time) => time < sentLamport);
  }

  function isDuplicate({ node, from, message, sentLamport }: EventOf<'message.received'>): boolean {
    const ofSender = arrived.get(from) ?? new Map<NodeId, Set<string>>();
    const seen = ofSender.get(node) ?? new Set<string>();
    arrived.set(from, ofSender.set(node, seen));
    const key = `${sentLamport} ${message.kind}`;
    if (seen.has(key)) return true;
    if (seen.add(key).size > mostRemembered) seen.delete(seen.values().next().value as string);
    return false;
  }

  function broke(event: EventOf<'message.received'>, assumption: Assumption, how: string): void {
    const { node, from, message } = event;
    monitor.breaks(event, assumption, [from, node], `${message.kind} from ${cluster.name(from)} to ${cluster.name(node)} ${how}`);
  }

  return {
    ...(unaided && {
      'node.started': ({ node }) => arrived.delete(node),
      'message.sent': ({ node, to, message, lamport }) => {
        const link = linkOf(node, to);
        if (unaided(message.kind)) sent.set(link, (sent.get(link) ?? new Set()).add(lamport));
      },
    }),
    'message.dropped': (event) => lose(event, `to ${cluster.name(event.to)} was ${event.why}`),
    'message.unanswered': (event) => {
      if (cluster.up.has(event.to)) lose(event, `found no way to ${cluster.name(event.to)}, which lives`);
    },
    'message.received': (event) => {
      const { node, from, message, delayUs } = event;
      if (inVain.size > 0) inVain.delete(linkOf(from, node));
      if (delayUs > longestDelay && isAwaited(message.kind))
        broke(event, 'bounded-delay', `took ${ms(delayUs)}, more than the ${ms(longestDelay)} allowed for`);
      if (delayUs + (apart?.(from, node) ?? 0) < leastDelay)
        broke(event, 'least-delay', `took ${ms(delayUs)}, less than the ${ms(leastDelay)} assumed`);
      if (unaided?.(message.kind) && isDuplicate(event)) broke(event, 'no-duplication', 'arrived twice');
      if (sent.size > 0 && overtook(event)) broke(event, 'fifo', 'overtook another: links are not FIFO');
    },
  };
}

/** One number for a directed link: ids are below 10,000. */
const linkOf = (from: NodeId, to: NodeId): number => from * 65_536 + to;
