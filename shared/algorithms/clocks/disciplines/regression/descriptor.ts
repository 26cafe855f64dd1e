/**
 * Descriptor of the weighted regression discipline. A discipline is a method by which a clock follows another clock.
 */
import type { DisciplineDescriptor } from '../descriptor.ts';
import { regression as fit } from './regression.ts';

export const regression = {
  name: 'regression',
  title: 'Regression',
  source: 'Curnow and Lichvar, chrony: regress.c, sourcestats.c',
  fit,
  scatter: (exchanges: number): number => 0.5 / Math.sqrt(exchanges),
} as const satisfies DisciplineDescriptor;
