/** Plays a scenario in the simulator, in virtual time. */
import { isLinkDeed, renamed, rulesOfDeed } from '../faults/deeds.ts';
import type { HistoryEvent } from '../history.ts';
import { type Node, node } from '../node.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { configOf, type Deed, type Expiry, isUse, type Run, rulesOf, type Scenario, spelledOut } from '../scenario/scenario.ts';
import { later, none, type TrueTime } from '../time.ts';
import { expire, perform, request } from './perform.ts';
import { type Setup, Simulator } from './simulator.ts';

/** True time zero of a simulated run shows as the moment at which the lab sheet was run. */
export const labSheetEpoch = Date.UTC(2021, 5, 1, 13, 48, 42) * 1_000;

/** `mutate` replaces the protocol of every node, for example by one with a bug. */
export function play(scenario: Scenario, seed: number = scenario.seed, mutate: (protocol: Protocol<Node>) => Protocol<Node> = (p) => p): Run {
  const history: HistoryEvent[] = [];
  staged(scenario, { seed, mutate, vectors: true, observe: (event) => history.push(event) }).run(scenario.span);
  return { scenario, history, from: 0 as TrueTime, epoch: labSheetEpoch, jitter: none };
}

type Staging = Pick<Setup, 'seed' | 'vectors' | 'intervene' | 'observe' | 'delayedBySender'> & {
  readonly mutate?: (protocol: Protocol<Node>) => Protocol<Node>;
};

/** The cluster of a scenario, with all that is to be done to it ahead. */
export function staged(scenario: Scenario, { mutate = (p) => p, ...setup }: Staging): Simulator {
  const idOf = identified(scenario);
  const sim = new Simulator({
    ...setup,
    processes: scenario.nodes.map((n) => ({ ...n, protocol: mutate(node(configOf(scenario, n.role))) })),
    rules: [...(scenario.links ?? []).flatMap((link) => rulesOfDeed(renamed(link, idOf))), ...rulesOf(scenario)],
  });
  for (const deed of spelledOut(scenario.timeline)) sim.at(later(0 as TrueTime, deed.at), () => done(sim, idOf, deed));
  return sim;
}

const identified =
  ({ nodes }: Scenario) =>
  (name: string): NodeId => {
    const id = nodes.find((n) => n.name === name)?.id;
    if (id === undefined) throw new Error(`the scenario names ${name}, which is none of its nodes`);
    return id;
  };

/** Does something more to the cluster of a scenario, at an instant that is yet to come. */
export function intrude(sim: Simulator, scenario: Scenario, deeds: readonly Deed[]): void {
  const idOf = identified(scenario);
  for (const deed of spelledOut(deeds)) sim.intrude(later(0 as TrueTime, deed.at), () => done(sim, idOf, deed));
}

/** A deed of the timeline, now. */
function done(sim: Simulator, idOf: (name: string) => NodeId, deed: Deed | Expiry): void {
  if (deed.verb === 'expire') expire(sim, idOf(deed.node));
  else if (isLinkDeed(deed)) perform(sim, renamed(deed, idOf));
  else if (isUse(deed)) request(sim, deed, deed.node === undefined ? undefined : idOf(deed.node));
  else if (deed.verb === 'lie') {
    const { node: name, to, ...lie } = deed;
    perform(sim, { ...lie, node: idOf(name), ...(to === undefined ? {} : { to: to.map(idOf) }) });
  } else perform(sim, { ...deed, node: idOf(deed.node) });
}
