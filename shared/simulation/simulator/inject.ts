/**
 * Injects faults and delivers requests in the simulator. On real nodes, the same faults are injected by
 * `services/common/control/local-faults.ts` and by the code that starts and stops the nodes.
 */

import type { NodeId } from '../../core/protocol.ts';
import { none } from '../../core/time.ts';
import { clockLimitsOf } from '../../runtime/clock-limits.ts';
import { commit } from '../../runtime/driver/commit.ts';
import { groupOf } from '../../runtime/faults/overlap.ts';
import { scrambleSteps } from '../../runtime/faults/scramble.ts';
import { type FaultAction, isLinkFault, type NodeFault } from '../../runtime/faults/types.ts';
import { type Choice, noLeaderToSwitch } from '../../runtime/node/node.ts';
import type { ClusterRequest, LogicalRequest } from '../../scenarios/scenario.ts';
import { findNewestLeader } from './newest-leader.ts';
import type { Simulator } from './simulator.ts';

/** Injects a fault now. The caller must call `expireFaults` at the end of a timed node fault. */
export function injectFault(sim: Simulator, fault: FaultAction<NodeId>): void {
  if (isLinkFault(fault)) sim.applyLinkFault(fault);
  else if (isApplicable(sim, fault)) {
    sim.process(fault.node).faults.record(fault, sim.now());
    applyNodeFault(sim, fault);
  }
}

/** Reverts the timed faults of a node that have expired. */
export function expireFaults(sim: Simulator, node: NodeId): void {
  for (const fault of sim.process(node).faults.expire(sim.now()))
    if (isApplicable(sim, fault)) applyNodeFault(sim, fault);
}

/** A node that is down has no process, so only the commands that kill, wipe or restart it apply. */
const isApplicable = (sim: Simulator, fault: NodeFault<NodeId>): boolean =>
  sim.process(fault.node).up || groupOf(fault)?.group === 'down';

/**
 * Delivers a request to the node `id`, or else to the node that the console would choose. Nothing happens if there is
 * no such node, except that a switch is declined. Returns the reason for that if no member is running to record it.
 */
export function deliverRequest(sim: Simulator, request: ClusterRequest, id: NodeId | undefined): string | undefined {
  if (request.verb === 'switch') return deliverSwitch(sim, request.choice, id ?? findNewestLeader(sim.processes)?.id);
  const target = id ?? sim.members.find((member) => sim.process(member).up && !sim.process(member).paused);
  if (request.verb === 'scramble') scramble(sim);
  else if (target === undefined) return undefined;
  else if (request.verb === 'commit') commit(sim.process(target), sim);
  else
    sim
      .process(target)
      .deliver({ kind: 'command', command: { kind: request.verb === 'elect' ? 'election.call' : 'mutex.enter' } });
  return undefined;
}

export function deliverLogicalRequest(sim: Simulator, entry: LogicalRequest, idOf: (name: string) => NodeId): void {
  const request = entry.verb === 'send' ? { type: entry.verb, peer: idOf(entry.peer) } : { type: entry.verb };
  sim.process(idOf(entry.node)).deliver({ kind: 'command', command: { kind: 'program.request', request } });
}

function deliverSwitch(sim: Simulator, choice: Partial<Choice>, id: NodeId | undefined): string | undefined {
  const target = id === undefined ? undefined : sim.process(id);
  if (target?.up === true) {
    target.deliver({ kind: 'command', command: { kind: 'node.switch', ...choice } });
    return undefined;
  }
  const why = target === undefined ? noLeaderToSwitch : `${target.spec.name} is down`;
  const witness = sim.members.map((member) => sim.process(member)).find(({ up, paused }) => up && !paused);
  witness?.record({ kind: 'node.unswitched', why });
  return witness === undefined ? why : undefined;
}

function scramble(sim: Simulator): void {
  const leader = findNewestLeader(sim.processes)?.id;
  const state = leader === undefined ? undefined : sim.process(leader).state;
  if (leader === undefined || state?.role !== 'member') return;
  const running = sim.processes.flatMap(({ spec: { id }, up, paused, state: own }) =>
    up && !paused && own !== undefined ? [{ id, role: own.role }] : [],
  );
  const errorOf = ({ id }: { readonly id: NodeId }): number => sim.process(id).clock.clockTime(sim.now()) - sim.now();
  for (const { node, by } of scrambleSteps(
    running,
    leader,
    state.setup,
    errorOf,
    clockLimitsOf(sim.clocks, state.setup),
  ))
    injectFault(sim, { verb: 'clock', node: node.id, fault: { fault: 'step', by } });
}

function applyNodeFault(sim: Simulator, fault: NodeFault<NodeId>): void {
  const process = sim.process(fault.node);
  switch (fault.verb) {
    case 'kill':
    case 'crash':
      process.crash();
      break;
    case 'wipe':
      process.crash();
      process.wipe();
      break;
    case 'stop':
      process.stop();
      break;
    case 'restart':
      process.stop();
      process.start();
      break;
    case 'pause':
      process.pause();
      break;
    case 'resume':
      process.resume();
      break;
    case 'stall':
      process.stall(fault.lasts);
      break;
    case 'slow':
      process.slow(fault.factor);
      break;
    case 'clock':
      process.applyClockFault(fault.fault);
      break;
    case 'lie':
      sim.applyLie(
        { from: fault.node, by: fault.by, ...(fault.to === undefined ? {} : { to: fault.to }) },
        fault.by === none,
      );
      break;
  }
}
