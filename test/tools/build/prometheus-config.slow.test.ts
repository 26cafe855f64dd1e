import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../helpers/run-command.ts';

it("writes the configuration that Compose's Prometheus reads", () => {
  const folder = temporaryFolder();
  cpSync('grafana/prometheus/prometheus.yml', join(folder, 'prometheus.yml'));
  execFileSync(process.execPath, ['tools/build/prometheus-config.ts', folder]);
  expect(readFileSync(join(folder, 'from-file.yml'), 'utf8')).toContain('targets.json');
});
