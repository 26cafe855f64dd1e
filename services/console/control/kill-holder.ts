/**
 * `kill holder`. The console learns of an entry only when it is over, and a kill can take a second on a busy machine. So
 * it asks one member to enter and to stay inside (`services/node/control/stay.ts`), and then kills it as any other node.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  entryWithinUs,
  explainNoHolder,
  listCandidates,
  visibleSectionUs,
} from '../../../shared/monitor/commands/holder.ts';
import { notInsideYet, type Result } from '../../../shared/monitor/commands/results.ts';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import type { Monitor } from '../../../shared/monitor/monitor.ts';
import type { NodeRecord } from '../../../shared/monitor/nodes/node-record.ts';
import type { SendCommand } from './process-control.ts';

const askEveryMs = 100;
/** Longer than a kill may take. If the console ends meanwhile, the member leaves after this time. */
const stay = '30s';

/** On a busy machine, a member is often unreachable for a moment. */
const mayRecover = ({ nodes }: StateView): boolean =>
  nodes.some(({ role, state }) => role === 'member' && (state === 'unreachable' || state === 'starting'));

/** Returns a function that kills a member with `kill` while that member is in the critical section. */
export function createHolderKiller(
  monitor: Monitor,
  sendCommand: SendCommand,
  nowUs: () => number,
): (kill: (node: NodeRecord) => Promise<Result>) => Promise<Result> {
  let isBusy = false;

  function choose(chosen: NodeRecord | undefined): NodeRecord | undefined {
    const candidates = listCandidates(monitor.snapshot.state);
    const isVisible = monitor.lock.workload.longest >= visibleSectionUs;
    const { name } =
      candidates.find(({ mutex }) => isVisible && mutex?.state === 'held') ??
      candidates.find((one) => one.name === chosen?.name) ??
      candidates[0] ??
      {};
    return monitor.nodes.find((node) => node.name === name);
  }

  async function killInside(kill: (node: NodeRecord) => Promise<Result>): Promise<Result> {
    const deadlineUs = nowUs() + entryWithinUs;
    let chosen: NodeRecord | undefined;
    const letLeave = (): void => void (chosen && sendCommand(chosen, 'stay', ['0s']));
    while (monitor.snapshot.state.mutex !== null && nowUs() < deadlineUs) {
      const next = choose(chosen);
      if (next === undefined && !mayRecover(monitor.snapshot.state)) break;
      if (next !== undefined) {
        if (next !== chosen) letLeave();
        chosen = next;
        const reply = await sendCommand(next, 'stay', [stay]);
        const result = reply.ok ? await kill(next) : reply;
        if (result.ok) return { ...result, holder: next.name };
        if (reply.ok || (reply.error !== notInsideYet && reply.isUndelivered !== true)) {
          letLeave();
          return result;
        }
      }
      await sleep(askEveryMs);
    }
    letLeave();
    return { ok: false, error: explainNoHolder(monitor.snapshot.state) };
  }

  return async (kill) => {
    if (isBusy) return { ok: false, error: 'another kill of the holder has not finished' };
    isBusy = true;
    return killInside(kill).finally(() => {
      isBusy = false;
    });
  };
}
