/**
 * Derives from-file.yml from prometheus.yml in the folder that the argument names, while the image is built. The derived
 * configuration reads the nodes from the file of services/node/targets.ts, so Prometheus need not wait for the console.
 * A from-file.yml that exists is the user's own, and is kept.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';

interface ScrapeJob {
  http_sd_configs?: readonly { readonly url?: string }[] | undefined;
  file_sd_configs?: readonly { readonly files: readonly string[] }[];
}

const consoleTargets = 'http://console:4100/targets';

export function withTargetsFromFile(text: string): string {
  const config: { readonly scrape_configs?: readonly ScrapeJob[] } | null = parse(text, { merge: true });
  for (const job of config?.scrape_configs ?? []) {
    if (!job.http_sd_configs?.some(({ url }) => url === consoleTargets)) continue;
    const others = job.http_sd_configs.filter(({ url }) => url !== consoleTargets);
    job.http_sd_configs = others.length > 0 ? others : undefined;
    job.file_sd_configs = [...(job.file_sd_configs ?? []), { files: ['targets.json'] }];
  }
  return stringify(config);
}

if (import.meta.main) {
  const folder = process.argv[2] ?? '.';
  const source = join(folder, 'prometheus.yml');
  const derived = join(folder, 'from-file.yml');
  try {
    if (existsSync(derived)) console.log(`${derived} exists, so Prometheus reads it and not ${source}`);
    else writeFileSync(derived, withTargetsFromFile(readFileSync(source, 'utf8')));
  } catch (error) {
    console.error(`${source}: ${(error as Error).message}`);
    process.exitCode = 1;
  }
}
