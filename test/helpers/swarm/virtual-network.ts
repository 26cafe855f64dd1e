/** Programs, timers and WebSockets in a simulator's virtual time, so that the services' own code can run there. */

import { EventEmitter } from 'node:events';
import type { WebSocket } from 'ws';
import { later, microseconds, type TrueTime } from '../../../shared/core/time.ts';
import type { Simulator } from '../../../shared/simulation/simulator/simulator.ts';

type Work = () => unknown;

interface Timer {
  isSet: boolean;
}

/** The program whose code is running. A timer belongs to the program that set it. */
let current: Program | undefined;

/** An operating system's process. While it is paused, its work waits. When it dies, its sockets close. */
export class Program {
  isAlive = true;
  isPaused = false;
  readonly sim: Simulator;
  readonly sockets = new Set<VirtualSocket>();
  readonly #waiting: Work[] = [];

  constructor(sim: Simulator) {
    this.sim = sim;
  }

  run(work: Work): void {
    if (!this.isAlive) return;
    if (this.isPaused) {
      this.#waiting.push(work);
      return;
    }
    const before = current;
    current = this;
    work();
    current = before;
  }

  after(us: number, work: Work): Timer {
    const timer = { isSet: true };
    this.sim.at(later(this.sim.now(), microseconds(Math.round(us))), () => this.run(() => timer.isSet && work()));
    return timer;
  }

  /** Calls `work` ten times a second, like a `Ticker`. */
  tick(offsetUs: number, work: Work): void {
    this.after(100_000 - ((this.sim.now() + 100_000 - offsetUs) % 100_000), () => {
      this.tick(offsetUs, work);
      work();
    });
  }

  resume() {
    this.isPaused = false;
    for (const work of this.#waiting.splice(0)) this.run(work);
  }

  kill() {
    this.isAlive = false;
    for (const socket of this.sockets) socket.terminate();
  }
}

/** The part of a WebSocket that the services use. */
export class VirtualSocket extends EventEmitter {
  OPEN = 1;
  readyState = 0;
  bufferedAmount = 0;
  readonly program: Program;
  #link: { readonly peer: VirtualSocket; arrival(): number } | undefined;
  #arrivesUs = 0;

  constructor(program: Program) {
    super();
    this.program = program;
    program.sockets.add(this);
  }

  /** `arrival` gives the time at which a frame that is sent now arrives. No frame overtakes another. */
  static join(a: VirtualSocket, b: VirtualSocket, arrival: () => number): void {
    a.#link = { peer: b, arrival };
    b.#link = { peer: a, arrival };
    for (const socket of [a, b]) socket.readyState = 1;
  }

  /** The services ask for a whole WebSocket, although they use only this part. */
  asWebSocket(): WebSocket {
    return this as unknown as WebSocket;
  }

  send(text: string, onSent?: unknown): void {
    if (this.readyState === 1) this.#transmit((peer) => peer.emit('message', text, false));
    if (typeof onSent === 'function') onSent();
  }

  ping() {
    this.#transmit((peer) => {
      peer.emit('ping');
      peer.#transmit((self) => self.emit('pong'));
    });
  }

  close() {
    this.terminate();
  }

  terminate() {
    if (this.readyState === 1) this.#transmit((peer) => peer.#end());
    this.#end();
  }

  #end() {
    if (this.readyState === 3) return;
    this.readyState = 3;
    this.program.sockets.delete(this);
    this.program.after(0, () => this.emit('close', 1006, ''));
  }

  #transmit(receive: (peer: VirtualSocket) => unknown): void {
    if (this.#link === undefined) throw new Error('the socket has no peer');
    const { peer, arrival } = this.#link;
    this.#arrivesUs = Math.max(this.#arrivesUs, arrival());
    this.program.sim.at(this.#arrivesUs as TrueTime, () =>
      peer.program.run(() => peer.readyState === 1 && receive(peer)),
    );
  }
}

function runningProgram(): Program {
  if (current === undefined) throw new Error('a timer was set outside a program');
  return current;
}

/** Runs `work` with timers and a monotonic clock that follow the simulator's time. */
export function inVirtualTime<T>(sim: Simulator, work: () => T): T {
  const clear = (timer?: Timer) => timer && Object.assign(timer, { isSet: false });
  const virtual = {
    setTimeout: (run: Work, ms: number) => runningProgram().after(1_000 * ms, run),
    setImmediate: (run: Work) => runningProgram().after(300, run),
    clearTimeout: clear,
    clearImmediate: clear,
  };
  const real = Object.fromEntries(Object.keys(virtual).map((name) => [name, Reflect.get(globalThis, name)]));
  const { bigint } = process.hrtime;
  Object.assign(globalThis, virtual);
  process.hrtime.bigint = () => 1_000n * BigInt(sim.now());
  try {
    return work();
  } finally {
    Object.assign(globalThis, real);
    process.hrtime.bigint = bigint;
  }
}
