/**
 * The mutants of all elections, by algorithm. The mutants of Bully with majority votes need special clusters and are
 * not listed here.
 */
import { mutants as bully } from './bully/mutants.ts';
import { mutants as changRoberts } from './chang-roberts/mutants.ts';
import { mutants as hirschbergSinclair } from './hirschberg-sinclair/mutants.ts';
import type { BuiltInElection } from './index.ts';
import type { Mutant } from './mutant.ts';
import { mutants as ring } from './ring/mutants.ts';
import { mutants as timed } from './timed/mutants.ts';

type AnyMutant = Omit<Mutant, 'plant'> & { plant(algorithm: never): object };

export const electionMutants: Readonly<Record<BuiltInElection, readonly AnyMutant[]>> = {
  bully,
  ring,
  'chang-roberts': changRoberts,
  'hirschberg-sinclair': hirschbergSinclair,
  timed,
};
