/**
 * Benchmarks etcd's lock with five clients, each connected to a different etcd member. They use the JSON gateway, so
 * each lock and unlock costs one HTTP request. Before etcd grants the lock, it replicates the decision and writes it to
 * disk; Lockstep does neither.
 */

import { trueNow } from '../../services/common/clock.ts';
import { parseJson } from '../../shared/core/json.ts';
import { startEtcd } from './etcd.ts';
import { postToEtcd } from './etcd-status.ts';
import type { TimedSection } from './subject.ts';

/** Longer than the benchmark, because the lease is never renewed. */
const leaseSeconds = 600;
/** etcd answers a lock request only when it grants the lock. */
const lockTimeoutMs = 600_000;
const base64 = (text: string): string => Buffer.from(text).toString('base64');

export async function measureEtcdLock(entries: number): Promise<readonly TimedSection[]> {
  const cluster = await startEtcd();
  try {
    await cluster.ready();
    const sections: TimedSection[] = [];
    await Promise.all(cluster.clients.map((port) => contend(port, sections, entries)));
    return sections.slice(0, entries);
  } finally {
    await cluster.stop();
  }
}

/** One client, which takes and releases the lock until `sections` has enough entries. */
export async function contend(port: number, sections: TimedSection[], entries: number): Promise<void> {
  const post = async (path: string, body: object): Promise<Readonly<Record<string, string>>> =>
    parseJson(await postToEtcd(port, path, body, lockTimeoutMs)) as Readonly<Record<string, string>>;
  const { ID: lease } = await post('lease/grant', { TTL: leaseSeconds });
  while (sections.length < entries) {
    const { key } = await post('lock/lock', { name: base64('section'), lease });
    const from = trueNow();
    sections.push({ by: `${port}`, from, until: from });
    await post('lock/unlock', { key });
  }
}
