/** Tells any episode. */

import type { Episode } from '../facts/episodes.ts';
import { convergenceTeller } from './clocks/teller.ts';
import { electionTeller } from './election/teller.ts';
import { lockTellers } from './lock/tellers.ts';
import { partitionTeller } from './partition.ts';
import type { Teller } from './story.ts';
import { switchTeller } from './switch.ts';

const tellers: { readonly [E in Episode as E['kind']]: Teller<E> } = {
  convergence: convergenceTeller,
  election: electionTeller,
  ...lockTellers,
  partition: partitionTeller,
  switch: switchTeller,
};

export const tellerOf = ({ kind }: Episode): Teller<Episode> => tellers[kind];
