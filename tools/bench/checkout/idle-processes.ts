/** Measures the CPU use and the memory of an idle cluster of processes, and of a browser that shows its Overview. */
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { cannotStart } from '../../../services/common/cli/failure.ts';
import { isLinux } from '../../../services/common/platform.ts';
import { listDescendants } from '../../../services/common/program/process-group.ts';
import { readTotalBytes } from '../memory.ts';
import type { Measuring } from './figures.ts';
import type { IdlePlan } from './idle.ts';
import { withLocalCluster } from './local-cluster.ts';

/** The kernel counts nanoseconds for each thread, but only hundredths of a second for a process. */
function readCpuSeconds(pids: readonly number[]): number {
  const threads = pids.flatMap((pid) => readdirSync(`/proc/${pid}/task`).map((id) => `/proc/${pid}/task/${id}`));
  return (
    threads.reduce((sum, thread) => sum + Number.parseInt(readFileSync(`${thread}/schedstat`, 'utf8'), 10), 0) / 1e9
  );
}

const isConsole = (pid: number): boolean => readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes('console/main');

/** `meters` has a reader of CPU seconds for each figure. */
async function sampleCpu(
  { show, record }: Measuring,
  { samples, seconds, settle }: IdlePlan,
  meters: Readonly<Record<string, () => number | Promise<number>>>,
): Promise<void> {
  const read = (): Promise<number[]> => Promise.all(Object.values(meters).map((meter) => meter()));
  await sleep(settle * 1_000);
  for (let sample = 1; sample <= samples; sample++) {
    show(`sample ${sample} of ${samples}`);
    const before = await read();
    const startMs = performance.now();
    await sleep(seconds * 1_000);
    const after = await read();
    const elapsedSeconds = (performance.now() - startMs) / 1_000;
    for (const [i, name] of Object.keys(meters).entries())
      record(name, '% of a core', (100 * ((after[i] as number) - (before[i] as number))) / elapsedSeconds);
  }
}

export async function measureIdleProcesses(measuring: Measuring, plan: IdlePlan): Promise<void> {
  if (!isLinux) throw cannotStart('the CPU time of processes can be read only on Linux');
  await withLocalCluster(measuring, async ({ pid, url }) => {
    const children = listDescendants(pid);
    const meters = {
      'total of nodes and console': () => readCpuSeconds(children),
      console: () => readCpuSeconds(children.filter(isConsole)),
      'launcher, not in the total': () => readCpuSeconds([pid]),
    };
    if (plan.browser) await withOverview(url, (browser) => sampleCpu(measuring, plan, { ...meters, browser }));
    else await sampleCpu(measuring, plan, meters);
    measuring.record('memory of all, with the launcher', 'MiB of PSS', readTotalBytes(pid, 'Pss') / 2 ** 20);
  });
}

/** `measure` gets a reader of the CPU seconds of all the browser's processes. */
async function withOverview(url: URL, measure: (meter: () => Promise<number>) => Promise<void>): Promise<void> {
  const { cpuSeconds, open } = await import('../page.ts');
  const { startChromium } = await import('../../../test/helpers/browser/chromium.ts');
  const browser = await startChromium();
  try {
    await open(browser, url.href);
    const session = await browser.newBrowserCDPSession();
    await measure(() => cpuSeconds(session));
  } finally {
    await browser.close();
  }
}
