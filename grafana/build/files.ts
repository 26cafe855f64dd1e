/** The file name and JSON text of every dashboard. */
import { clocks } from './clocks.ts';
import { elections } from './elections.ts';
import { mutex } from './mutex.ts';
import { network } from './network.ts';
import type { Dashboard } from './schema.ts';

const dashboards: Readonly<Record<string, Dashboard>> = {
  'clocks.json': clocks,
  'elections.json': elections,
  'mutex.json': mutex,
  'network.json': network,
};

export const files: readonly (readonly [name: string, text: string])[] = Object.entries(dashboards).map(
  ([name, dashboard]) => [name, `${JSON.stringify(dashboard, undefined, 2)}\n`] as const,
);
