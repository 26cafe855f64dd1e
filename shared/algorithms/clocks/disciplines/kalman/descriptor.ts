/** Descriptor of the Kalman filter discipline. A discipline is a method by which a clock follows another clock. */
import type { DisciplineDescriptor } from '../descriptor.ts';
import { kalman as fit } from './kalman.ts';

export const kalman = {
  name: 'kalman',
  title: 'Kalman filter',
  source: 'Kalman 1960, J. Basic Eng. 82(1):35-45; the Pendulum project, ntpd-rs',
  fit,
  scatter: (exchanges: number): number => 0.5 / Math.sqrt(exchanges),
} as const satisfies DisciplineDescriptor;
