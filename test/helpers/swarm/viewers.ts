/** The console's real stream for a `WatchedCluster`, and pages that read it with the web UI's connection and store. */
import { serveLive } from '../../../services/console/server/live.ts';
import { connectLive } from '../../../services/web/data/connection/live.ts';
import { Store } from '../../../services/web/data/state/store.ts';
import { Program, VirtualSocket } from './virtual-network.ts';

const operatorToken = 'operator';

/** Starts or restarts the console with its stream. Call this while the cluster runs. */
export function startConsoleWithStream(cluster) {
  cluster.startConsole();
  const live = serveLive({
    access: { operatorToken },
    monitor: cluster.monitor,
    pingMs: 500,
    hello: { cluster: cluster.nodes, world: 'docker', epoch: cluster.sim.now() },
    wallUs: () => 0,
    can: () => ({}),
  });
  Object.assign(cluster, { live, onTick: () => live.tick() });
}

export class Page {
  store = new Store();
  /** The characters received, by type of frame. */
  received = {};
  #cluster;
  #program;
  #isOffline = false;

  /** Call this while the cluster runs. */
  constructor(cluster, isOperator = true) {
    const { sim } = cluster;
    this.#cluster = cluster;
    this.#program = new Program(sim);
    this.#program.run(() =>
      connectLive(this.store, isOperator ? operatorToken : undefined, {
        connect: () => this.#connect(),
        nowMs: () => sim.now() / 1_000,
        random: () => 0.5,
        after: (ms, run) => this.#program.after(1_000 * ms, run),
      }),
    );
  }

  loseConnection(seconds) {
    this.#isOffline = true;
    for (const socket of this.#program.sockets) socket.terminate();
    this.#cluster.after(seconds, () => (this.#isOffline = false));
  }

  /** The browser stops the tab. Its socket stays open until the console gives up. */
  freeze(seconds) {
    this.#program.isPaused = true;
    this.#cluster.after(seconds, () => this.#program.resume());
  }

  hide(seconds) {
    this.store.isVisible.value = false;
    this.#cluster.after(seconds, () => (this.store.isVisible.value = true));
  }

  close() {
    this.#program.kill();
  }

  #connect() {
    const { console: server, live, sim } = this.#cluster;
    const own = new VirtualSocket(this.#program);
    const socket = { send: (text) => own.send(text), close: () => own.close() };
    own.on('close', () => socket.onclose?.({ code: 1006 }));
    own.on('message', (bytes) => {
      const data = String(bytes);
      const [, type] = /"type":"(\w+)"/.exec(data);
      this.received[type] = (this.received[type] ?? 0) + data.length;
      socket.onmessage?.({ data });
    });
    this.#program.after(1_000, () => {
      if (this.#isOffline || !server?.isAlive) return own.terminate();
      const other = new VirtualSocket(server);
      VirtualSocket.join(own, other, () => sim.now() + 1_000);
      server.run(() => live.handleOpen(other, { url: '/live', socket: other }));
      socket.onopen();
    });
    return socket;
  }
}
