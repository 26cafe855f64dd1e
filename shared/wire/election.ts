/** The wire schemas of the messages of elections and the failure detector. */
import { beats } from '../detector/messages.ts';
import { electionShapes } from '../elections/messages.ts';
import { allSpoken, term } from '../model/schema.ts';

export const electionMessages = {
  ...allSpoken(electionShapes),
  /** A heartbeat also carries the term of the newest switch (`shared/node/setup.ts`). */
  ...allSpoken({ ...beats, 'heartbeat.beat': { ...beats['heartbeat.beat'], ordered: term.optional() } }),
};
