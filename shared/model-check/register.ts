/**
 * Every interleaving of writes to the fenced register. Processes are granted the critical section one after the other, each with a higher
 * token, and may all believe that they are inside: a process that is paused past its lease cannot know. The register may crash and start again from
 * its disk. No update that its writer was told of may be lost, which only the register can see to.
 */
import { incarnation, type NodeId, nodeId, type PersistentState, type Reading } from '../protocol.ts';
import { type Accepted, type LedgerState, ledger, type Refused, type Write } from '../register/fenced-register.ts';
import { type Explored, endsOf, explore, linkOf, type OnTheWay, type Reached, removeMessage, sent } from './explore.ts';

interface Writer {
  readonly phase: 'outside' | 'opening' | 'inside' | 'closing' | 'written' | 'refused';
  readonly token: number;
  readonly read: number;
}
interface World {
  readonly writers: readonly Writer[];
  readonly register: LedgerState;
  readonly stored: PersistentState | undefined;
  readonly links: OnTheWay<Write | Accepted | Refused>;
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

export function searchRegister({ nodes, crashes, fencing, mostStates }: RegisterBounds): Explored<unknown> {
  const protocol = ledger({ fencing });
  const ids = Array.from({ length: nodes }, (_, i) => nodeId(i + 1));
  const started = (stored: PersistentState | undefined): LedgerState =>
    protocol.start({ self, incarnation: incarnation(1), members: ids }, now, stored).state;
  const first: World = {
    writers: ids.map(() => ({ phase: 'outside', token: 0, read: 0 })),
    register: started(undefined),
    stored: undefined,
    links: {},
    grants: 0,
    crashes,
  };
  return explore(
    {
      first,
      steps: (world) => [...ids.flatMap((id) => ofWriter(world, id)), ...arrivals(world), ...restarts(world)],
      violated: ({ writers, register }) => (register.value < writers.filter(({ phase }) => phase === 'written').length ? 'ledger.value' : undefined),
    },
    mostStates,
  );

  function ofWriter(world: World, id: NodeId): readonly Reached<World>[] {
    const writer = world.writers[id - 1] as Writer;
    if (writer.phase === 'outside') {
      const granted = { ...world, grants: world.grants + 1 };
      return [[{ says: `${id} enters with token ${granted.grants}` }, write(granted, id, { ...writer, phase: 'opening', token: granted.grants })]];
    }
    return writer.phase === 'inside' ? [[{ says: `${id} writes ${writer.read + 1}` }, write(world, id, { ...writer, phase: 'closing' })]] : [];
  }

  function write(world: World, id: NodeId, writer: Writer): World {
    const part = writer.phase === 'opening' ? 'open' : 'close';
    const token = { term: { number: 1, node: self, incarnation: incarnation(1) }, count: writer.token };
    const message: Write = { kind: 'ledger.write', incarnation: 1, request: 1, part, generation: 0, token, value: writer.read + 1 };
    return { ...world, writers: world.writers.with(id - 1, writer), links: sent(world.links, linkOf(id, self), message) };
  }

  function arrivals(world: World): readonly Reached<World>[] {
    return Object.entries(world.links).flatMap(([link, [message]]): readonly Reached<World>[] => {
      const [from, to] = endsOf(link);
      const rest = { ...world, links: removeMessage(world.links, link, 0) };
      if (message?.kind === 'ledger.write') return [[{ says: `the register hears ${from} (${message.part})` }, taken(rest, nodeId(from), message)]];
      return message === undefined ? [] : [[{ says: `${to} is told: ${message.kind}` }, receiveAnswer(rest, nodeId(to), message)]];
    });
  }

  function taken(world: World, from: NodeId, message: Write): World {
    const { state, effects } = protocol.step(world.register, { kind: 'message', from, message, departed: 0 } as never, now);
    let { stored, links } = world;
    for (const effect of effects) {
      if (effect.kind === 'persist') stored = effect.keep;
      if (effect.kind === 'send') links = sent(links, linkOf(self, effect.to), effect.message as Accepted | Refused);
    }
    return { ...world, register: state, stored, links };
  }

  function receiveAnswer(world: World, id: NodeId, answer: Accepted | Refused): World {
    const writer = world.writers[id - 1] as Writer;
    const phase = answer.kind === 'ledger.refused' ? 'refused' : answer.part === 'open' ? 'inside' : 'written';
    const read = answer.kind === 'ledger.accepted' && answer.part === 'open' ? answer.value : writer.read;
    return { ...world, writers: world.writers.with(id - 1, { ...writer, phase, read }) };
  }

  /** What was on its way to it is lost; what it has kept is not. */
  function restarts(world: World): readonly Reached<World>[] {
    if (world.crashes === 0) return [];
    const links = Object.fromEntries(Object.entries(world.links).filter(([link]) => !link.endsWith(`>${self}`)));
    return [[{ says: 'the register crashes and starts again' }, { ...world, links, register: started(world.stored), crashes: world.crashes - 1 }]];
  }
}
