/**
 * A model of writes to the ledger's register, which checks fencing tokens. Nodes get the lock one after the other, each
 * with a higher fencing token. All may believe that they hold the lock, because a node that is paused past the end of
 * its lease does not notice that. The register may crash and restart from its disk. The invariant is that no
 * acknowledged update is lost, which only the register can ensure.
 */

import { type Accepted, type LedgerState, ledger, type Refused, type Write } from '../../algorithms/ledger/ledger.ts';
import { incarnation, type NodeId, nodeId, type PersistentState, type Reading } from '../../core/protocol.ts';
import {
  addMessage,
  endsOf,
  explore,
  type InFlight,
  linkOf,
  type PossibleStep,
  removeMessage,
  type Search,
  type SearchResultWithPath,
} from './explore.ts';

interface Writer {
  readonly phase: 'outside' | 'opening' | 'inside' | 'closing' | 'written' | 'refused';
  readonly token: number;
  readonly read: number;
}
interface ModelState {
  readonly writers: readonly Writer[];
  readonly register: LedgerState;
  readonly stored: PersistentState | undefined;
  readonly links: InFlight<Write | Accepted | Refused>;
  readonly grants: number;
  readonly crashes: number;
}
export interface RegisterBounds {
  readonly nodes: number;
  readonly crashes: number;
  readonly fencing: boolean;
  readonly mostStates: number;
}

const now = {} as Reading;
const self = nodeId(103);

export function searchRegister({
  nodes,
  crashes,
  fencing,
  mostStates,
}: RegisterBounds): Search<SearchResultWithPath<unknown>> {
  const protocol = ledger({ fencing });
  const ids = Array.from({ length: nodes }, (_, i) => nodeId(i + 1));
  const startRegister = (stored: PersistentState | undefined): LedgerState =>
    protocol.start({ self, incarnation: incarnation(1), members: ids }, now, stored).state;
  const first: ModelState = {
    writers: ids.map(() => ({ phase: 'outside', token: 0, read: 0 })),
    register: startRegister(undefined),
    stored: undefined,
    links: {},
    grants: 0,
    crashes,
  };
  return explore(
    {
      initial: first,
      steps: (current) => [
        ...ids.flatMap((id) => writerTransitions(current, id)),
        ...arrivals(current),
        ...restarts(current),
      ],
      findViolation: ({ writers, register }) =>
        register.value < writers.filter(({ phase }) => phase === 'written').length ? 'ledger.value' : undefined,
    },
    mostStates,
  );

  function writerTransitions(current: ModelState, id: NodeId): readonly PossibleStep<ModelState>[] {
    const writer = current.writers[id - 1] as Writer;
    if (writer.phase === 'outside') {
      const granted = { ...current, grants: current.grants + 1 };
      return [
        [
          { says: `${id} enters with token ${granted.grants}` },
          () => write(granted, id, { ...writer, phase: 'opening', token: granted.grants }),
        ],
      ];
    }
    return writer.phase === 'inside'
      ? [[{ says: `${id} writes ${writer.read + 1}` }, () => write(current, id, { ...writer, phase: 'closing' })]]
      : [];
  }

  function write(current: ModelState, id: NodeId, writer: Writer): ModelState {
    const part = writer.phase === 'opening' ? 'open' : 'close';
    const token = { term: { number: 1, node: self, incarnation: incarnation(1) }, count: writer.token };
    const message: Write = {
      kind: 'ledger.write',
      incarnation: 1,
      request: 1,
      part,
      generation: 0,
      token,
      value: writer.read + 1,
    };
    return {
      ...current,
      writers: current.writers.with(id - 1, writer),
      links: addMessage(current.links, linkOf(id, self), message),
    };
  }

  function arrivals(current: ModelState): readonly PossibleStep<ModelState>[] {
    return Object.entries(current.links).flatMap(([link, [message]]): readonly PossibleStep<ModelState>[] => {
      const [from, to] = endsOf(link);
      const rest = (): ModelState => ({ ...current, links: removeMessage(current.links, link, 0) });
      if (message?.kind === 'ledger.write')
        return [
          [
            { says: `the ledger receives a write from ${from} (${message.part})` },
            () => receiveWrite(rest(), nodeId(from), message),
          ],
        ];
      return message === undefined
        ? []
        : [[{ says: `${to} receives ${message.kind}` }, () => receiveAnswer(rest(), nodeId(to), message)]];
    });
  }

  function receiveWrite(current: ModelState, from: NodeId, message: Write): ModelState {
    const { state, effects } = protocol.step(
      current.register,
      { kind: 'message', from, message, departed: 0 } as never,
      now,
    );
    let { stored, links } = current;
    for (const effect of effects) {
      if (effect.kind === 'persist') stored = effect.keep;
      if (effect.kind === 'send')
        links = addMessage(links, linkOf(self, effect.to), effect.message as Accepted | Refused);
    }
    return { ...current, register: state, stored, links };
  }

  function receiveAnswer(current: ModelState, id: NodeId, answer: Accepted | Refused): ModelState {
    const writer = current.writers[id - 1] as Writer;
    const phase = answer.kind === 'ledger.refused' ? 'refused' : answer.part === 'open' ? 'inside' : 'written';
    const read = answer.kind === 'ledger.accepted' && answer.part === 'open' ? answer.value : writer.read;
    return { ...current, writers: current.writers.with(id - 1, { ...writer, phase, read }) };
  }

  /** Restarts the register. Messages in flight to it are lost; its persisted state survives. */
  function restarts(current: ModelState): readonly PossibleStep<ModelState>[] {
    if (current.crashes === 0) return [];
    const links = Object.fromEntries(Object.entries(current.links).filter(([link]) => !link.endsWith(`>${self}`)));
    return [
      [
        { says: 'the ledger crashes and restarts' },
        () => ({ ...current, links, register: startRegister(current.stored), crashes: current.crashes - 1 }),
      ],
    ];
  }
}
