/** Descriptor of the widest strip discipline. A discipline is a method by which a clock follows another clock. */
import type { DisciplineDescriptor } from '../descriptor.ts';
import { widestStrip } from './strip.ts';

export const strip = {
  name: 'strip',
  title: 'Widest strip',
  source:
    'S. Moon, P. Skelly and D. Towsley 1999, INFOCOM; D. Jeske 2005, IEEE Trans. Reliability 54(3); Y. Geng and others 2018, NSDI',
  fit: widestStrip,
  scatter: (exchanges: number): number => 1.5 / exchanges,
} as const satisfies DisciplineDescriptor;
