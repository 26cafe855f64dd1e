/** Carries deeds out in the simulator: the same ones that are done to real nodes, in `services/common/control/own-deeds.ts` and by launchers. */
import { type Deed, isLinkDeed, type NodeDeed } from '../faults/deeds.ts';
import { groupOf } from '../faults/overlap.ts';
import { scrambleSteps } from '../faults/scramble.ts';
import { commit } from '../host/commit.ts';
import { compareTerms, type NodeId } from '../protocol.ts';
import type { Use } from '../scenario/scenario.ts';
import { none } from '../time.ts';
import type { Simulator } from './simulator.ts';

/** At this moment. The caller must call `expire` at the end of a timed fault of a node. */
export function perform(sim: Simulator, deed: Deed<NodeId>): void {
  if (isLinkDeed(deed)) sim.suffer(deed);
  else if (applies(sim, deed)) {
    sim.process(deed.node).faults.record(deed, sim.now());
    befall(sim, deed);
  }
}

/** Ends the timed faults of a node that are over. */
export function expire(sim: Simulator, node: NodeId): void {
  for (const deed of sim.process(node).faults.expire(sim.now())) if (applies(sim, deed)) befall(sim, deed);
}

/** A node that is down has no process to pause, and none that holds a fault of its clock. */
const applies = (sim: Simulator, deed: NodeDeed<NodeId>): boolean => sim.process(deed.node).up || groupOf(deed)?.group === 'down';

/** Hands a request to a node: to `id`, or else to the node that the console would choose. Nothing happens if there is no such node. */
export function request(sim: Simulator, use: Use, id: NodeId | undefined): void {
  if (use.verb === 'scramble') {
    scramble(sim);
    return;
  }
  const target =
    id ?? (use.verb === 'switch' ? newestLeader(sim) : sim.members.find((member) => sim.process(member).up && !sim.process(member).paused));
  if (target === undefined) return;
  const process = sim.process(target);
  if (use.verb === 'commit') commit(process, sim);
  else if (use.verb === 'switch') process.deliver({ kind: 'command', command: { kind: 'node.switch', ...use.choice } });
  else process.deliver({ kind: 'command', command: { kind: use.verb === 'elect' ? 'election.call' : 'mutex.enter' } });
}

function scramble(sim: Simulator): void {
  const leader = newestLeader(sim);
  const state = leader === undefined ? undefined : sim.process(leader).state;
  if (leader === undefined || state?.role !== 'member') return;
  const running = sim.processes.flatMap(({ spec: { id }, up, paused, state: own }) =>
    up && !paused && own !== undefined ? [{ id, role: own.role }] : [],
  );
  for (const { node, by } of scrambleSteps(running, leader, state.setup))
    perform(sim, { verb: 'clock', node: node.id, fault: { fault: 'step', by } });
}

/** Of the members that take themselves for the leader, the one with the latest term. */
function newestLeader(sim: Simulator): NodeId | undefined {
  const claims = sim.members.flatMap((id) => {
    const { state } = sim.process(id);
    const { leader, term } = state?.role === 'member' ? state.election.leadership : {};
    return leader === id && term !== undefined ? [{ id, term }] : [];
  });
  return claims.toSorted((a, b) => compareTerms(b.term, a.term))[0]?.id;
}

function befall(sim: Simulator, deed: NodeDeed<NodeId>): void {
  const process = sim.process(deed.node);
  switch (deed.verb) {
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
      process.stall(deed.lasts);
      break;
    case 'slow':
      process.slow(deed.factor);
      break;
    case 'clock':
      process.disturb(deed.fault);
      break;
    case 'lie':
      sim.lie({ from: deed.node, by: deed.by, ...(deed.to === undefined ? {} : { to: deed.to }) }, deed.by === none);
      break;
  }
}
