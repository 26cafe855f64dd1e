/** Tells any episode. */

import type { Episode } from '../facts/episodes.ts';
import { convergenceExplainer } from './clocks/explainer.ts';
import { electionExplainer } from './election/explainer.ts';
import { lockExplainers } from './lock/explainers.ts';
import { partitionExplainer } from './partition.ts';
import type { Explainer } from './story.ts';
import { switchExplainer } from './switch.ts';

const explainers: { readonly [E in Episode as E['kind']]: Explainer<E> } = {
  convergence: convergenceExplainer,
  election: electionExplainer,
  ...lockExplainers,
  partition: partitionExplainer,
  switch: switchExplainer,
};

export const explainerOf = ({ kind }: Episode): Explainer<Episode> => explainers[kind];
