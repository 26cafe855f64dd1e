/** What a node tells a console about itself, and how it executes the console's commands. */
import { entryRefusalOf } from '../../../shared/runtime/view.ts';
import { bootId, processStartUs } from '../../common/clock.ts';
import { type NodeCommand, parseNodeCommand } from '../../common/control/commands.ts';
import type { NodeContext } from '../context.ts';
import { generationOf, setupOf } from '../metrics/state-response.ts';
import { containerStartUs } from './container.ts';
import type { History } from './history.ts';
import { prepareProcessFault } from './process-faults.ts';
import { stayInside } from './stay.ts';
import type { WatchedNode } from './watchers.ts';

export function toWatchedNode(
  { config, identity, counts, runtime }: NodeContext,
  history: History,
  version: string,
  host: WatchedNode['host'],
): WatchedNode {
  const { cluster, self } = config;
  /** The reason why the protocol declined the last command. */
  let declineReason: string | undefined;
  history.onEvent((event) => {
    if (event.kind === 'node.unswitched') declineReason = event.why;
  });

  /** Returns the reason why this node cannot run the command, if there is one. */
  function checkCommand(request: NodeCommand): string | undefined {
    if (request.kind !== 'command' || request.command.kind !== 'mutex.enter') return undefined;
    if (self.role !== 'member') return `${self.name} is a ${self.role}: only members enter the critical section`;
    return entryRefusalOf(runtime().snapshot().state);
  }

  return {
    hello: () => ({
      version,
      bootId: bootId(),
      name: self.name,
      role: self.role,
      incarnation: identity.incarnation,
      processUs: processStartUs(),
      containerUs: containerStartUs(),
      ...setupOf(runtime().snapshot()),
      ...generationOf(runtime().snapshot()),
    }),
    history,
    recordedUpTo: () => runtime().recordedUpTo(),
    host,
    mode() {
      const { state } = runtime();
      return state.role === 'member' ? state.setup.mode : undefined;
    },
    counts: () => counts.byKind,
    pingMs: config.pingMs,
    handleCommand(command, args) {
      const parsed = parseNodeCommand(command, args, cluster);
      if (!parsed.ok) return parsed;
      if (parsed.request.kind === 'process') return prepareProcessFault(parsed.request);
      if (parsed.request.kind === 'stay') return stayInside(runtime(), parsed.request.duration);
      const error = checkCommand(parsed.request);
      if (error !== undefined) return { ok: false, error };
      declineReason = undefined;
      runtime().runCommand(parsed.request);
      return declineReason === undefined ? { ok: true } : { ok: false, error: declineReason };
    },
  };
}
