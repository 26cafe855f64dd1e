/**
 * Lamport's logical clock (Lamport 1978, "Time, clocks, and the ordering of events in a distributed system").
 *
 * If one event happened before another, its timestamp is smaller. The converse does not hold; that needs vector clocks.
 */
export type LamportTime = number;

/** The timestamp of a local or send event. `own` is the node's previous timestamp. */
export const tick = (own: LamportTime): LamportTime => own + 1;

/** The timestamp of a receive event, for a message with the timestamp `received`. */
export const receive = (own: LamportTime, received: LamportTime): LamportTime => tick(Math.max(own, received));
