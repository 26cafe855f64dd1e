/**
 * The definition of a stage, and the parts that the scenarios of all stages share. A stage is one test of an
 * assignment: it makes a scenario from each seed.
 */

import { nodeId } from '../../../core/protocol.ts';
import { between, type Random, randomInteger } from '../../../core/random.ts';
import { type Duration, milliseconds, none, ppm, seconds } from '../../../core/time.ts';
import { isLinkFault, mapFaultNodes } from '../../../runtime/faults/types.ts';
import type { Action, Scenario, ScenarioNode, TimelineEntry } from '../../../scenarios/scenario.ts';
import type { Observed } from '../checks/check.ts';
import { nameOf } from '../text.ts';
import type { Stage, Winner } from '../types.ts';
import type { Rule } from './rules.ts';

/** The part of a scenario that a stage chooses. */
export type Setup = Omit<Scenario, 'name' | 'title' | 'seed' | 'loss' | 'expectations'> &
  Partial<Pick<Scenario, 'loss'>>;

export interface DrawContext {
  readonly winner: Winner;
  readonly random: Random;
  /** Chooses a case by the seed, modulo the number of cases. So a few consecutive seeds cover every case. */
  readonly cycle: <T>(cases: readonly T[]) => T;
  /**
   * Plays a scenario in advance, so that the stage can choose the node and time of a fault from what the program does.
   * If a fault is then added, the run is identical until that fault starts. If the stage returns the rehearsed setup
   * itself, it is not played again.
   */
  readonly rehearse: (setup: Setup) => Observed;
}

export type Draw = (context: DrawContext) => Setup;

/** A built-in stage. Lecturers' folders name it, so it must demand only what every task for its algorithm does. */
export interface StagePlan extends Pick<Stage, 'name' | 'description' | 'seeds'> {
  /** The built-in assignment plays this stage in place of that one, and under that name. */
  readonly replaces?: string;
  readonly draw: Draw;
  /**
   * The earliest violation is reported. If several happen at the same time, the check that is first in this list wins.
   */
  readonly checks: readonly Rule[];
  /**
   * These check how the program reached its result. They run only if `checks` find nothing, because a wrong result is
   * easier to understand. The first one that finds a violation is reported.
   */
  readonly algorithmChecks: readonly Rule[];
}

/** A second run for one seed of a built-in stage. Only its own checks apply to it, and none that a folder adds. */
export type SpecialCase = Pick<StagePlan, 'description' | 'draw' | 'checks' | 'algorithmChecks'>;

/** A time from `min` to `max` seconds, in whole milliseconds. */
export const drawTime = (random: Random, min: number, max: number): Duration =>
  milliseconds(Math.round(1_000 * between(random, min, max)));

export const shuffle = <T>(random: Random, items: readonly T[]): readonly T[] =>
  items
    .map((item) => ({ item, key: random() }))
    .toSorted((a, b) => a.key - b.key)
    .map(({ item }) => item);

export const idsUpTo = (count: number): readonly number[] => Array.from({ length: count }, (_, i) => i + 1);

export const createNode = (id: number, offset: Duration = none, drift = 0): ScenarioNode => ({
  id: nodeId(id),
  name: nameOf(id),
  role: 'member',
  offset,
  drift: ppm(drift),
});

/** Nodes whose clocks differ, so that an election or a lock cannot rely on them. */
export const drawNodes = (random: Random, count: number): readonly ScenarioNode[] =>
  idsUpTo(count).map((id) => createNode(id, drawTime(random, 0, 2), randomInteger(random, -100, 100)));

/**
 * Lockstep's own clock algorithm does not start during the run, so that the history has only the program's messages.
 */
export const idleClock = { clock: 'cristian', tuning: { cristian: { settle: seconds(600) } } } as const;

export function renameNodes<A extends Action>(action: A, rename: (name: string) => string): A {
  if (isLinkFault<string>(action)) return mapFaultNodes(action, rename) as A;
  return {
    ...action,
    ...('node' in action && action.node !== undefined && { node: rename(action.node) }),
    ...('peer' in action && { peer: rename(action.peer) }),
  };
}

/** Without `lasts`, the node stays down. */
export const crash = (id: number, at: Duration, lasts?: Duration): TimelineEntry => ({
  at,
  verb: 'kill',
  node: nameOf(id),
  ...(lasts === undefined ? {} : { lasts }),
});
