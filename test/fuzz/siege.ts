/**
 * A running cluster of processes under siege: one of its devices, then one of its members too, is an intruder that holds the key, and
 * strangers who do not hold it knock all the while. Afterwards everybody must still be there, and at work.
 */

import { randomBytes, randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { WebSocket } from 'ws';
import { type Cluster, fingerprint } from '../../services/common/cluster.ts';
import { createDialler, runHandshake } from '../../services/common/net/handshake.ts';
import type { StateView } from '../../services/console/protocol/live-frames.ts';
import { fetchState, sendCommand } from '../../services/lab/client/console-client.ts';
import { clusterOf } from '../../services/lab/launcher/cluster.ts';
import { keyFileIn, portOf } from '../../services/lab/launcher/environment.ts';
import { type Launcher, launch, type UnexpectedExit } from '../../services/lab/launcher/launcher.ts';
import { loopback } from '../../services/lab/launcher/ports.ts';
import { nodeId } from '../../shared/protocol.ts';
import { Intruder } from './intruder.ts';

export interface Siege {
  readonly members: number;
  /** The length of each phase: first the device alone attacks, then the member too. A number of frames is the same work on any machine. */
  readonly phase: { readonly seconds: number } | { readonly frames: number };
  readonly seed: number;
  readonly say?: (line: string) => void;
}

export interface Outcome {
  readonly sent: number;
  readonly strangers: number;
  readonly deaths: readonly UnexpectedExit[];
  /** Resident memory of the largest program, in MiB, halfway and at the end of the siege. */
  readonly memory: readonly [halfway: number, end: number];
  /** What the rules found after the device alone, which may say next to nothing, had attacked. */
  readonly bugs: readonly string[];
  /** After everybody was back: who leads by whom, and whether the register goes on. */
  readonly leaders: readonly (string | null)[];
  readonly goesOn: boolean;
}

const member = 'kmc';
const device = 'mobile';
const usual = ['election=bully', 'mode=classic', 'clock=berkeley', 'mutex=central-lease'];
/** The cluster has so long to find back to itself. */
const recoveryMs = 30_000;

export async function besiege({ members, phase, seed, say = () => undefined }: Siege): Promise<Outcome> {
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
    const place = { consoleUrl: launcher.consoleUrl, token: launcher.workspace.token };
    const state = (): Promise<StateView> => fetchState(place);
    await until(async () => atWork(await state()), recoveryMs);

    const strangers = knock(cluster);
    await launcher.control('kill', device);
    const asDevice = new Intruder(cluster, 101, key, seed);
    await asDevice.start();
    await runPhase(asDevice, phase, 1);
    const bugs = (await state()).verdicts.flatMap(({ rule, verdict, detail }) => (verdict === 'bug' ? [`${rule}: ${detail}`] : []));
    say(`${asDevice.sent} frames as ${device}: ${bugs.join('; ') || 'no bug'}`);

    await launcher.control('kill', member);
    const asMember = new Intruder(cluster, 1, key, seed);
    await asMember.start();
    await runPhase(asMember, phase, 0.5);
    const halfway = largest(launcher);
    await runPhase(asMember, phase, 0.5);
    const end = largest(launcher);
    say(`${asMember.sent} frames as ${member}`);
    await Promise.all([asDevice.stop(), asMember.stop()]);
    const knocked = strangers.stop();

    for (const name of [member, device]) await launcher.control('restart', name);
    const agreed = await until(async () => agree(await state()), recoveryMs);
    // A member may pass on a change of what all run, and so a false one may make one up. An operator must be able to take it back.
    const setBack = await until(async () => {
      const { ok, error } = await sendCommand(place, { id: randomUUID(), verb: 'switch', args: usual });
      return ok || error === 'that is what runs already';
    }, recoveryMs);
    const before = (await state()).ledger?.value ?? 0;
    const goesOn = agreed && setBack && (await until(async () => ((await state()).ledger?.value ?? 0) > before, recoveryMs));
    // A busy machine may have suspected somebody just now.
    await until(async () => agree(await state()), recoveryMs);
    const leaders = (await state()).nodes.filter(({ role }) => role === 'member').map(({ leader }) => leader);
    return { sent: asDevice.sent + asMember.sent, strangers: knocked, deaths, memory: [halfway, end], bugs, leaders, goesOn };
  } finally {
    await launcher.stop();
  }
}

/** Lets the intruder send for this fraction of a phase. Throws if it cannot send any frame for `recoveryMs`. */
async function runPhase(intruder: Intruder, phase: Siege['phase'], fraction: number): Promise<void> {
  if ('seconds' in phase) return sleep(phase.seconds * fraction * 1_000);
  const goal = intruder.sent + phase.frames * fraction;
  while (intruder.sent < goal) {
    const before = intruder.sent;
    if (!(await until(async () => intruder.sent > before, recoveryMs))) throw new Error(`no node accepts the intruder after ${before} frames`);
  }
}

const agree = ({ leader, nodes }: StateView): boolean =>
  leader !== null && nodes.every((node) => node.up && (node.role !== 'member' || node.leader === leader));

const atWork = (state: StateView): boolean => agree(state) && (state.ledger?.value ?? 0) > 0;

async function until(holds: () => Promise<boolean>, withinMs: number): Promise<boolean> {
  for (const deadline = performance.now() + withinMs; performance.now() < deadline; await sleep(200))
    if (await holds().catch(() => false)) return true;
  return false;
}

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Those who hold no key, or are none of the cluster: they try to shake hands, and talk whatever the answer. */
function knock(cluster: Cluster): { stop(): number } {
  const sockets = new Set<WebSocket>();
  let knocks = 0;
  const turns = setInterval(() => {
    for (const { id, host, port } of cluster) {
      knocks += 1;
      const socket = new WebSocket(`ws://${host}:${port}/${knocks % 3 === 0 ? 'history' : 'peer'}`);
      sockets.add(socket);
      socket.once('close', () => sockets.delete(socket));
      const from = [1, 77, 100, 101][knocks % 4] as number;
      runHandshake(
        socket,
        createDialler({ key: randomBytes(32), cluster: fingerprint(cluster), id: from, incarnation: Date.now() * 1_000 }, id, 'peer'),
        () => {
          if (socket.readyState === socket.OPEN) socket.send('{"type":"ping"}');
          setTimeout(() => socket.terminate(), 100);
        },
      );
    }
  }, 500);
  return {
    stop() {
      clearInterval(turns);
      for (const socket of sockets) socket.terminate();
      return knocks;
    },
  };
}

/** Where the system tells; 0 elsewhere. */
function largest(launcher: Launcher): number {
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
