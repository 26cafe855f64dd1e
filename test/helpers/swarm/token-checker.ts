/**
 * Checks tokens: each epoch has at most one, no transfer is accepted twice, and no two nodes are in the critical
 * section with the same epoch.
 */
import type { MutexProtocol, MutexState, MutexTypes } from '../../../shared/algorithms/locks/mutex-protocol.ts';
import type { RegenerationState } from '../../../shared/algorithms/locks/token/regeneration.ts';
import { compareTerms, formatTerm, type NodeId, type Step, type Term } from '../../../shared/core/protocol.ts';

export class TokenChecker {
  readonly violations: string[] = [];
  /** The state of each node after its last step. */
  readonly states = new Map<NodeId, MutexState>();
  readonly #seen = new Set<string>();

  /** Wraps a protocol so that every step is checked. */
  readonly watch = (protocol: MutexProtocol): MutexProtocol => ({
    ...protocol,
    start: (member, now, found) => this.#checkStep(undefined, protocol.start(member, now, found)),
    step: (state, input, now) => this.#checkStep(state, protocol.step(state, input, now)),
  });

  forget(id: NodeId): void {
    this.states.delete(id);
  }

  /** The nodes that have a token of any epoch. */
  get holders(): readonly NodeId[] {
    return [...this.states].flatMap(([id, state]) => (tokenOf(state) === undefined ? [] : [id]));
  }

  #checkStep(before: MutexState | undefined, step: Step<MutexTypes>): Step<MutexTypes> {
    const { state } = step;
    const { self } = state.contender.member;
    const held = tokenOf(state);
    const had = before === undefined ? undefined : tokenOf(before);
    this.states.set(self, state);
    const others = [...this.states].filter(([id]) => id !== self);
    // A token may arrive and leave within one step.
    const name = held === undefined ? undefined : `${formatTerm(held.epoch)} at hop ${held.hop}`;
    if (
      held !== undefined &&
      name !== undefined &&
      !(had?.hop === held.hop && compareTerms(had.epoch, held.epoch) === 0)
    ) {
      if (this.#seen.has(name)) this.violations.push(`${self} has ${name}, which was seen before`);
      this.#seen.add(name);
      for (const [id, other] of others) {
        const theirs = tokenOf(other);
        if (theirs !== undefined && compareTerms(theirs.epoch, held.epoch) === 0)
          this.violations.push(`${self} and ${id} have ${name}`);
      }
    }
    for (const effect of step.effects) {
      if (effect.kind !== 'emit' || effect.event.kind !== 'mutex.entered') continue;
      const { token } = effect.event;
      for (const [id, { section }] of others) {
        if (token && section?.token && compareTerms(section.token.term, token.term) === 0)
          this.violations.push(`${self} and ${id} are inside`);
      }
    }
    return step;
  }
}

/** The epoch and hop of the token that a node has. */
function tokenOf({ contender, lock }: MutexState): { readonly epoch: Term; readonly hop: number } | undefined {
  const { epochState, location } = lock as RegenerationState<unknown, never>;
  return epochState.epoch !== undefined && location.at === contender.member.self
    ? { epoch: epochState.epoch, hop: location.hop }
    : undefined;
}
