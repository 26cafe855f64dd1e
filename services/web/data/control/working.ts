/** The commands that were sent, and whose effect the page does not show yet. */
import { signal } from '@preact/signals';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { judgeClocks } from '../../../../shared/runtime/clock-agreement.ts';
import { store } from '../state/model.ts';
import { isSimulated } from '../state/simulated.ts';
import type { OperatorCommand } from './commands.ts';

const working = signal<readonly OperatorCommand[]>([]);

export const isWorking = ({ verb, args }: OperatorCommand): boolean =>
  working.value.some((other) => other.verb === verb && other.args.join() === args.join());
export const isAnyWorking = (verbs: readonly string[]): boolean =>
  working.value.some(({ verb }) => verbs.includes(verb));

const countDown = ({ nodes }: StateView): number => nodes.filter(({ state }) => state === 'down').length;

function showsEffect({ verb, args }: OperatorCommand, before: StateView, now: StateView): boolean {
  const [earlier, node] = [before, now].map(({ nodes }) => nodes.find(({ name }) => name === args[0]));
  switch (verb) {
    case 'kill':
      // The target `holder` names no node.
      return node === undefined ? countDown(now) > countDown(before) : node.state === 'down';
    case 'pause':
      return !node?.up;
    case 'restart':
    case 'resume':
      // A user's program can fail again at its start.
      return node?.up !== false || (node.failure !== undefined && node.incarnation !== earlier?.incarnation);
    case 'scramble':
      return judgeClocks(now).kind !== 'agree';
    case 'switch':
      return now.setup?.number !== before.setup?.number;
    default:
      return !now.faults.some(({ undo }) => undo.verb === verb && undo.args.join() === args.join());
  }
}

/** An effect may never be shown, for example if another operator undoes it. A container can be slow to start. */
const maxWaitMsOf = ({ verb }: OperatorCommand): number => (verb === 'restart' ? 60_000 : 10_000);
/** A command without a lasting effect is marked for this long, so that the user sees the mark. */
const pollIntervalMs = 200;

/** A paused page, or a replay of a live cluster, would never show the effect. */
function showsPresent(): boolean {
  const motion = store.playback.motion.peek();
  return isSimulated ? motion !== 'still' : motion === 'live';
}

/** Marks a command as working until it is refused, or its effect is shown. */
export async function markWorking(
  command: OperatorCommand,
  response: Promise<{ readonly ok: boolean }>,
): Promise<void> {
  const before = store.shown.peek();
  working.value = [...working.peek(), command];
  if ((await response).ok && before !== undefined) {
    const deadlineMs = performance.now() + maxWaitMsOf(command);
    do await new Promise((resolve) => setTimeout(resolve, pollIntervalMs));
    while (
      performance.now() < deadlineMs &&
      showsPresent() &&
      !showsEffect(command, before, store.shown.peek() ?? before)
    );
  }
  working.value = working.peek().filter((other) => other !== command);
}
