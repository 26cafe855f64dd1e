/** Joins the header and the body of an event. */
import type { EventBody, EventHeader, EventOf, HistoryEvent } from '../history.ts';

/** An event with all fields of its kind, so that the compiler reports a field that a literal below leaves out. */
type Whole<K extends HistoryEvent['kind']> = Required<EventOf<K>>;

/**
 * The events of every clock sample and every critical section are built as object literals, which is much faster than copying their fields. A literal
 * lists the fields in the same order as the protocol that emits the event.
 */
export function withHeader(header: EventHeader, body: EventBody): HistoryEvent {
  const { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid } = header;
  const { kind } = body;
  switch (kind) {
    case 'cristian.sampled': {
      const { of, server, roundTrip } = body;
      return { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, kind, of, server, roundTrip } satisfies Whole<typeof kind>;
    }
    case 'ledger.accepted': {
      const { from, start, request, part, token, value, stale } = body;
      return {
        seq,
        node,
        incarnation,
        trueUs,
        clockUs,
        lamport,
        vector,
        hybrid,
        kind,
        from,
        start,
        request,
        part,
        token,
        value,
        stale,
      } satisfies Whole<typeof kind>;
    }
    case 'mutex.requested': {
      const { request, timestamp } = body;
      return { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, kind, request, timestamp } satisfies Whole<typeof kind>;
    }
    case 'mutex.entered': {
      const { request, generation, token, waited } = body;
      return { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, kind, request, generation, token, waited } satisfies Whole<
        typeof kind
      >;
    }
    case 'mutex.exited': {
      const { request, held } = body;
      return { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, kind, request, held } satisfies Whole<typeof kind>;
    }
    case 'mutex.written': {
      const { request, value } = body;
      return { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, kind, request, value } satisfies Whole<typeof kind>;
    }
    default:
      return Object.assign({ seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid }, body);
  }
}
