/** What a coordinator of Berkeley's algorithm and its peers say in a round. */
import {
  clockTime,
  count,
  duration,
  incarnation,
  type MessageOf,
  nullable,
  offset,
  own,
  ownTerm,
  ratePpm,
  rawTime,
  record,
  slewLimit,
  term,
} from '../../model/schema.ts';

export const messages = {
  'berkeley.poll': { term: ownTerm, round: count, probe: count },
  /**
   * Term and round are those of the poll that this answers: a coordinator that started anew counts its rounds from one again. `clock` is
   * the peer's target clock; `inStep` the round in which it was last corrected, `null` where it is not known to be in step.
   */
  'berkeley.report': {
    term,
    round: count,
    probe: count,
    /** Its start: a clock that starts anew has lost all corrections, and what was read of it before says nothing of it. */
    incarnation: own,
    /** What the coordinator's raw clock showed when the poll departed, and the peer's when it had arrived. */
    origin: rawTime,
    arrived: rawTime,
    clock: clockTime,
    /** The peer's target clock minus its raw one, and how fast that grows by itself. */
    corrected: offset,
    frequency: ratePpm,
    inStep: nullable(record({ term, round: count })),
  },
  'berkeley.adjust': {
    term: ownTerm,
    round: count,
    /** Which start of the peer was read. */
    incarnation,
    by: offset,
    /** How fast this peer's clock is to gain on its raw one from now on. */
    frequency: ratePpm,
    /** How far the coordinator may have misread this peer, when the peer's raw clock showed `asOf`. */
    error: duration,
    asOf: rawTime,
    /** The same if crystals are steady, and how fast the two clocks may part then; `null` where that cannot be told. */
    steady: nullable(record({ error: duration, growth: slewLimit })),
    /**
     * Of the coordinator's clock once it has corrected itself: its target minus its raw clock, what is not yet slewed in, and how fast it may part
     * from the peer's clock beside what their raw clocks do.
     */
    corrected: offset,
    pending: offset,
    limit: slewLimit,
  },
};
export type Message = MessageOf<typeof messages>;
export type Poll = Extract<Message, { kind: 'berkeley.poll' }>;
export type Report = Extract<Message, { kind: 'berkeley.report' }>;
export type Adjust = Extract<Message, { kind: 'berkeley.adjust' }>;
/** The coordinator's clock once it has corrected itself. */
export type Unfinished = Pick<Adjust, 'corrected' | 'pending' | 'limit'>;
