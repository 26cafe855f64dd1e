/** The wire schemas of the clock synchronisation messages. */
import { clockShapes } from '../clocks/messages.ts';
import { allSpoken } from '../model/schema.ts';

export const clockMessages = allSpoken(clockShapes);
