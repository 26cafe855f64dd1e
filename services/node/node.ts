/**
 * One node, put together: its clock, its world, its mesh, its history and its port.
 *
 * Everything that happens goes into `record`, and from there into the history, the log and the metrics. Nothing here
 * decides anything: what the node does is the protocol's affair, and how is the business of the parts.
 */
import type { Server } from 'node:http';
import type { HistoryEvent } from '../../shared/history.ts';
import { Counts } from '../../shared/host/counts.ts';
import { type NodeConfig, node as nodeProtocol } from '../../shared/node.ts';
import { stream } from '../../shared/random.ts';
import { longest, milliseconds, seconds, shortest } from '../../shared/time.ts';
import { wireVersions } from '../../shared/wire.ts';
import { bootId, trueNow, wallNow } from '../common/clock.ts';
import { consoleId, fingerprint, membersOf } from '../common/cluster.ts';
import type { Config } from '../common/config/node-config.ts';
import { type NodeCommand, parseNodeCommand } from '../common/control/commands.ts';
import { FirstSamples } from '../common/first-samples.ts';
import { reckonBy } from '../common/hosts.ts';
import { type Logger, plain, seldom } from '../common/log.ts';
import { inMilliseconds } from '../common/log-text.ts';
import { acceptor, type Identity, type Refusal, SeenNonces, shake } from '../common/net/handshake.ts';
import { serve } from '../common/net/http.ts';
import { History } from './control/history.ts';
import { prepare } from './control/own-process.ts';
import { watchStalls } from './control/stalls.ts';
import { Watchers } from './control/watchers.ts';
import { eventLogger } from './log/event-log.ts';
import { Transport } from './mesh/transport.ts';
import { Exclusion } from './metrics/exclusion.ts';
import { metering } from './metrics/metering.ts';
import { generationOf, registerOf, setupOf, shown } from './metrics/shown.ts';
import { NtpServer } from './ntp/ntp.ts';
import { NodeWorld } from './runtime.ts';
import { type Restored, restore, StateError } from './state.ts';

export interface RunningNode {
  readonly server: Server;
  /** What NTP clients ask, if any may. */
  readonly ntp: NtpServer | undefined;
  /** Resolves, with what to say of it, once another process runs under this node's id that was started later. */
  readonly superseded: Promise<string>;
  /** Says goodbye to everybody, and resolves when the port is free. */
  stop(): Promise<void>;
}

const fail = (why: string): never => {
  throw new Error(why);
};

/** What was found out of the crystal since is lost with a process that is killed. */
const keepFrequencyEveryMs = 30_000;

/** Cut off after this long, a peer that has not said goodbye in return. */
const farewellMs = 500;

const stateFound: Readonly<Record<Restored['found'], string>> = {
  nothing: 'found no saved state',
  'the same oscillator': 'restored its saved state',
  'another oscillator': 'restored its saved state, but starts a new clock because the host or the clock settings changed',
  'an unreadable file': 'found a damaged state file',
};

/** A node that comes back finds a cluster that keeps time, and has no first picture to wait for. */
const returning = (node: NodeConfig): NodeConfig => {
  const settle = shortest(node.berkeley.settle, milliseconds(200));
  return { ...node, cristian: { ...node.cristian, settle }, berkeley: { ...node.berkeley, settle } };
};

/** A node that starts for the first time starts with its cluster, which needs a moment to meet before it elects anybody. */
const meeting = (node: NodeConfig): NodeConfig => {
  if (node.election === undefined) return node;
  const listen = longest(node.election.listen, shortest(node.berkeley.settle, seconds(1)));
  return { ...node, election: { ...node.election, listen } };
};

/**
 * `host` tells how good this host's true time is. `end` is called where the node's state cannot be kept, at the start or later, and must end the process at once: what a node would
 * forget it must not promise.
 */
