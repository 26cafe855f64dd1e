/** Finds the command that an event is the effect of. A command waits for one effect on each of its nodes. */

import { isSilent, type NodeState } from '../../core/node-state.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { type Change, givenUsOf } from '../facts/episodes.ts';
import type { CommandNote } from '../facts/records.ts';

type Kinds = readonly Change['kind'][];

const ends: Kinds = ['crashed', 'stopped'];
const processEffects: Readonly<Record<string, Kinds>> = {
  kill: ends,
  crash: ends,
  wipe: ends,
  stop: ends,
  restart: ['restarted', 'started'],
  pause: ['paused'],
  stall: ['paused', 'unreachable'],
  resume: ['resumed'],
};
const clockVerbs = ['step', 'leap', 'flip', 'strobe', 'drift', 'wander', 'sine', 'freeze', 'thaw', 'steady', 'lie'];

/** The kinds of change that the nodes' events can show for a command. Others, such as `slow`, leave no event. */
export function effectsOf({ verb }: CommandNote): Kinds {
  if (verb === 'switch') return ['switched'];
  if (verb === 'scramble' || clockVerbs.includes(verb)) return ['clock-fault'];
  return Object.hasOwn(processEffects, verb) ? (processEffects[verb] as Kinds) : [];
}

const actsOnProcess = ({ verb }: CommandNote): boolean => Object.hasOwn(processEffects, verb);

function canActOn({ verb }: CommandNote, state: NodeState): boolean {
  if (verb === 'restart') return true;
  if (verb === 'resume') return isSilent(state);
  if (verb === 'stall') return state === 'running' || state === 'starting';
  if (verb === 'pause') return state !== 'paused' && state !== 'down';
  return state !== 'down';
}

/** A pause can be too short for the console to notice, and a scramble makes only steps. */
function canCause(command: CommandNote, event: HistoryEvent): boolean {
  const { verb, lasts = Number.POSITIVE_INFINITY } = command;
  if (verb === 'pause' || verb === 'stall') return event.trueUs <= givenUsOf(command) + lasts;
  return verb !== 'scramble' || (event.kind === 'clock.fault' && event.fault === 'step');
}

interface Wait {
  readonly command: CommandNote;
  readonly node: number;
}

export class AwaitedEffects {
  #waits: readonly Wait[] = [];

  /** `states` has the nodes that the command may act on. */
  add(command: CommandNote, states: ReadonlyMap<number, NodeState>): void {
    const [effect] = effectsOf(command);
    if (effect === undefined) return;
    // A command that names no node acts on only some of them, so the others would wait for ever.
    const isOutdated = ({ command: earlier, node }: Wait): boolean =>
      givenUsOf(earlier) < givenUsOf(command) &&
      (earlier.nodes.length === 0
        ? effectsOf(earlier).includes(effect)
        : states.has(node) && actsOnProcess(earlier) && actsOnProcess(command) && !isAwaited(earlier));
    const added = [...states].flatMap(([node, state]) =>
      canActOn(command, state) || this.#waitsForProcess(node) ? { command, node } : [],
    );
    this.#waits = [...this.#waits.filter((wait) => !isOutdated(wait)), ...added];
  }

  /** Returns the oldest command that waits for this change of the event's node. */
  take(kind: Change['kind'], event: HistoryEvent): CommandNote | undefined {
    const own = this.#waits.filter(({ node }) => node === event.node);
    const wait = own.find(({ command }) => effectsOf(command).includes(kind) && canCause(command, event));
    // The faults of a clock end with its process.
    const lost = ends.includes(kind) ? own.filter(({ command }) => !actsOnProcess(command)) : [];
    this.#waits = this.#waits.filter((one) => one !== wait && !lost.includes(one));
    if (kind === 'switched' && wait !== undefined) this.cancel((command) => command === wait.command);
    return wait?.command;
  }

  cancel(matches: (command: CommandNote) => boolean): void {
    this.#waits = this.#waits.filter(({ command }) => !matches(command));
  }

  /** The node's state is about to change, as after `kill` and `restart` in one instant. */
  #waitsForProcess(node: number): boolean {
    return this.#waits.some((wait) => wait.node === node && actsOnProcess(wait.command));
  }
}

/** The console may get the next command before it sees the effect of this one. */
const isAwaited = ({ number, verb }: CommandNote): boolean =>
  number !== undefined && verb !== 'pause' && verb !== 'stall';
