/** The messages of elections and of the failure detector, as they travel. */
import { beats } from '../detector/messages.ts';
import { electionShapes } from '../elections/messages.ts';
import { allSpoken, term } from '../model/schema.ts';

export const electionMessages = {
  ...allSpoken(electionShapes),
  /** A beat also says in whose leadership the last change of what runs was ordered (`node/setup.ts`). */
  ...allSpoken({ ...beats, 'heartbeat.beat': { ...beats['heartbeat.beat'], ordered: term.optional() } }),
};
