/** Descriptor of the widest strip discipline. A discipline is a method by which a clock follows another clock. */
import type { DisciplineDescriptor } from '../descriptor.ts';
import { widestStrip } from './strip.ts';

export const strip = {
  name: 'strip',
  title: 'Widest strip',
  source:
    'Moon, Skelly and Towsley 1999, INFOCOM; Jeske 2005, IEEE Trans. Reliability 54(3); Geng and others 2018, NSDI',
  fit: widestStrip,
  scatter: (exchanges: number): number => 1.5 / exchanges,
} as const satisfies DisciplineDescriptor;
