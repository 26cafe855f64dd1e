/** Runs a scenario in the simulator, in virtual time. */

import type { NodeId, Protocol } from '../../core/protocol.ts';
import { type Duration, later, none, type TrueTime } from '../../core/time.ts';
import { type Expiry, withExpiries } from '../../runtime/faults/intervals.ts';
import { isLinkFault, mapFaultNodes, rulesOfFault } from '../../runtime/faults/types.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { maxFrequencyOf } from '../../runtime/node/clock-settings.ts';
import { type Node, type NodeConfig, node } from '../../runtime/node/node.ts';
import { workloadOf } from '../../runtime/program/member.ts';
import { programLimits } from '../../runtime/program/protocol.ts';
import {
  baseLinkRulesOf,
  configOf,
  isClusterRequest,
  isLateStart,
  isLogicalRequest,
  type Run,
  type Scenario,
  type TimelineEntry,
} from '../../scenarios/scenario.ts';
import { deliverLogicalRequest, deliverRequest, expireFaults, injectFault } from './inject.ts';
import { Simulator, type SimulatorSetup } from './simulator.ts';

/** In a simulated run, true time zero is displayed as the date and time of the lab sheet's own output. */
export const labSheetEpoch = Date.UTC(2021, 5, 1, 13, 48, 42) * 1_000;

/** `mutate` replaces the protocol of every node, for example by one with a bug. */
export function runScenario(
  scenario: Scenario,
  seed: number = scenario.seed,
  mutate: (protocol: Protocol<Node>) => Protocol<Node> = (p) => p,
): Run {
  const history: HistoryEvent[] = [];
  createScenarioSimulator(scenario, { seed, mutate, vectors: true, observe: (event) => history.push(event) }).run(
    scenario.span,
  );
  return { scenario, history, from: 0 as TrueTime, epoch: labSheetEpoch, jitter: none };
}

/** A `switch` of the timeline that changed nothing. */
export interface DeclinedSwitch {
  /** The time since the start of the run. */
  readonly at: Duration;
  readonly why: string;
}

export type SimulatorOptions = Pick<
  SimulatorSetup,
  'seed' | 'vectors' | 'intervene' | 'observe' | 'delayedBySender'
> & {
  /** Receives a declined switch that the history does not show, because no member was running. */
  readonly onUnrecorded?: (declined: DeclinedSwitch) => void;
  readonly mutate?: (protocol: Protocol<Node>) => Protocol<Node>;
  /** Creates the protocol of each node. Default: the built-in one. */
  readonly protocolOf?: (config: NodeConfig) => Protocol<Node>;
};

/** Creates the simulator for a scenario, with its timeline scheduled. */
export function createScenarioSimulator(
  scenario: Scenario,
  { mutate = (p) => p, protocolOf = node, onUnrecorded, ...setup }: SimulatorOptions,
): Simulator {
  const idOf = createIdLookup(scenario);
  const late =
    workloadOf(scenario) === undefined ? [] : scenario.timeline.filter(isLateStart).map((entry) => entry.node);
  const { berkeley, cristian } = scenario.tuning ?? {};
  const clocks = configOf(scenario, 'member');
  const sim = new Simulator({
    ...setup,
    clocks,
    plannedWork: {
      exchanges: Math.max(berkeley?.probes ?? 0, cristian?.attempts ?? 0),
      requests: scenario.timeline.length,
      steps: protocolOf === node ? 0 : 4 * programLimits.stepsPerRun,
    },
    processes: scenario.nodes.map((n) => ({
      ...n,
      maxFrequency: maxFrequencyOf(clocks),
      down: late.includes(n.name),
      protocol: mutate(protocolOf(configOf(scenario, n.role))),
    })),
    rules: [
      ...(scenario.links ?? []).flatMap((link) => rulesOfFault(mapFaultNodes(link, idOf))),
      ...baseLinkRulesOf(scenario),
    ],
  });
  for (const entry of withExpiries(scenario.timeline))
    sim.at(later(0 as TrueTime, entry.at), () => {
      const why = executeEntry(sim, idOf, entry);
      if (why !== undefined) onUnrecorded?.({ at: entry.at, why });
    });
  return sim;
}

const createIdLookup =
  ({ nodes }: Scenario) =>
  (name: string): NodeId => {
    const id = nodes.find((n) => n.name === name)?.id;
    if (id === undefined) throw new Error(`the scenario names ${name}, which is not one of its nodes`);
    return id;
  };

/** Executes an entry that is not in the scenario's timeline, now. */
export function executeScenarioEntry(sim: Simulator, scenario: Scenario, entry: TimelineEntry | Expiry): void {
  executeEntry(sim, createIdLookup(scenario), entry);
}

/** Returns what `deliverRequest` returns. */
function executeEntry(
  sim: Simulator,
  idOf: (name: string) => NodeId,
  entry: TimelineEntry | Expiry,
): string | undefined {
  if (entry.verb === 'expire') expireFaults(sim, idOf(entry.node));
  else if (isLinkFault(entry)) injectFault(sim, mapFaultNodes(entry, idOf));
  else if (isLogicalRequest(entry)) deliverLogicalRequest(sim, entry, idOf);
  else if (isClusterRequest(entry))
    return deliverRequest(sim, entry, entry.node === undefined ? undefined : idOf(entry.node));
  else if (entry.verb === 'lie') {
    const { node: name, to, ...lie } = entry;
    injectFault(sim, { ...lie, node: idOf(name), ...(to === undefined ? {} : { to: to.map(idOf) }) });
  } else injectFault(sim, { ...entry, node: idOf(entry.node) });
  return undefined;
}
