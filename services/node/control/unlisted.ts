/**
 * Keeps a container waiting whose node is missing from CLUSTER, as when a user has copied a service. The console
 * dials only the nodes of CLUSTER, so this node calls it.
 */
import { setTimeout as sleep } from 'node:timers/promises';

const callEveryMs = 5_000;

export async function waitUnlisted(id: number): Promise<never> {
  for (;;) {
    const request = { method: 'POST', signal: AbortSignal.timeout(callEveryMs) };
    await fetch(`http://console:4100/unlisted/${id}`, request).catch(() => undefined);
    await sleep(callEveryMs);
  }
}
