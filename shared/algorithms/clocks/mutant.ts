/**
 * Mutants of clock algorithms: each has one realistic bug in its input, state or effects. Mutation testing runs whole
 * clusters with a mutant, and a checker must detect it. This shows that the checker can fail.
 */
import type { Effect, Input, Protocol, ProtocolTypes, Reading, Step } from '../../core/protocol.ts';

export interface Mutant<P extends ProtocolTypes> {
  readonly name: string;
  /** A description of the bug. */
  readonly says: string;
  /** The invariant that must detect the bug. */
  readonly rule: string;
  readonly plant: (protocol: Protocol<P>) => Protocol<P>;
}

/** Hooks around a step: `state` and `input` run before it, `effects` and `after` (on the new state) run after it. */
interface MutationHooks<P extends ProtocolTypes> {
  readonly state?: (state: P['state'], input: Input<P>, now: Reading) => P['state'];
  readonly input?: (input: Input<P>, state: P['state'], now: Reading) => Input<P>;
  readonly effects?: (step: Step<P>, now: Reading) => readonly Effect<P>[];
  readonly after?: (state: P['state']) => P['state'];
}

export const mutateSteps =
  <P extends ProtocolTypes>({
    state: mutateState = (s) => s,
    input: mutateInput = (i) => i,
    effects: mutateEffects = (s) => s.effects,
    after = (s) => s,
  }: MutationHooks<P>) =>
  (protocol: Protocol<P>): Protocol<P> => ({
    start(member, now, stored) {
      const step = protocol.start(member, now, stored);
      return { state: step.state, effects: mutateEffects(step, now) };
    },
    step(state, input, now) {
      const changed = mutateState(state, input, now);
      const step = protocol.step(changed, mutateInput(input, changed, now), now);
      return { state: after(step.state), effects: mutateEffects(step, now) };
    },
  });

export const alterSentMessages = <P extends ProtocolTypes>(
  effects: readonly Effect<P>[],
  change: (message: P['message']) => P['message'],
): readonly Effect<P>[] => effects.map((e) => (e.kind === 'send' ? { ...e, message: change(e.message) } : e));

/** Drops the clock adjustments, but keeps the events that report them. */
export const withoutCorrections = <P extends ProtocolTypes>({ effects }: Step<P>): readonly Effect<P>[] =>
  effects.filter((e) => e.kind !== 'adjust-clock');
