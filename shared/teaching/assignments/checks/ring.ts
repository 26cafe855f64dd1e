/** The order of the ring in a run. */
import type { Run } from '../../../scenarios/scenario.ts';
import { nameOf } from '../text.ts';

export const ringOf = ({ scenario }: Run): readonly number[] =>
  scenario.election?.ring ?? scenario.nodes.map(({ id }) => id);

export const areNeighbours = (ring: readonly number[], a: number, b: number): boolean =>
  [1, ring.length - 1].includes(Math.abs(ring.indexOf(a) - ring.indexOf(b)));

export const describeRingOrder = (run: Run): string =>
  run.scenario.election?.ring === undefined
    ? 'in the order of the ids'
    : `in the order of the ring that the node gets at its start (here ${ringOf(run).map(nameOf).join(', ')})`;
