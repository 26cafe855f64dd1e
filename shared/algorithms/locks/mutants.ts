/** The mutants of all locks, by algorithm. A mutant is a version with a deliberate bug that a checker must find. */
import { mutants as central } from './central/mutants.ts';
import { mutants as centralLease } from './central-lease/mutants.ts';
import type { BuiltInLock } from './index.ts';
import { mutants as lamport } from './lamport/mutants.ts';
import type { Mutant } from './lock.ts';
import { mutants as maekawa } from './maekawa/mutants.ts';
import type { LockMutator } from './options.ts';
import { mutants as raymond } from './raymond/mutants.ts';
import { mutants as ricartAgrawala } from './ricart-agrawala/mutants.ts';
import { mutants as roucairolCarvalho } from './roucairol-carvalho/mutants.ts';
import { mutants as suzukiKasami } from './suzuki-kasami/mutants.ts';
import { mutants as tokenRing } from './token-ring/mutants.ts';

type AnyMutant = Omit<Mutant<unknown, unknown>, 'plant'> & { plant(algorithm: never): object };

export const lockMutants: Readonly<Record<BuiltInLock, readonly AnyMutant[]>> = {
  central,
  'central-lease': centralLease,
  'token-ring': tokenRing,
  lamport,
  'ricart-agrawala': ricartAgrawala,
  'roucairol-carvalho': roucairolCarvalho,
  maekawa,
  'suzuki-kasami': suzukiKasami,
  raymond,
};

/** Returns a hook that applies the mutant to the lock `target` and leaves other locks unchanged. */
export const mutateLock =
  (target: BuiltInLock, { plant }: AnyMutant): LockMutator =>
  (name, algorithm) =>
    name === target ? { ...algorithm, ...plant(algorithm as never) } : algorithm;
