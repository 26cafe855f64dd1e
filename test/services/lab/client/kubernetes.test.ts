/** The option `--kubernetes`, with a script in place of kubectl. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { openCluster } from '../../../../services/lab/client/open.ts';
import { findNode } from '../../../../shared/core/text/names.ts';

let folder: string;
const calls = (): readonly string[] => readFileSync(join(folder, 'calls'), 'utf8').split('\n').filter(Boolean);

/** `cases` are branches of a shell `case` on the arguments. They come before those of a working cluster. */
function fakeKubectl(cases = ''): void {
  const set = {
    metadata: { uid: folder.slice(-6) },
    spec: { template: { spec: { containers: [{ envFrom: [{ configMapRef: { name: 'c' } }] }] } } },
  };
  const script = `#!/bin/sh
echo "$*" >>${folder}/calls
case "$*" in
  ${cases}
  *statefulset/node*) echo '${JSON.stringify(set)}' ;;
  *configmap/c*) printf 1=kmc@node-0.nodes:4100,5=master@node-4.nodes:4100 ;;
  *port-forward*) echo 'Forwarding from 127.0.0.1:40123 -> 8080'; exec tail -f /dev/null ;;
  *'cat /tmp/token') echo secret ;;
esac`;
  writeFileSync(join(folder, 'kubectl'), script, { mode: 0o755 });
}

async function open(flags, env = {}) {
  const cluster = await openCluster(flags, env);
  onTestFinished(() => cluster.close?.());
  return cluster;
}

describe.skipIf(process.platform === 'win32')('a Kubernetes cluster', () => {
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'lockstep-kubectl-'));
    writeFileSync(join(folder, 'calls'), '');
    vi.stubEnv('PATH', `${folder}${delimiter}${process.env.PATH}`);
    fakeKubectl();
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });

  it('is not contacted unless a context is named', async () => {
    writeFileSync(join(folder, 'docker'), '#!/bin/sh\n', { mode: 0o755 });
    await expect(open({ project: 'lockstep' }, { LOCKSTEP_KUBERNETES: '' })).rejects.toThrow(
      'no containers of the Compose project',
    );
    await expect(open({ kubernetes: '' }, { LOCKSTEP_KUBERNETES: 'lab' })).rejects.toThrow(
      '--kubernetes needs the name of a context',
    );
    expect(calls()).toEqual([]);
  });

  it.each([
    [{ kubernetes: 'lab' }, { LOCKSTEP_KUBERNETES: 'other' }, '--context=lab --namespace=lockstep'],
    [{ project: 'class' }, { LOCKSTEP_KUBERNETES: 'lab' }, '--context=lab --namespace=class'],
  ])('with %o and %o, is reached with %s', async (flags, env, target) => {
    const cluster = await open(flags, env);
    expect({ ...cluster.console }).toEqual({ consoleUrl: 'http://127.0.0.1:40123', token: 'secret' });
    expect(await cluster.control('stop', findNode(cluster.listNodes(), '5').name)).toEqual({ ok: true });
    expect(calls().at(-1)).toBe(`${target} exec node-4 -- /etc/lockstep/control.sh stop`);
    expect(calls().filter((call) => !call.startsWith(`${target} `))).toEqual([]);
  });

  it('names the cause if there is none', async () => {
    fakeKubectl(`*) echo 'error: context "lab" does not exist' >&2; exit 1 ;;`);
    await expect(open({ kubernetes: 'lab' })).rejects.toThrow(
      'found no Lockstep cluster in the Kubernetes context lab, namespace lockstep: error: context "lab" does not exist',
    );
    vi.stubEnv('PATH', join(folder, 'empty'));
    await expect(open({ kubernetes: 'lab' })).rejects.toThrow('kubectl is not installed');
  });

  it('has nodes that can be controlled while its console is down', async () => {
    fakeKubectl(`*port-forward*) echo 'pod is not running' >&2; exit 1 ;;
  *resume) printf 'it is not paused\\ncommand terminated with exit code 1\\n' >&2; exit 1 ;;`);
    const cluster = await open({ kubernetes: 'lab' });
    expect(() => cluster.console).toThrow('the console cannot be reached: pod is not running');
    expect(await cluster.control('restart', 'kmc')).toEqual({ ok: true });
    expect(await cluster.control('resume', 'kmc')).toEqual({ ok: false, error: 'cannot resume kmc: it is not paused' });
    expect(await cluster.control('kill', 'console')).toEqual({
      ok: false,
      error: 'cannot kill the console on Kubernetes: use restart',
    });
  });
});
