/**
 * The link faults in a history that can keep heartbeats from arriving. A real cluster has no scenario that lists its faults. So they are read from
 * the `link.shaped` events, which a sender emits when a link fault starts.
 */
import type { DetectorConfig } from '../../detector/heartbeat.ts';
import { parseLinkFaultArguments } from '../../faults/link-fault-text.ts';
import { rulesOfFault } from '../../faults/types.ts';
import type { EventOf } from '../../history.ts';
import type { Assumption } from '../../model/assumptions.ts';
import type { NodeId } from '../../protocol.ts';
import { later, seconds, type TrueTime } from '../../time.ts';
import { type BrokenAssumption, forever } from '../broken-assumptions.ts';
import type { EventHandlers } from '../invariant-checker.ts';
import { brokenBy } from './heartbeat-faults.ts';

/** How long a fault is kept after its end. An older fault cannot explain a suspicion. */
const retained = seconds(600);

interface Fault extends Pick<BrokenAssumption, 'of' | 'from' | 'until'> {
  readonly event: EventOf<'link.shaped'>;
  /** Names the affected links, for a description. */
  readonly links: string;
}

export class RecordedLinkFaults {
  readonly #detector: DetectorConfig;
  readonly #name: (id: NodeId) => string;
  /** `of` is the sender and the receiver, or the sender alone for all of its links. */
  #faults: readonly Fault[] = [];

  constructor(detector: DetectorConfig, name: (id: NodeId) => string) {
    this.#detector = detector;
    this.#name = name;
  }

  readonly on: EventHandlers = {
    // When a node starts, its link faults end, and those that are still active are applied again. `seq` 0 marks a start that was inferred and not
    // reported by the node. Such a start ends no fault.
    'node.started': ({ node, seq, trueUs }) => seq !== 0 && this.#end(node, trueUs),
    'link.shaped': (event) => (event.verb === 'heal' ? this.#end(event.node, event.trueUs) : this.#begin(event)),
  };

  /** A fault that affected the heartbeats from `sender` to `receiver` at some time between `since` and `at`. */
  find(sender: NodeId, receiver: NodeId, since: TrueTime, at: TrueTime): BrokenAssumption | undefined {
    for (const { event, links, of, from, until } of this.#faults) {
      if (of[0] !== sender || (of[1] ?? receiver) !== receiver || from > at || until < since) continue;
      // A fault is parsed only here, because parsing is slow and few faults are ever looked up.
      const assumption = assumptionBrokenBy(event, this.#detector);
      if (assumption !== undefined)
        return { assumption, of, from, until, description: `${links} ${assumption === 'no-loss' ? 'loses' : 'delays'} heartbeats`, proof: [event] };
    }
    return undefined;
  }

  #begin(event: EventOf<'link.shaped'>): void {
    const { node, to, lasts, trueUs: from } = event;
    const until = lasts === null ? forever : later(from, lasts);
    const added =
      to.length === 0
        ? [{ event, from, until, of: [node], links: `every link from ${this.#name(node)}` }]
        : to.map((id) => ({ event, from, until, of: [node, id], links: `the link from ${this.#name(node)} to ${this.#name(id)}` }));
    this.#faults = [...this.#faults.filter((fault) => later(fault.until, retained) >= from), ...added];
  }

  #end(sender: NodeId, at: TrueTime): void {
    this.#faults = this.#faults.map((fault) => (fault.of[0] === sender && fault.until > at ? { ...fault, until: at } : fault));
  }
}

/** `how` is a text. It has the fault's values, followed by the message kind and `number N` if the fault has them. */
function assumptionBrokenBy({ verb, how }: EventOf<'link.shaped'>, detector: DetectorConfig): Assumption | undefined {
  if (verb === 'partition') return 'no-loss';
  const args = how
    .replace(/number (\d+)$/, 'nth=$1')
    .split(' ')
    .filter((arg) => arg !== '')
    .map((arg) => (/^[a-z][\w-]*\.[\w-]+$/.test(arg) ? `message=${arg}` : arg));
  // `hold` does not parse without a duration, whose value is not used here.
  const parsed = parseLinkFaultArguments(verb, ['all', ...args, ...(verb === 'hold' ? ['1s'] : [])], { node: () => undefined });
  // `how` holds at most 256 characters. Only a `trace` delay with many values is longer, so a parse failure means a delay.
  if (!parsed.ok) return 'bounded-delay';
  const [rule] = rulesOfFault(parsed.fault as Parameters<typeof rulesOfFault>[0]);
  return rule && brokenBy(rule, detector);
}
