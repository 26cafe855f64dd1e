/** Programs, timers and WebSockets in a simulator's virtual time, so that the services' own code can run there. */
import { EventEmitter } from 'node:events';

/** The program whose code is running. A timer belongs to the program that set it. */
let current;

/** An operating system's process. While it is paused, its work waits. When it dies, its sockets close. */
export class Program {
  isAlive = true;
  isPaused = false;
  sockets = new Set();
  #waiting = [];

  constructor(sim) {
    this.sim = sim;
  }

  run(work) {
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

  after(us, work) {
    const timer = { isSet: true };
    this.sim.at(this.sim.now() + Math.round(us), () => this.run(() => timer.isSet && work()));
    return timer;
  }

  /** Calls `work` ten times a second, like a `Ticker`. */
  tick(offsetUs, work) {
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
  #arrivesUs = 0;

  constructor(program) {
    super();
    this.program = program;
    program.sockets.add(this);
  }

  /** `arrival` gives the time at which a frame that is sent now arrives. No frame overtakes another. */
  static join(a, b, arrival) {
    Object.assign(a, { peer: b, arrival, readyState: 1 });
    Object.assign(b, { peer: a, arrival, readyState: 1 });
  }

  send(text, onSent) {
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

  #transmit(receive) {
    const { peer } = this;
    this.#arrivesUs = Math.max(this.#arrivesUs, this.arrival());
    this.program.sim.at(this.#arrivesUs, () => peer.program.run(() => peer.readyState === 1 && receive(peer)));
  }
}

/** Runs `work` with timers and a monotonic clock that follow the simulator's time. */
export function inVirtualTime(sim, work) {
  const clear = (timer) => timer && Object.assign(timer, { isSet: false });
  const virtual = {
    setTimeout: (run, ms) => current.after(1_000 * ms, run),
    setImmediate: (run) => current.after(300, run),
    clearTimeout: clear,
    clearImmediate: clear,
  };
  const real = Object.fromEntries(Object.keys(virtual).map((name) => [name, globalThis[name]]));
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
