/**
 * A console for a simulated cluster. Its nodes report events and execute commands as real nodes do. It has no sockets
 * and no timers.
 */

import { parseNodeCommand } from '../../../services/common/control/commands.ts';
import { type CommandRouter, createCommandRouter } from '../../../services/console/control/commands.ts';
import { LinkFaults } from '../../../services/console/control/link-faults.ts';
import { createProcessControl, type SendCommand } from '../../../services/console/control/process-control.ts';
import { runnableScenarios } from '../../../services/console/control/timelines.ts';
import type { LiveOptions } from '../../../services/console/server/live.ts';
import { clusterOf } from '../../../services/launcher/cluster.ts';
import { electionDefaults } from '../../../shared/algorithms/elections/config.ts';
import { mutexDefaults } from '../../../shared/algorithms/locks/config.ts';
import { type NodeId, nodeId } from '../../../shared/core/protocol.ts';
import { later, milliseconds, ppm, seconds } from '../../../shared/core/time.ts';
import { undoCommands } from '../../../shared/monitor/commands/process-commands.ts';
import type { SetupView } from '../../../shared/monitor/frames/live-frames.ts';
import { Monitor } from '../../../shared/monitor/monitor.ts';
import { uniformDelay } from '../../../shared/runtime/faults/delay.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import type { State } from '../../../shared/runtime/node/node.ts';
import { switchable } from '../../../shared/runtime/node/switch-arguments.ts';
import { mutexConfigOf } from '../../../shared/runtime/tuning.ts';
import { structureOf } from '../../../shared/runtime/view.ts';
import { configOf, type Scenario } from '../../../shared/scenarios/scenario.ts';
import { injectFault } from '../../../shared/simulation/simulator/inject.ts';
import { createScenarioSimulator } from '../../../shared/simulation/simulator/run-scenario.ts';

export const tickMs = 100;

/** Differences from the cluster of `npm start`. */
export type ClusterOverrides = Partial<
  Pick<Scenario, 'clock' | 'election' | 'mutex' | 'timeline' | 'seed' | 'tuning'>
> & {
  readonly members?: number;
};

export interface SimulatedConsole {
  readonly monitor: Monitor;
  readonly router: CommandRouter;
  readonly hello: LiveOptions['hello'];
  /** In microseconds of true time. */
  nowUs(): number;
  /** Simulates `s` seconds at once, and calls `each` after every snapshot. */
  advance(s: number, each?: () => void): void;
}

export function createSimulatedConsole({ members, ...overrides }: ClusterOverrides = {}): SimulatedConsole {
  const cluster = clusterOf(members).map((node) => ({
    ...node,
    id: nodeId(node.id),
    offset: milliseconds(node.offsetMs),
    drift: ppm(node.driftPpm.real),
  }));
  const scenario: Scenario = {
    name: 'simulated',
    title: '',
    seed: 7,
    nodes: cluster,
    clock: 'berkeley',
    election: {},
    mutex: { workload: mutexDefaults.workload },
    delay: uniformDelay(milliseconds(2), milliseconds(8)),
    loss: 0,
    span: seconds(1),
    timeline: [],
    expectations: [],
    ...overrides,
  };
  const mutex = mutexConfigOf({ ...configOf(scenario, 'member').mutex });
  const room = new Monitor(
    cluster,
    'simulator',
    { rho: ppm(200) },
    {
      ...electionDefaults,
      ...scenario.election,
      detector: { ...electionDefaults.detector, ...scenario.election?.detector },
    },
    { ...mutex, fencing: true },
  );
  const unreported: HistoryEvent[] = [];
  const sim = createScenarioSimulator(scenario, {
    seed: scenario.seed,
    vectors: true,
    observe: (event) => unreported.push(event),
  });
  const nowUs = (): number => sim.now();
  /** The number of events reported, by node and incarnation. */
  const eventCounts = new Map<string, number>();
  /** Paused nodes, which report nothing. */
  const paused = new Set<NodeId>();

  function reportEvents(): void {
    const events = unreported.splice(0).map((event) => {
      const key = `${event.node} ${event.incarnation}`;
      const seq = (eventCounts.get(key) ?? 0) + 1;
      eventCounts.set(key, seq);
      return { ...event, seq };
    });
    for (const node of room.nodes) {
      const { up, incarnation, state } = sim.process(node.id);
      const nodeEvents = events.filter((event) => event.node === node.id && event.kind !== 'node.stopped');
      if (up && node.incarnation !== incarnation)
        room.handleFrame(
          node,
          {
            type: 'hello',
            bootId: 'b',
            name: node.name,
            role: node.role,
            incarnation,
            trueUs: nowUs(),
            ...setupOf(state),
          },
          nowUs(),
        );
      if (nodeEvents.length > 0) room.handleFrame(node, { type: 'events', events: nodeEvents }, nowUs());
      if (up) node.connected = true;
      else room.handleDisconnect(node);
      if (state !== undefined && !paused.has(node.id))
        room.handleFrame(
          node,
          {
            type: 'upto',
            trueUs: nowUs(),
            messages: node === room.nodes[0] ? Object.fromEntries(sim.counts) : {},
          },
          nowUs(),
        );
    }
    room.tick(nowUs());
  }

  const sendCommand: SendCommand = async ({ id }, verb, args) => {
    const parsed = parseNodeCommand(verb, args, cluster);
    if (!parsed.ok) return parsed;
    if (parsed.request.kind === 'command') sim.process(id).deliver(parsed.request);
    else if (parsed.request.kind === 'fault') injectFault(sim, { ...parsed.request.fault, node: id });
    // A real node applies link faults to its own messages. The simulator applies them for all nodes, so inject the
    // fault only once.
    else if (parsed.request.kind === 'links' && id === cluster[0]?.id) injectFault(sim, parsed.request.fault);
    return { ok: true };
  };
  const act: Parameters<typeof createProcessControl>[3] = async (verb, name, duration) => {
    const node = cluster.find((one) => one.name === name)?.id ?? nodeId(1);
    const inject = (command: typeof verb): void => {
      injectFault(sim, { verb: command, node });
      if (command === 'pause') paused.add(node);
      else paused.delete(node);
    };
    inject(verb);
    const undo = undoCommands[verb];
    if (duration !== undefined && undo !== undefined) sim.at(later(sim.now(), duration), () => inject(undo));
    return { ok: true };
  };
  const links = new LinkFaults(room, sendCommand, nowUs);
  return {
    monitor: room,
    router: createCommandRouter(
      room,
      createProcessControl(room, nowUs, sendCommand, act, () => undefined),
      sendCommand,
      (verb, args) => links.execute(verb, args),
      nowUs,
    ),
    hello: {
      cluster: cluster.map(({ id, name, role }) => ({ id, name, role })),
      world: 'simulator',
      grafana: null,
      epoch: 1,
      choices: switchable,
      scenarios: runnableScenarios(cluster),
      structure: structureOf(mutex, sim.members),
      hasManualElections: scenario.election?.begins === 'manual',
    },
    nowUs,
    advance(s, each = () => undefined) {
      for (let i = 0; i < Math.round((s * 1_000) / tickMs); i += 1) {
        sim.run(milliseconds(tickMs));
        reportEvents();
        each();
      }
    },
  };
}

/** The algorithms of a member, as it reports them in its `hello` frame. */
function setupOf(state: State | undefined): { readonly setup?: SetupView } {
  if (state?.role !== 'member') return {};
  const { number, election, mode, clock, discipline, mutex } = state.setup;
  return { setup: { number, election, mode, clock, discipline, mutex } };
}
