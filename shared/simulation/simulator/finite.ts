/**
 * Fails a simulated run at the step that computes a number which is not finite. A real node drops such a number, because
 * it must go on. A simulation that did the same would hide the bug, or show its effect only much later.
 */
import type { Effect, Input, Protocol, Step } from '../../core/protocol.ts';
import type { TrueTime } from '../../core/time.ts';
import type { Node } from '../../runtime/node/node.ts';

export function requireFiniteEffects(protocol: Protocol<Node>, name: string, now: () => TrueTime): Protocol<Node> {
  function check(step: Step<Node>, input: Input<Node> | undefined): Step<Node> {
    for (let i = 0; i < step.effects.length; i += 1) {
      const effect = step.effects[i] as Effect<Node>;
      if (hasOnlyFinite(effect)) continue;
      const found = locateNotFinite(effect);
      const cause = input === undefined ? 'its start' : describeInput(input);
      throw new Error(
        `at ${now() / 1e6} s, ${name} computed ${found.value} for ${effect.kind}${found.path}, in ${cause}`,
      );
    }
    return step;
  }
  return {
    start: (member, reading, stored) => check(protocol.start(member, reading, stored), undefined),
    step: (state, input, reading) => check(protocol.step(state, input, reading), input),
  };
}

/** Every effect of a run is tested, so the frequent kinds read only the fields that can be computed. */
function hasOnlyFinite(effect: Effect<Node>): boolean {
  switch (effect.kind) {
    case 'send':
      // Most messages are heartbeats, which only copy the time and the term.
      return effect.message.kind === 'heartbeat.beat' || isFiniteValue(effect.message);
    case 'set-timer':
      return Number.isFinite(effect.after);
    case 'clear-timer':
      return true;
    case 'emit':
      return isFiniteValue(effect.event);
    default:
      return isFiniteValue(effect);
  }
}

function isFiniteValue(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return typeof value !== 'number' || Number.isFinite(value);
  if (Array.isArray(value)) return value.every(isFiniteValue);
  for (const key in value) if (!isFiniteValue(value[key as keyof object])) return false;
  return true;
}

/** Follows the fields that fail `isFiniteValue`, down to the number. */
function locateNotFinite(value: unknown, path = ''): { readonly value: unknown; readonly path: string } {
  const [key, inner] = Object.entries(value as object).find(([, each]) => !isFiniteValue(each)) ?? [];
  return key === undefined ? { value, path } : locateNotFinite(inner, `${path}.${key}`);
}

function describeInput(input: Input<Node>): string {
  if (input.kind === 'message') return `the message ${input.message.kind} from node ${input.from}`;
  return input.kind === 'timer' ? `the timer ${input.timer}` : `the input ${input.kind}`;
}
