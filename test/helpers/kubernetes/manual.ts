/**
 * Runs the commands of docs/deploy/kubernetes.md, as a user would paste them. They run in a copy of kubernetes/, so the
 * checkout's cluster key stays, and with the context in KUBERNETES_TEST_CONTEXT as the current one.
 */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { sendSignal, startGuard } from '../../../services/common/program/process-group.ts';

export const root = join(import.meta.dirname, '../../..');
const page = readFileSync(join(root, 'docs/deploy/kubernetes.md'), 'utf8');

/** Returns the code blocks under a heading of the page. */
export function blocksOf(heading: string, language = 'sh'): readonly string[] {
  const section = page.split(/^## /m).find((text) => text.startsWith(`${heading}\n`)) ?? '';
  const blocks = Array.from(
    section.matchAll(new RegExp(`^\`\`\`${language}\n([^]*?)^\`\`\`$`, 'gm')),
    ([, block]) => block,
  );
  if (blocks.length === 0) throw new Error(`docs/deploy/kubernetes.md has no ${language} block under "${heading}"`);
  return blocks;
}

export interface Terminal {
  /** The working directory. */
  readonly folder: string;
  /** Runs a script, and returns its output. Rejects as soon as a command fails. */
  run(script: string): Promise<string>;
  /** Runs a script that leaves jobs in the background, and returns the first line of its output. */
  runWithJobs(script: string): Promise<string>;
  endJobs(): Promise<void>;
  close(): Promise<void>;
}

export async function openTerminal(): Promise<Terminal> {
  const { KUBERNETES_TEST_CONTEXT: context, LOCKSTEP_IMAGE: image, KUBECONFIG } = process.env;
  if (!context) throw new Error('KUBERNETES_TEST_CONTEXT is not set: see docs/contributing/testing.md');
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-kubernetes-'));
  cpSync(join(root, 'kubernetes'), join(folder, 'kubernetes'), {
    recursive: true,
    filter: (path) => !path.endsWith('cluster.key'),
  });
  // With these, `npx lockstep` runs the checkout's command.
  for (const name of ['package.json', 'services', 'tools', 'node_modules'])
    symlinkSync(join(root, name), join(folder, name));
  if (image) {
    const [, name, tag = 'latest'] = /^(.+?)(?::([^:/]+))?$/.exec(image) ?? [];
    const base = join(folder, 'kubernetes/base/kustomization.yaml');
    writeFileSync(base, readFileSync(base, 'utf8').replace('newTag: dev', `newName: "${name}", newTag: "${tag}"`));
  }
  // The first file in KUBECONFIG decides the current context.
  writeFileSync(
    join(folder, 'context'),
    JSON.stringify({ apiVersion: 'v1', kind: 'Config', 'current-context': context }),
  );
  const env = {
    ...process.env,
    KUBECONFIG: [join(folder, 'context'), KUBECONFIG || join(homedir(), '.kube', 'config')].join(delimiter),
    npm_config_cache: join(folder, 'npm'),
    npm_config_offline: 'true',
  };
  const guard = startGuard();
  const groups = new Map<number, Promise<unknown>>();

  const terminal: Terminal = {
    folder,
    run: async (script) =>
      (await promisify(execFile)('bash', ['-eo', 'pipefail', '-c', script], { cwd: folder, env, maxBuffer: 32 << 20 }))
        .stdout,
    async runWithJobs(script) {
      const shell = spawn('bash', ['-ec', `${script}\nwait`], {
        cwd: folder,
        env,
        detached: true,
        stdio: ['ignore', 'pipe', 'pipe'],
      });
      const group = shell.pid as number;
      guard.add(group);
      let errors = '';
      shell.stderr.on('data', (data) => {
        errors += data;
      });
      // The jobs hold the pipe of their errors, so `close` comes after the last of them.
      groups.set(group, once(shell, 'close'));
      const failed = once(shell, 'exit').then(() =>
        Promise.reject(new Error(`the commands printed nothing: ${errors}`)),
      );
      return (await Promise.race([once(createInterface(shell.stdout), 'line'), failed]))[0];
    },
    async endJobs() {
      for (const [group, closed] of groups) {
        sendSignal(-group, 'SIGKILL');
        await closed;
        guard.remove(group);
      }
      groups.clear();
    },
    async close() {
      await terminal.endJobs();
      await guard.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
  const current = (await terminal.run('kubectl config current-context')).trim();
  if (current === context) return terminal;
  await terminal.close();
  throw new Error(`this kubectl ignores KUBECONFIG: it would use the context ${current} instead of ${context}`);
}