export function startNode(
  config: Config,
  version: string,
  log: Logger,
  host = reckonBy(config.trueTime),
  end: (why: string) => never = fail,
): RunningNode {
  const { cluster, self, seed } = config;
  const names = new Map([...cluster, { id: consoleId, name: 'console' }].map(({ id, name }) => [id as number, name]));
  const nameOf = (id: number): string => names.get(id) ?? `node ${id}`;
  const boot = bootId();
  const kept = <T>(write: () => T): T => {
    try {
      return write();
    } catch (error) {
      throw error instanceof StateError ? end(error.message) : error;
    }
  };
  const start = { bootId: boot, now: trueNow(), wallUs: wallNow(), oscillator: config.oscillator, seed };
  const restored = kept(() => restore(config.stateDir, start));
  log.info({ seed, incarnation: restored.incarnation, mode: config.mode, clock: config.node.clock }, `${stateFound[restored.found]} (SEED=${seed})`);
  if (restored.unreadable !== undefined) {
    const lost = self.role === 'ledger' ? 'term, clock, register and highest fencing token' : 'term and clock';
    log.warn({ kept: restored.unreadable }, `moved the damaged state file to ${restored.unreadable}, and starts without its saved ${lost}`);
  }

  const identity: Identity = { key: config.key, cluster: fingerprint(cluster), id: self.id, incarnation: restored.incarnation };
  const history = new History();
  const logEvent = eventLogger(log, nameOf, config.node.berkeley.average);
  const sparing = seldom();
  const exclusion = new Exclusion(config.node.mutex);
  const firstSamples = new FirstSamples({ url: config.waitForPrometheus, cluster, log });
  const superseded = Promise.withResolvers<string>();
  const transport: Transport = new Transport(self, cluster, identity, stream(seed, 'redial', self.id), config.pingMs, {
    hear(from, frame, arrived) {
      if (frame.type !== 'line') return world.receive(from, frame, arrived);
      firstSamples.observePeer(from, frame.line);
      world.heard(from, frame.line);
    },
    up(peer, again) {
      log.debug({ peer: peer.name }, `connected to ${peer.name}`);
      if (again) meters.add({ metric: 'lockstep_peer_reconnects_total', labels: {}, value: 1 });
      world.connected(peer.id);
    },
    down(peer, why) {
      log.debug({ peer: peer.name }, `lost the connection to ${peer.name}: ${plain(why)}`);
      metered.lost(peer);
      world.disconnected(peer.id);
    },
    unreachable: (peer) => world.unreachable(peer.id),
    rejected(peer, reason, detail) {
      // A later version may say much that this one does not know.
      const level = reason === 'unknown_kind' ? 'debug' : 'warn';
      sparing(`${peer.name} ${reason}`, (since) =>
        log[level]({ peer: peer.name, reason, ...since }, `rejected a message from ${peer.name}: ${plain(detail)}`),
      );
      meters.add({ metric: 'lockstep_frames_rejected_total', labels: { reason }, value: 1 });
    },
    left: (fields) => meters.add({ metric: 'lockstep_frame_fields_ignored_total', labels: {}, value: fields }),
    refused: (peer, reason, detail) => refused(peer?.name ?? 'an unknown peer', reason, detail),
    superseded(peer) {
      const who = `${self.id} (${self.name})`;
      superseded.resolve(
        `another process runs as node ${who}, was started later, and is connected to ${peer.name}: ids must be unique, so give each node a NODE_ID of its own`,
      );
    },
  });
  const measured = { config, peers: transport.peers, version, oscillator: () => restored.clock.oscillator, nameOf };
  const metered = metering(measured, wallNow());
  const { meters } = metered;
  const counts = new Counts(metered.kinds, (kind, outcome) => meters.add({ metric: 'lockstep_messages_total', labels: { kind, outcome }, value: 1 }));

  const world = new NodeWorld({
    self,
    member: { self: self.id, incarnation: restored.incarnation, members: membersOf(cluster) },
    protocol: firstSamples.hold(nodeProtocol(restored.found === 'nothing' ? meeting(config.node) : returning(config.node))),
    clock: restored.clock,
    drift: config.oscillator.drift,
    rules: config.rules,
    seed,
    mesh: transport,
    counts,
    found: restored.stored,
    keep: (stored) => kept(() => restored.keep(stored)),
    record,
  });
  /** Why the protocol did not do what it was told to. */
  let declined: string | undefined;
  const watchers = new Watchers({
    greeting: () => ({
      version,
      wire: wireVersions.most,
      bootId: boot,
      name: self.name,
      role: self.role,
      incarnation: restored.incarnation,
      ...setupOf(world.glance()),
      ...generationOf(world.glance()),
    }),
    history,
    recorded: () => world.recorded(),
    host,
    counts: () => counts.all(),
    awaits: () => exclusion.awaits(world.glance().state),
    pingMs: config.pingMs,
    obey(verb, args) {
      const parsed = parseNodeCommand(verb, args, cluster);
      if (!parsed.ok) return parsed;
      if (parsed.order.kind === 'process') return prepare(parsed.order, config.stateDir);
      const error = unable(parsed.order);
      if (error !== undefined) return { ok: false, error };
      declined = undefined;
      world.obey(parsed.order);
      return declined === undefined ? { ok: true } : { ok: false, error: declined };
    },
  });
  const about = {
    id: self.id,
    name: self.name,
    role: self.role,
    incarnation: restored.incarnation,
    rule: self.role === 'device' ? 'cristian' : config.node.clock,
    mode: config.mode,
    seed,
    ntpPort: config.ntpPort,
  };
  const seen = new SeenNonces();
  const { server, cutOff } = serve(
    cluster,
    {
      missing,
      state() {
        const glance = world.glance();
        return {
          ...shown(glance, nameOf),
          ...about,
          ...(self.role === 'member' ? { mutex: exclusion.shown(glance.state, nameOf) } : {}),
          ...registerOf(glance.state, config.node.ledger),
          peers: transport.peers.map(({ id, name }) => ({ id, name, up: transport.isUp(id) })),
          messages: counts.all(),
        };
      },
      metrics: { contentType: meters.contentType, text: () => metered.text(world.glance(), transport) },
    },
    ['/peer', '/history'],
    (path, socket, admit) => {
      if (path === '/peer') return transport.accept(socket, admit);
      shake(
        socket,
        acceptor(identity, (from, role) => role === 'console' && from === consoleId, seen),
        (outcome) => {
          if (outcome.ok) {
            admit();
            watchers.add(socket);
          } else if (outcome.reason !== 'closed') refused('a console', outcome.reason, outcome.detail);
        },
      );
    },
  );
  const ntp =
    config.ntpPort === null
      ? undefined
      : new NtpServer({
          host: config.listenHost,
          port: config.ntpPort,
          glance: (at) => world.glance(at),
          told: (result) => meters.add({ metric: 'lockstep_ntp_requests_total', labels: { result }, value: 1 }),
          failed: (error) => log.error({ error: error.message }, `NTP socket error: ${error.message}`),
        });
  const unwatch = watchStalls((forUs) => {
    log.warn({ forUs }, `was paused or too busy to run for ${inMilliseconds(forUs)}`);
    meters.add({ metric: 'lockstep_stalls_total', labels: {}, value: 1 });
  });
  // A node that cannot listen must not take the place of the one that does.
  server.once('listening', () => transport.start());

  function record(event: HistoryEvent): void {
    if (event.kind === 'node.unswitched') declined = event.why;
    history.record(event);
    logEvent(event);
    exclusion.observe(event);
    metered.observe(event, wallNow());
  }

  function refused(who: string, reason: Refusal, detail: string): void {
    sparing(`${who} ${reason}`, (since) => log.warn({ reason, ...since }, `the handshake with ${who} failed: ${plain(detail)}`));
    meters.add({ metric: 'lockstep_peer_auth_failures_total', labels: { reason }, value: 1 });
  }

  function missing(): readonly string[] {
    const members = membersOf(cluster);
    const reached = members.filter((id) => id === self.id || transport.isUp(id)).length;
    const { status } = world.glance().line;
    // Nobody sets the ledger's clock, and nothing asks what it shows.
    const set = self.role === 'ledger' || status === 'synchronized' || status === 'free-running';
    return [
      ...(reached * 2 > members.length ? [] : [`a majority of members: ${reached} of ${members.length} are connected`]),
      ...(set ? [] : [`a clock that is set: its status is ${status}`]),
    ];
  }

  /** Why this node cannot do what is asked of it. */
  function unable(order: NodeCommand): string | undefined {
    if (order.kind !== 'command' || order.command.kind !== 'mutex.enter') return undefined;
    if (self.role !== 'member') return `${self.name} is a ${self.role}: only members take the critical section`;
    const { state } = world.glance();
    const guarded = state.role === 'member' && state.mutex !== undefined;
    return guarded ? undefined : 'the critical section is guarded by no algorithm at present';
  }

  /** The next start is better for it, and nobody was promised it: where it cannot be kept, this one goes on. */
  const keepFrequency = (): void => {
    try {
      restored.keepFrequency(world.glance().reading.frequency);
    } catch (error) {
      if (!(error instanceof StateError)) throw error;
      sparing('drift file', (since) => log.warn(since, `could not save the clock's drift estimate: ${error.message}`));
    }
  };
  const driftFile = setInterval(keepFrequency, keepFrequencyEveryMs);

  async function stop(): Promise<void> {
    unwatch();
    firstSamples.stop();
    clearInterval(driftFile);
    keepFrequency();
    ntp?.close();
    world.stop();
    watchers.close();
    transport.close();
    const closed = new Promise<void>((resolve) => server.close(() => resolve()));
    const late = setTimeout(() => {
      transport.terminate();
      cutOff();
    }, farewellMs);
    await closed;
    clearTimeout(late);
  }

  return { server, ntp, superseded: superseded.promise, stop };
}
