/**
 * Runs one protocol: a state machine that turns each input into effects, such as sending a message. The same driver
 * runs in a container, in the simulator and in a browser; only the seven methods of its context differ.
 *
 * The driver handles one input at a time, and performs all its effects before the next input. The context must never
 * call back into the driver during an effect. The driver also maintains the logical clocks, and stamps every message
 * and event with them. Protocols see only the Lamport time, which some of them use to order requests.
 */
import * as hybrid from '../../algorithms/logical-clocks/hybrid.ts';
import type { LamportTime } from '../../algorithms/logical-clocks/lamport.ts';
import * as lamport from '../../algorithms/logical-clocks/lamport.ts';
import { initialStamp, type Stamp } from '../../algorithms/logical-clocks/stamp.ts';
import * as vector from '../../algorithms/logical-clocks/vector.ts';
import {
  type Adjustment,
  type Effect,
  type Input,
  type Member,
  type NodeId,
  type PersistentState,
  type Protocol,
  type ProtocolTypes,
  type Reading,
  type Step,
  unreachable,
} from '../../core/protocol.ts';
import type { ClockTime, Duration } from '../../core/time.ts';

export interface DriverContext<P extends ProtocolTypes> {
  /** Reads the clocks, and adds the given Lamport time. */
  now(lamport: LamportTime): Reading;
  send(to: NodeId, message: P['message'], stamp: Stamp): void;
  setTimer(timer: P['timer'], after: Duration): void;
  clearTimer(timer: P['timer']): void;
  adjustClock(adjustment: Adjustment): void;
  persist(state: PersistentState, inBackground: boolean): void;
  observe(event: P['event'], stamp: Stamp): void;
}

export class Driver<P extends ProtocolTypes> {
  readonly #protocol: Protocol<P>;
  readonly #member: Member;
  readonly #context: DriverContext<P>;
  readonly #vectors: boolean;
  #state: P['state'] | undefined;
  #stamp: Stamp = initialStamp(0 as ClockTime);
  #busy = false;

  /** If `vectors` is false, no vector clock is maintained, and every stamp has an empty one. */
  constructor(protocol: Protocol<P>, member: Member, context: DriverContext<P>, vectors: boolean) {
    this.#protocol = protocol;
    this.#member = member;
    this.#context = context;
    this.#vectors = vectors;
  }

  /** Undefined before `start`. */
  get state(): P['state'] {
    return this.#state as P['state'];
  }

  /** Must be called first. `stored` is the state that an earlier incarnation persisted. */
  start(stored?: PersistentState): void {
    const now = this.#context.now(this.#stamp.lamport);
    this.#stamp = initialStamp(now.clock);
    this.#begin();
    this.#applyStep(this.#protocol.start(this.#member, now, stored), now.clock);
  }

  /** Handles one input. */
  deliver(input: Input<P>): void {
    const now = this.#context.now(this.#stamp.lamport);
    this.#begin();
    this.#applyStep(this.#protocol.step(this.state, input, now), now.clock);
  }

  /**
   * Updates the logical clocks for the receipt of a message whose logical timestamps are `sent`. `clock` is the node's
   * corrected clock at that moment. The caller then delivers the message as an input.
   */
  receive(sent: Stamp, clock: ClockTime): Stamp {
    const own = this.#stamp;
    this.#stamp = {
      lamport: lamport.receive(own.lamport, sent.lamport),
      vector: this.#vectors ? vector.receive(own.vector, sent.vector, this.#member.self) : own.vector,
      hybrid: hybrid.receive(own.hybrid, sent.hybrid, clock),
    };
    return this.#stamp;
  }

  /**
   * Advances the logical clocks for a send or a local event, and returns the stamp. `clock` is the node's corrected
   * clock at that moment.
   */
  stamp(clock: ClockTime): Stamp {
    const own = this.#stamp;
    this.#stamp = {
      lamport: lamport.tick(own.lamport),
      vector: this.#vectors ? vector.tick(own.vector, this.#member.self) : own.vector,
      hybrid: hybrid.tick(own.hybrid, clock),
    };
    return this.#stamp;
  }

  #begin(): void {
    if (this.#busy) throw new Error('the runtime called back into the driver during an effect');
    this.#busy = true;
  }

  #applyStep({ state, effects }: Step<P>, clock: ClockTime): void {
    this.#state = state;
    for (let i = 0; i < effects.length; i += 1) this.#perform(effects[i] as Effect<P>, clock);
    this.#busy = false;
  }

  /** All effects of one input happen at the same instant, so they share the value of `clock`. */
  #perform(effect: Effect<P>, clock: ClockTime): void {
    switch (effect.kind) {
      case 'send':
        this.#context.send(effect.to, effect.message, this.stamp(clock));
        break;
      case 'set-timer':
        this.#context.setTimer(effect.timer, effect.after);
        break;
      case 'clear-timer':
        this.#context.clearTimer(effect.timer);
        break;
      case 'adjust-clock':
        this.#context.adjustClock(effect.adjustment);
        break;
      case 'drop-correction':
        break;
      case 'persist':
        this.#context.persist(effect.keep, effect.inBackground === true);
        break;
      case 'emit':
        this.#context.observe(effect.event, this.stamp(clock));
        break;
      default:
        unreachable(effect);
    }
  }
}
