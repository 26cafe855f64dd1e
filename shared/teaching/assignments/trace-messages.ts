/** Finds out what the network did to a program's messages, which the program's own steps do not show. */
import type { ProgramAction } from '../../runtime/program/protocol.ts';
import type { Loss, ProgramRun } from '../../simulation/simulator/run-program.ts';
import { endOf } from './checks/periods.ts';
import type { TimedExchange } from './types.ts';

type Played = Pick<ProgramRun, 'run' | 'steps' | 'losses'>;

/**
 * The `send` actions whose message never arrived, and whose sender is not told so. A lock has none, because its links
 * resend. An election is told about a receiver that is down.
 */
export function findLosses({ run: { scenario }, steps, losses }: Played): ReadonlyMap<ProgramAction, Loss> {
  if (scenario.mutex?.algorithm === 'program') return new Map();
  return new Map(
    steps.flatMap(({ actions, sent = [] }) =>
      actions
        .filter(({ type }) => type === 'send')
        .flatMap((action, i) => {
          const loss = losses.get(sent[i] ?? 0);
          return loss === 'lost' || (loss === 'down' && scenario.clock === 'program') ? [[action, loss] as const] : [];
        }),
    ),
  );
}

/**
 * Whether a step's message arrived during a fault that loses messages, because it was already on its way when the fault
 * began.
 */
export function isSentBeforeFault({ run, steps }: Played, { at, node, input, received }: TimedExchange): boolean {
  if (input.type !== 'message' || input.peer === node || received === undefined) return false;
  const send = steps.find(({ sent }) => sent?.includes(received));
  return run.scenario.timeline.some(
    (fault) =>
      (fault.verb === 'lose' || fault.verb === 'partition') &&
      fault.at <= at &&
      at < endOf(fault) &&
      // The nodes start before a fault at time zero begins.
      (send?.at ?? at) < Math.max(1, fault.at),
  );
}
