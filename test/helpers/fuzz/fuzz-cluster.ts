/**
 * Fuzzes a running cluster of processes. An intruder that has the key replaces a device, and then another replaces a
 * member. Meanwhile, clients without the key try to connect. Afterwards, every process must still run and the cluster
 * must make progress.
 */

import { randomBytes, randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { WebSocket } from 'ws';
import { type Cluster, fingerprint } from '../../../services/common/cluster.ts';
import { createDialler, runHandshake } from '../../../services/common/net/handshake.ts';
import { fetchState, sendCommand } from '../../../services/lab/client/console-client.ts';
import { clusterOf } from '../../../services/launcher/cluster.ts';
import { keyFileIn, portOf } from '../../../services/launcher/environment.ts';
import { type Launcher, launch, type UnexpectedExit } from '../../../services/launcher/launcher.ts';
import { loopback } from '../../../services/launcher/ports.ts';
import { nodeId } from '../../../shared/core/protocol.ts';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { until } from '../until.ts';
import { Intruder } from './intruder.ts';

export interface FuzzOptions {
  readonly members: number;
  /**
   * The length of each phase: first the device alone attacks, then the member too. A number of frames is the same work
   * on any machine.
   */
  readonly phase: { readonly seconds: number } | { readonly frames: number };
  readonly seed: number;
  readonly log?: (line: string) => void;
}

export interface Outcome {
  readonly sent: number;
  readonly unauthenticatedAttempts: number;
  readonly deaths: readonly UnexpectedExit[];
  /** The resident memory of the largest process in MiB, in the middle and at the end of the second phase. */
  readonly memory: readonly [halfway: number, end: number];
  /**
   * The bugs that the checkers reported after the first phase. A device may send very few kinds of message, so it must
   * cause none.
   */
  readonly bugs: readonly string[];
  /** The leader that each member follows after the real nodes are back. */
  readonly leaders: readonly (string | null)[];
  readonly makesProgress: boolean;
}

const member = 'kmc';
const device = 'mobile';
const defaultSetup = ['election=bully', 'mode=classic', 'clock=berkeley', 'mutex=central-lease'];
/** The time that the cluster has to recover. */
const recoveryMs = 30_000;

export async function fuzzCluster({ members, phase, seed, log = () => undefined }: FuzzOptions): Promise<Outcome> {
  const deaths: UnexpectedExit[] = [];
  const launcher = await launch({
    nodes: clusterOf(members),
    ports: { base: 0, console: 0 },
    onUnexpectedExit: (death) => void deaths.push(death),
    env: { MODE: 'classic', LOG_LEVEL: 'warn' },
  });
  try {
    const cluster: Cluster = launcher.nodes.map(({ id, name, role }) => ({
      id: nodeId(id),
      name,
      role,
      host: loopback,
      port: portOf(launcher.ports, id),
    }));
    const key = readFileSync(keyFileIn(launcher.workspace.folder));
    const endpoint = { consoleUrl: launcher.consoleUrl, token: launcher.workspace.token };
    const state = (): Promise<StateView> => fetchState(endpoint);
    await comesTrue(async () => isWriting(await state()), recoveryMs);

    const keylessClients = connectWithoutKey(cluster);
    await launcher.control('kill', device);
    const asDevice = await Intruder.create(cluster, 101, key, seed);
    await asDevice.start();
    await runPhase(asDevice, phase, 1);
    const bugs = (await state()).verdicts.flatMap(({ rule, verdict, detail }) =>
      verdict === 'bug' ? [`${rule}: ${detail}`] : [],
    );
    log(`${asDevice.sent} frames as ${device}: ${bugs.join('; ') || 'no bug'}`);

    await launcher.control('kill', member);
    const asMember = await Intruder.create(cluster, 1, key, seed);
    await asMember.start();
    await runPhase(asMember, phase, 0.5);
    const halfway = maxResidentMemory(launcher);
    await runPhase(asMember, phase, 0.5);
    const end = maxResidentMemory(launcher);
    log(`${asMember.sent} frames as ${member}`);
    await Promise.all([asDevice.stop(), asMember.stop()]);
    const attemptCount = keylessClients.stop();

    for (const name of [member, device]) await launcher.control('restart', name);
    const agreed = await comesTrue(async () => agreeOnLeader(await state()), recoveryMs);
    // Members forward algorithm switches, so the intruder can invent one. The operator must be able to switch back.
    const switchedBack = await comesTrue(async () => {
      const { ok, error } = await sendCommand(endpoint, { id: randomUUID(), verb: 'switch', args: defaultSetup });
      return ok || error === 'the cluster already runs these algorithms';
    }, recoveryMs);
    const before = (await state()).ledger?.value ?? 0;
    const makesProgress =
      agreed &&
      switchedBack &&
      (await comesTrue(async () => ((await state()).ledger?.value ?? 0) > before, recoveryMs));
    // On a busy machine, a node may have just been suspected.
    await comesTrue(async () => agreeOnLeader(await state()), recoveryMs);
    const leaders = (await state()).nodes.filter(({ role }) => role === 'member').map(({ leader }) => leader);
    return {
      sent: asDevice.sent + asMember.sent,
      unauthenticatedAttempts: attemptCount,
      deaths,
      memory: [halfway, end],
      bugs,
      leaders,
      makesProgress,
    };
  } finally {
    await launcher.stop();
  }
}

/** Lets the intruder send for this fraction of a phase. Throws if it cannot send any frame for `recoveryMs`. */
async function runPhase(intruder: Intruder, phase: FuzzOptions['phase'], fraction: number): Promise<void> {
  if ('seconds' in phase) return sleep(phase.seconds * fraction * 1_000);
  const goal = intruder.sent + phase.frames * fraction;
  while (intruder.sent < goal) {
    const before = intruder.sent;
    if (!(await comesTrue(async () => intruder.sent > before, recoveryMs)))
      throw new Error(`no node accepts the intruder after ${before} frames`);
  }
}

const agreeOnLeader = ({ leader, nodes }: StateView): boolean =>
  leader !== null && nodes.every((node) => node.up && (node.role !== 'member' || node.leader === leader));

const isWriting = (state: StateView): boolean => agreeOnLeader(state) && (state.ledger?.value ?? 0) > 0;

const comesTrue = (holds: () => Promise<boolean>, withinMs: number): Promise<boolean> =>
  until('the condition', () => holds().catch(() => false), withinMs, 200).catch(() => false);

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Connects to every node twice a second with a wrong key, and sends a ping whatever the result of the handshake. */
function connectWithoutKey(cluster: Cluster): { stop(): number } {
  const sockets = new Set<WebSocket>();
  let attempts = 0;
  const timer = setInterval(() => {
    for (const { id, host, port } of cluster) {
      attempts += 1;
      const socket = new WebSocket(`ws://${host}:${port}/${attempts % 3 === 0 ? 'history' : 'peer'}`);
      sockets.add(socket);
      socket.once('close', () => sockets.delete(socket));
      const from = [1, 77, 100, 101][attempts % 4] as number;
      runHandshake(
        socket,
        createDialler(
          { key: randomBytes(32), cluster: fingerprint(cluster), id: from, incarnation: Date.now() * 1_000 },
          id,
          'peer',
        ),
        () => {
          if (socket.readyState === socket.OPEN) socket.send('{"type":"ping"}');
          setTimeout(() => socket.terminate(), 100);
        },
      );
    }
  }, 500);
  return {
    stop() {
      clearInterval(timer);
      for (const socket of sockets) socket.terminate();
      return attempts;
    },
  };
}

/** Returns the resident memory of the largest process in MiB, or 0 on a system without `/proc`. */
function maxResidentMemory(launcher: Launcher): number {
  const resident = ['console', ...launcher.nodes.map(({ name }) => name)].map((name) => {
    try {
      const [, kib = '0'] = /VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${launcher.pidOf(name)}/status`, 'utf8')) ?? [];
      return Number(kib) / 1_024;
    } catch {
      return 0;
    }
  });
  return Math.round(Math.max(...resident));
}
