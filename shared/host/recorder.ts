/**
 * Writes down what happens at one start of a process: each event is numbered, and stamped on every timescale.
 *
 * Three of four events are of messages. They are put together in one piece, which costs a fraction of copying their fields.
 */
import type { Happening } from '../history.ts';
import type { LamportTime } from '../logical/lamport.ts';
import type { Stamp } from '../logical/stamp.ts';
import type { Node } from '../node.ts';
import type { ClockLine } from '../oracle.ts';
import type { NodeId } from '../protocol.ts';
import type { TrueTime } from '../time.ts';
import type { Instruments } from './instruments.ts';
import type { Ports } from './ports.ts';
import type { HostSetup } from './setup.ts';

export class Recorder {
  readonly #setup: Pick<HostSetup, 'member' | 'numbers'>;
  readonly #instruments: Instruments;
  readonly #ports: Pick<Ports, 'publish'>;

  constructor(setup: Pick<HostSetup, 'member' | 'numbers'>, instruments: Instruments, ports: Pick<Ports, 'publish'>) {
    this.#setup = setup;
    this.#instruments = instruments;
    this.#ports = ports;
  }

  record(happening: Happening, { lamport, vector, hybrid }: Stamp, trueUs: TrueTime = this.#instruments.now): void {
    const { seq, node, incarnation } = this.#next();
    const clockUs = this.#instruments.shown(trueUs);
    this.#ports.publish({ seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, ...happening });
  }

  /** Its instant is that of the event. */
  line(line: ClockLine, stamp: Stamp): void {
    this.record({ kind: 'clock.line', ...line }, stamp, line.trueUs);
  }

  sent(to: NodeId, message: Node['message'], { lamport, vector, hybrid }: Stamp): void {
    const { seq, node, incarnation } = this.#next();
    const trueUs = this.#instruments.now;
    const clockUs = this.#instruments.shown();
    this.#ports.publish({ seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, kind: 'message.sent', to, message });
  }

  received(from: NodeId, message: Node['message'], delayUs: number, sentLamport: LamportTime, { lamport, vector, hybrid }: Stamp): void {
    const { seq, node, incarnation } = this.#next();
    const trueUs = this.#instruments.now;
    const clockUs = this.#instruments.shown();
    const kind = 'message.received';
    this.#ports.publish({ seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, kind, from, message, delayUs, sentLamport });
  }

  #next() {
    const { member, numbers } = this.#setup;
    return { seq: numbers.next++, node: member.self, incarnation: member.incarnation };
  }
}
