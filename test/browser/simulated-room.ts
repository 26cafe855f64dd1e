/** The control room over a simulated cluster: its nodes tell what they do as real ones would, and obey commands. No sockets, and no time of its own. */

import { parseNodeCommand } from '../../services/common/control/commands.ts';
import { type CommandRouter, createCommandRouter } from '../../services/console/control/commands.ts';
import { LinkFaults } from '../../services/console/control/link-faults.ts';
import { createProcessControl, type SendCommand, undoCommands } from '../../services/console/control/process-control.ts';
import { runnableScenarios } from '../../services/console/control/timelines.ts';
import { Monitor } from '../../services/console/monitor/monitor.ts';
import type { ConsoleEvent, HelloFrame, SetupView } from '../../services/console/protocol/live-frames.ts';
import { clusterOf } from '../../services/lab/launcher/cluster.ts';
import { electionDefaults } from '../../shared/elections/config.ts';
import { uniformDelay } from '../../shared/faults/delay.ts';
import type { HistoryEvent } from '../../shared/history.ts';
import { mutexDefaults } from '../../shared/locks/config.ts';
import { catalogue } from '../../shared/node/catalogue.ts';
import { switchable } from '../../shared/node/switch-arguments.ts';
import type { State } from '../../shared/node.ts';
import { type NodeId, nodeId } from '../../shared/protocol.ts';
import { configOf, type Scenario } from '../../shared/scenario/scenario.ts';
import { injectFault } from '../../shared/sim/inject.ts';
import { createScenarioSimulator } from '../../shared/sim/run-scenario.ts';
import { later, milliseconds, ppm, seconds } from '../../shared/time.ts';
import { mutexConfigOf } from '../../shared/tuning.ts';
import { awaitedBy, structureOf } from '../../shared/view.ts';

export const tickMs = 100;

/** What is other than in the cluster of `npm start`. */
export type Other = Partial<Pick<Scenario, 'clock' | 'election' | 'mutex' | 'timeline' | 'seed'>> & { readonly members?: number };

export interface SimulatedRoom {
  readonly room: Monitor;
  readonly operates: CommandRouter;
  readonly hello: Pick<HelloFrame, 'cluster' | 'world' | 'grafana' | 'epoch' | 'choices' | 'catalogue' | 'scenarios' | 'structure'>;
  /** In microseconds of true time. */
  nowUs(): number;
  /** So many seconds pass at once; `each` is called for every picture. */
  advance(s: number, each?: () => void): void;
}

export function simulatedRoom({ members, ...other }: Other = {}): SimulatedRoom {
  const cluster = clusterOf(members).map((node) => ({
    ...node,
    id: nodeId(node.id),
    offset: milliseconds(node.offsetMs),
    drift: ppm(node.driftPpm),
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
    ...other,
  };
  const mutex = mutexConfigOf({ ...configOf(scenario, 'member').mutex });
  const room = new Monitor(cluster, 'simulator', { rho: ppm(200) }, { ...electionDefaults, ...scenario.election }, { ...mutex, fencing: true });
  const untold: HistoryEvent[] = [];
  const sim = createScenarioSimulator(scenario, { seed: scenario.seed, vectors: true, observe: (event) => untold.push(event) });
  const awaits = awaitedBy(mutex);
  const nowUs = (): number => sim.now();
  /** By node and start, how many events it has told. */
  const numbers = new Map<string, number>();
  /** Who was paused says nothing. */
  const still = new Set<NodeId>();

  function tell(): void {
    const events = untold.splice(0).map((event) => {
      const key = `${event.node} ${event.incarnation}`;
      numbers.set(key, (numbers.get(key) ?? 0) + 1);
      return { ...event, seq: numbers.get(key) } as unknown as ConsoleEvent;
    });
    for (const node of room.nodes) {
      const { up, incarnation, state } = sim.process(node.id);
      const said = events.filter((event) => event.node === node.id && event.kind !== 'node.stopped');
      if (up && node.incarnation !== incarnation)
        room.handleFrame(
          node,
          { type: 'hello', bootId: 'b', name: node.name, role: node.role, incarnation, trueUs: nowUs(), ...setupOf(state) },
          nowUs(),
        );
      if (said.length > 0) room.handleFrame(node, { type: 'events', events: said }, nowUs());
      node.connected = up;
      if (state !== undefined && !still.has(node.id))
        room.handleFrame(
          node,
          { type: 'upto', trueUs: nowUs(), messages: node === room.nodes[0] ? Object.fromEntries(sim.counts) : {}, awaits: awaits(state) },
          nowUs(),
        );
    }
    room.tick(nowUs());
  }

  const order: SendCommand = async ({ id }, verb, args) => {
    const parsed = parseNodeCommand(verb, args, cluster);
    if (!parsed.ok) return parsed;
    if (parsed.request.kind === 'command') sim.process(id).deliver(parsed.request);
    else if (parsed.request.kind === 'fault') injectFault(sim, { ...parsed.request.fault, node: id });
    // Each node judges what it sends; the simulator's links judge for all of them.
    else if (parsed.request.kind === 'links' && id === cluster[0]?.id) injectFault(sim, parsed.request.fault);
    return { ok: true };
  };
  const act: Parameters<typeof createProcessControl>[3] = async (verb, name, lasts) => {
    const node = cluster.find((one) => one.name === name)?.id ?? nodeId(1);
    const suffer = (what: typeof verb): void => {
      injectFault(sim, { verb: what, node });
      if (what === 'pause') still.add(node);
      else still.delete(node);
    };
    suffer(verb);
    const end = undoCommands[verb];
    if (lasts !== undefined && end !== undefined) sim.at(later(sim.now(), lasts), () => suffer(end));
    return { ok: true };
  };
  const links = new LinkFaults(room, order, nowUs);
  return {
    room,
    operates: createCommandRouter(
      room,
      createProcessControl(room, nowUs, order, act, () => undefined),
      order,
      (verb, args) => links.execute(verb, args),
      nowUs,
    ),
    hello: {
      cluster: cluster.map(({ id, name, role }) => ({ id, name, role })),
      world: 'simulator',
      grafana: null,
      epoch: 1,
      choices: switchable,
      catalogue,
      scenarios: runnableScenarios(cluster),
      structure: structureOf(mutex, sim.members),
    },
    nowUs,
    advance(s, each = () => undefined) {
      for (let i = 0; i < Math.round((s * 1_000) / tickMs); i += 1) {
        sim.run(milliseconds(tickMs));
        tell();
        each();
      }
    },
  };
}

/** What a member runs, as it says when it is greeted. */
function setupOf(state: State | undefined): { readonly setup?: SetupView } {
  if (state?.role !== 'member') return {};
  const { number, election, mode, clock, discipline, mutex } = state.setup;
  return { setup: { number, election, mode, clock, discipline, mutex } };
}
