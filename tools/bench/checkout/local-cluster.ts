/** Runs a checkout's default cluster as processes during a measurement. */
import { waitForResult } from '../../../services/lab/client/wait.ts';
import { type Child, startChild } from '../../../services/lab/runner/child.ts';
import { parseJson } from '../../../shared/core/json.ts';
import { useTemporaryRuns } from '../../temporary-runs.ts';
import { type Checkout, commandFailure, startNode, systemEnvironment } from './checkout.ts';
import type { Measuring } from './figures.ts';

export interface LocalCluster {
  /** That of `lockstep up`. */
  readonly pid: number;
  readonly url: URL;
}

export async function withLocalCluster(
  { checkout, show }: Measuring,
  measure: (cluster: LocalCluster) => Promise<void>,
): Promise<void> {
  show('starting a cluster');
  useTemporaryRuns();
  // Otherwise `up` might build the web UI during the measurement. A failed build matters only to a browser, which says so.
  await startChild('npm', ['run', '--silent', 'build:page'], { cwd: checkout.folder, env: systemEnvironment() }).result;
  const cluster = startNode(checkout, [checkout.entry, 'up', '--json', '--port-base', '0', '--console-port', '0']);
  try {
    const url = await waitForConsoleUrl(checkout, cluster);
    await measure({ pid: cluster.pid as number, url });
  } finally {
    cluster.stop();
    await cluster.result;
  }
}

async function waitForConsoleUrl(checkout: Checkout, cluster: Child): Promise<URL> {
  let failure: Error | undefined;
  void cluster.result.then((result) => {
    failure = commandFailure(checkout, 'up', result);
  });
  const readConsoleUrl = async (): Promise<string | undefined> => {
    if (failure !== undefined) throw failure;
    return (parseJson(cluster.stdout()) as { readonly consoleUrl?: string } | undefined)?.consoleUrl;
  };
  return new URL(await waitForResult(60_000, `the cluster of ${checkout.folder} did not start`, readConsoleUrl));
}
