/**
 * Records the events of one incarnation of a node. Each event gets a sequence number and timestamps: true time, the
 * node's clock and its logical clocks.
 *
 * Four in five events are about messages or clock segments. Those are built as one object literal, which is much faster
 * than copying their fields.
 */

import type { LamportTime } from '../../algorithms/logical-clocks/lamport.ts';
import type { Stamp } from '../../algorithms/logical-clocks/stamp.ts';
import type { Member, NodeId } from '../../core/protocol.ts';
import type { EventBody, EventOf } from '../history.ts';
import type { Node } from '../node/node.ts';
import type { ClockSegment } from '../oracle.ts';
import type { NodeClocks } from './node-clocks.ts';
import type { Ports } from './ports.ts';
import type { HostSetup } from './setup.ts';

export class Recorder {
  readonly #member: Member;
  readonly #numbers: HostSetup['numbers'];
  readonly #clocks: NodeClocks;
  readonly #ports: Pick<Ports, 'publish'>;

  constructor(setup: Pick<HostSetup, 'member' | 'numbers'>, clocks: NodeClocks, ports: Pick<Ports, 'publish'>) {
    this.#member = setup.member;
    this.#numbers = setup.numbers;
    this.#clocks = clocks;
    this.#ports = ports;
  }

  record(event: EventBody, { lamport, vector, hybrid }: Stamp): void {
    const { seq, node, incarnation } = this.#nextHeader();
    const trueUs = this.#clocks.now;
    const clockUs = this.#clocks.clockTime();
    this.#ports.publish({ seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, ...event });
  }

  /** Records a clock segment. The event gets the segment's start time. */
  recordSegment(segment: ClockSegment, { lamport, vector, hybrid }: Stamp): void {
    const { seq, node, incarnation } = this.#nextHeader();
    this.#ports.publish({
      seq,
      node,
      incarnation,
      trueUs: segment.trueUs,
      clockUs: this.#clocks.clockTime(segment.trueUs),
      lamport,
      vector,
      hybrid,
      kind: 'clock.line',
      errorUs: segment.errorUs,
      ratePpm: segment.ratePpm,
      driftPpm: segment.driftPpm,
      frequencyPpm: segment.frequencyPpm,
      pendingUs: segment.pendingUs,
      slewing: segment.slewing,
      offsetUs: segment.offsetUs,
      offsetPpm: segment.offsetPpm,
      boundUs: segment.boundUs,
      boundPpm: segment.boundPpm,
      steadyUs: segment.steadyUs,
      steadyPpm: segment.steadyPpm,
      status: segment.status,
      leader: segment.leader,
      term: segment.term,
    } satisfies Required<EventOf<'clock.line'>>);
  }

  recordSent(to: NodeId, message: Node['message'], { lamport, vector, hybrid }: Stamp): void {
    const { seq, node, incarnation } = this.#nextHeader();
    const trueUs = this.#clocks.now;
    const clockUs = this.#clocks.clockTime();
    this.#ports.publish({
      seq,
      node,
      incarnation,
      trueUs,
      clockUs,
      lamport,
      vector,
      hybrid,
      kind: 'message.sent',
      to,
      message,
    });
  }

  recordReceived(
    from: NodeId,
    message: Node['message'],
    delayUs: number,
    sentLamport: LamportTime,
    { lamport, vector, hybrid }: Stamp,
  ): void {
    const { seq, node, incarnation } = this.#nextHeader();
    const trueUs = this.#clocks.now;
    const clockUs = this.#clocks.clockTime();
    const kind = 'message.received';
    this.#ports.publish({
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
      message,
      delayUs,
      sentLamport,
    });
  }

  #nextHeader() {
    return { seq: this.#numbers.next++, node: this.#member.self, incarnation: this.#member.incarnation };
  }
}
