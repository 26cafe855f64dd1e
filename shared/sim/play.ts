/** Runs a scenario in the simulator, in virtual time. */
import { isLinkDeed, renamed, rulesOfDeed } from '../faults/deeds.ts';
import type { HistoryEvent } from '../history.ts';
import { type Node, node } from '../node.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { configOf, type Deed, type Expiry, isUse, type Run, rulesOf, type Scenario, spelledOut } from '../scenario/scenario.ts';
import { later, none, type TrueTime } from '../time.ts';
import { expire, perform, request } from './perform.ts';
import { type Setup, Simulator } from './simulator.ts';

/** In a simulated run, true time zero is displayed as the date and time of the lab sheet's own output. */
export const labSheetEpoch = Date.UTC(2021, 5, 1, 13, 48, 42) * 1_000;

/** `mutate` replaces the protocol of every node, for example by one with a bug. */
export function play(scenario: Scenario, seed: number = scenario.seed, mutate: (protocol: Protocol<Node>) => Protocol<Node> = (p) => p): Run {
  const history: HistoryEvent[] = [];
  staged(scenario, { seed, mutate, vectors: true, observe: (event) => history.push(event) }).run(scenario.span);
  return { scenario, history, from: 0 as TrueTime, epoch: labSheetEpoch, jitter: none };
}

type SimulatorOptions = Pick<Setup, 'seed' | 'vectors' | 'intervene' | 'observe' | 'delayedBySender'> & {
  readonly mutate?: (protocol: Protocol<Node>) => Protocol<Node>;
};

/** Creates the simulator for a scenario, with its timeline scheduled. */
export function staged(scenario: Scenario, { mutate = (p) => p, ...setup }: SimulatorOptions): Simulator {
  const idOf = createIdLookup(scenario);
  const sim = new Simulator({
    ...setup,
    processes: scenario.nodes.map((n) => ({ ...n, protocol: mutate(node(configOf(scenario, n.role))) })),
    rules: [...(scenario.links ?? []).flatMap((link) => rulesOfDeed(renamed(link, idOf))), ...rulesOf(scenario)],
  });
  for (const entry of spelledOut(scenario.timeline)) sim.at(later(0 as TrueTime, entry.at), () => executeEntry(sim, idOf, entry));
  return sim;
}

const createIdLookup =
  ({ nodes }: Scenario) =>
  (name: string): NodeId => {
    const id = nodes.find((n) => n.name === name)?.id;
    if (id === undefined) throw new Error(`the scenario names ${name}, which is not one of its nodes`);
    return id;
  };

/** Schedules additional timeline entries in a running simulation. Their times must be in the future. */
export function intrude(sim: Simulator, scenario: Scenario, entries: readonly Deed[]): void {
  const idOf = createIdLookup(scenario);
  for (const entry of spelledOut(entries)) sim.scheduleFirst(later(0 as TrueTime, entry.at), () => executeEntry(sim, idOf, entry));
}

function executeEntry(sim: Simulator, idOf: (name: string) => NodeId, entry: Deed | Expiry): void {
  if (entry.verb === 'expire') expire(sim, idOf(entry.node));
  else if (isLinkDeed(entry)) perform(sim, renamed(entry, idOf));
  else if (isUse(entry)) request(sim, entry, entry.node === undefined ? undefined : idOf(entry.node));
  else if (entry.verb === 'lie') {
    const { node: name, to, ...lie } = entry;
    perform(sim, { ...lie, node: idOf(name), ...(to === undefined ? {} : { to: to.map(idOf) }) });
  } else perform(sim, { ...entry, node: idOf(entry.node) });
}
