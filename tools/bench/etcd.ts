/**
 * Runs etcd for the benchmarks: five members on loopback with etcd's defaults (a heartbeat every 100 ms, an election
 * timeout of 1000 ms to 2000 ms). Their data is in a private folder that is removed when they stop.
 *
 * Each member is polled for its leader every few milliseconds. A change of leader happens at an unknown time between
 * two polls. The benchmark uses the time of the earlier poll, so etcd never appears slower than it is.
 */

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Failure } from '../../services/common/cli/failure.ts';
import { trueNow } from '../../services/common/clock.ts';
import { removePath } from '../../services/common/held-files.ts';
import { waitForResult } from '../../services/lab/client/wait.ts';
import { findFreePort, loopback } from '../../services/launcher/ports.ts';
import { privateFolder } from '../../services/launcher/run-file.ts';
import { type EtcdStatus, fetchEtcdStatus, type LeaderReport, updateLeaderReport } from './etcd-status.ts';
import type { BenchSubject, FailoverTrial, LeaderFault } from './subject.ts';

interface Member {
  readonly name: string;
  readonly client: number;
  readonly peer: number;
  child: ChildProcess | undefined;
}

export interface Etcd extends BenchSubject {
  /**
   * The measurement's uncertainty: the longest time between the poll before a change of leader and the poll after it.
   */
  resolutionMs(): number;
  /** The client ports of the members. */
  readonly clients: readonly number[];
  /** Resolves when all five follow one leader. */
  ready(): Promise<void>;
}

const pollIntervalMs = 3;
const timeoutMs = 30_000;
const names = ['e1', 'e2', 'e3', 'e4', 'e5'];

/** Returns `undefined` if etcd is not installed. */
export function etcdVersion(): string | undefined {
  const { status, stdout } = spawnSync('etcd', ['--version'], { encoding: 'utf8' });
  return status === 0 ? (/etcd Version: (\S+)/.exec(stdout)?.[1] ?? 'of unknown version') : undefined;
}

export async function startEtcd(): Promise<Etcd> {
  const folder = mkdtempSync(join(privateFolder(), `cluster-${process.pid}-etcd-`));
  const members: Member[] = [];
  for (const name of names)
    members.push({ name, client: await findFreePort(), peer: await findFreePort(), child: undefined });
  const token = `lockstep-${process.pid}`;
  const cleanUp = (): void => {
    for (const { child } of members) child?.kill('SIGKILL');
    removePath(folder);
  };
  process.once('exit', cleanUp);
  let maxPollGapUs = 0;

  function startMember(member: Member): void {
    const { name, client, peer } = member;
    const urls = { client: `http://${loopback}:${client}`, peer: `http://${loopback}:${peer}` };
    const flags = {
      name,
      'data-dir': join(folder, name),
      'listen-client-urls': urls.client,
      'advertise-client-urls': urls.client,
      'listen-peer-urls': urls.peer,
      'initial-advertise-peer-urls': urls.peer,
      'initial-cluster': members.map((m) => `${m.name}=http://${loopback}:${m.peer}`).join(','),
      'initial-cluster-token': token,
    };
    // etcd gets a separate process group, so that Ctrl-C reaches only this process, which then stops etcd. ETCD_*
    // variables are removed, because they would change etcd's defaults.
    member.child = spawn(
      'etcd',
      Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`),
      {
        detached: true,
        stdio: 'ignore',
        env: Object.fromEntries(Object.entries(process.env).filter(([variable]) => !variable.startsWith('ETCD_'))),
      },
    );
    member.child.once('error', () => undefined);
  }

  /** Resolves when all five members follow one leader and have the same log. */
  const waitUntilStable = (): Promise<EtcdStatus> =>
    waitForResult(60_000, 'etcd did not become stable', async () =>
      commonStatus(await Promise.all(members.map((m) => fetchEtcdStatus(m.client)))),
    );

  async function trial(fault: LeaderFault): Promise<FailoverTrial> {
    const { leader: old } = await waitUntilStable();
    const statuses = await Promise.all(
      members.map(async (member) => ({ member, status: await fetchEtcdStatus(member.client) })),
    );
    const leader = statuses.find(({ status }) => status?.self === old)?.member;
    if (leader === undefined) throw new Failure('etcd changed its leader before the fault was injected');
    const others = members.filter((member) => member !== leader);
    const began = trueNow();
    leader.child?.kill(fault === 'kill' ? 'SIGKILL' : 'SIGSTOP');
    const reports = await waitForNewLeader(others, old);
    maxPollGapUs = Math.max(maxPollGapUs, ...reports.map(({ after, receivedAt }) => receivedAt - after));
    if (fault === 'pause') leader.child?.kill('SIGCONT');
    else {
      if (leader.child?.exitCode === null && leader.child.signalCode === null) await once(leader.child, 'exit');
      startMember(leader);
    }
    const { leader: next } = reports[0] as LeaderReport;
    const newLeaderName = statuses.find(({ status }) => status?.self === next)?.member.name ?? 'unknown';
    await waitUntilStable();
    return {
      ms: (Math.max(...reports.map((s) => s.after)) - began) / 1_000,
      before: leader.name,
      after: newLeaderName,
    };
  }

  for (const member of members) startMember(member);
  const stop = async (): Promise<void> => {
    process.off('exit', cleanUp);
    cleanUp();
  };
  return {
    system: 'etcd',
    mode: null,
    settings: 'default',
    trial,
    stop,
    resolutionMs: () => maxPollGapUs / 1_000,
    clients: members.map(({ client }) => client),
    ready: async () => void (await waitUntilStable()),
  };
}

/** Polls the members until all report the same leader, other than `old`. */
async function waitForNewLeader(members: readonly Member[], old: string | undefined): Promise<readonly LeaderReport[]> {
  const latest = new Map<Member, LeaderReport>();
  const deadline = performance.now() + timeoutMs;
  const hasAgreement = (): boolean => {
    const leaders = new Set(members.map((member) => latest.get(member)?.leader));
    return leaders.size === 1 && !leaders.has(undefined) && !leaders.has(old);
  };
  await Promise.all(
    members.map(async (member) => {
      while (!hasAgreement()) {
        const polledAt = trueNow();
        const leader = (await fetchEtcdStatus(member.client))?.leader;
        latest.set(member, updateLeaderReport(latest.get(member), { leader, polledAt, receivedAt: trueNow() }));
        if (performance.now() > deadline) throw new Failure(`etcd found no new leader within ${timeoutMs / 1_000} s`);
        await sleep(pollIntervalMs);
      }
    }),
  );
  return [...latest.values()];
}

function commonStatus(statuses: readonly (EtcdStatus | undefined)[]): EtcdStatus | undefined {
  const [first] = statuses;
  const same = (status: EtcdStatus | undefined): boolean =>
    status !== undefined &&
    status.leader === first?.leader &&
    status.raftIndex === first?.raftIndex &&
    status.raftTerm === first?.raftTerm;
  return first?.leader !== undefined && statuses.every(same) ? first : undefined;
}
