/** The messages of clock synchronisation, as they travel. */
import { clockShapes } from '../clocks/messages.ts';
import { allSpoken } from '../model/schema.ts';

export const clockMessages = allSpoken(clockShapes);
