/**
 * A member in which a user's program is the clock algorithm, the election or the lock. All other parts are Lockstep's
 * own.
 */
import { electionDefaults } from '../../algorithms/elections/config.ts';
import { type ProgramPart, programPartsOf } from '../../core/program.ts';
import type { Effect, PersistentState, Protocol, Step } from '../../core/protocol.ts';
import { microseconds } from '../../core/time.ts';
import { type Node, type NodeConfig, node } from '../node/node.ts';
import type { ProgramParts } from '../node/types.ts';
import { programClock } from './clock.ts';
import { Conversation, type ConversationOptions } from './conversation.ts';
import { programElection } from './election.ts';
import { programLock } from './lock.ts';
import { programLogicalClock } from './logical.ts';
import type { Launch } from './process.ts';

/** The algorithm names of a `NodeConfig` or a `Scenario`. */
interface Algorithms {
  readonly clock?: string | undefined;
  readonly election?: { readonly algorithm?: string } | undefined;
  readonly mutex?: { readonly algorithm?: string } | undefined;
}

/** `programPartsOf` for a configuration or a scenario. */
export const workloadsOf = ({ clock, election, mutex }: Algorithms): readonly ProgramPart[] =>
  programPartsOf({ clock, election: election?.algorithm, mutex: mutex?.algorithm });

/** The part that a program replaces, if there is one. */
export const workloadOf = (algorithms: Algorithms): ProgramPart | undefined => workloadsOf(algorithms)[0];

export interface ProgramMember extends Protocol<Node> {
  /** Ends the running program. The runtime must call it, because a protocol is not told when its node stops. */
  end(): void;
}

/**
 * The protocol of one member. Unlike a built-in protocol it is not pure, because the program's state is in another
 * process: nodes cannot share it, and the model checker cannot run it. `start` and `step` throw a `ProgramError` if the
 * program fails.
 */
export function programMember(config: NodeConfig, launch: Launch, options: ConversationOptions = {}): ProgramMember {
  const [workload, second] = workloadsOf(config);
  if (workload === undefined) throw new Error('a program was given, but no algorithm is "program"');
  if (second !== undefined)
    throw new Error(`a program fills one part, but both ${workload} and ${second} are "program"`);
  const timer = `program.${workload}-timer` as const;
  let conversation: Conversation<ProgramPart> | undefined;
  let persisted: PersistentState = { term: null };
  /** The time for which the node's timer is set. This single timer serves all timers of the program. */
  let armed: number | undefined;

  function current<W extends ProgramPart>(): Conversation<W> {
    if (conversation === undefined) throw new Error('the node has not started');
    return conversation as Conversation<W>;
  }

  const startProgram = ({
    member,
    now,
    stored,
  }: Pick<Conversation<ProgramPart>, 'member' | 'now' | 'stored'>): void => {
    conversation?.end();
    const settings = {
      ...options,
      ring: config.election?.ring,
      workload: config.isLogical ? 'logical' : workload,
    } as const;
    conversation = new Conversation(workload, launch, settings, member, now, stored);
  };

  const parts: Readonly<Record<ProgramPart, () => ProgramParts>> = {
    clock: () => ({
      clock: config.isLogical ? programLogicalClock(current) : programClock(current, config.cristian.rho),
    }),
    election: () => ({ election: programElection(current, (config.election ?? electionDefaults).begins) }),
    mutex: () => ({ lock: programLock(current, () => startProgram(current())) }),
  };
  const inner = node(config, parts[workload]());

  /**
   * A `persist` effect replaces everything on disk, so each one must contain both the program's stored value and the
   * term.
   */
  function keepWith(change: Partial<PersistentState>): PersistentState {
    persisted = { ...persisted, ...change };
    return persisted;
  }

  /** Persists the stored value before any message leaves, and sets the node's timer for whatever is due first. */
  function finishStep({ state, effects }: Step<Node>): Step<Node> {
    const { stored, nextDue, now } = current();
    const all: Effect<Node>[] = [];
    if (stored !== (persisted.program ?? null)) all.push({ kind: 'persist', keep: keepWith({ program: stored }) });
    for (const effect of effects)
      all.push(effect.kind === 'persist' ? { ...effect, keep: keepWith(effect.keep) } : effect);
    if (nextDue !== armed)
      all.push(
        nextDue === undefined
          ? { kind: 'clear-timer', timer }
          : { kind: 'set-timer', timer, after: microseconds(Math.max(0, nextDue - now.mono)) },
      );
    armed = nextDue;
    return { state, effects: all };
  }

  return {
    start(member, now, stored) {
      persisted = stored ?? { term: null };
      armed = undefined;
      startProgram({ member, now, stored: persisted.program ?? null });
      return finishStep(inner.start(member, now, stored));
    },
    step(state, input, now) {
      current().now = now;
      if (input.kind === 'timer' && input.timer === timer) armed = undefined;
      return finishStep(inner.step(state, input, now));
    },
    end: () => conversation?.end(),
  };
}
