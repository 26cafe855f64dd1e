/** Checks that the Docker Swarm stack and the Kubernetes manifests describe the same cluster as the other runtimes. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { parseCluster } from '../../services/common/cluster.ts';
import { generateComposeFile } from '../../services/lab/compose/compose-file.ts';
import { generateStackFile } from '../../services/lab/compose/stack-file.ts';
import { clusterOf } from '../../services/lab/launcher/cluster.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const nodes = clusterOf(5);
/** A large cluster uses more YAML aliases than the parser allows by default. */
const parseOptions = { merge: true, maxAliasCount: -1 };

interface Workload {
  readonly kind: string;
  readonly spec: { readonly replicas: number; readonly template: { readonly spec: PodSpec } };
}
interface PodSpec {
  readonly securityContext: object;
  readonly automountServiceAccountToken: boolean;
  readonly containers: readonly { readonly securityContext: object; readonly resources: { readonly limits: object } }[];
}
const workloads = ['nodes', 'console'].flatMap((file) =>
  parseAllDocuments(read(`kubernetes/base/${file}.yaml`))
    .map((manifest) => manifest.toJS() as Workload)
    .filter(({ spec }) => spec.template !== undefined),
);

describe('on Kubernetes', () => {
  test('the cluster is the default one, with a pod for each node', () => {
    const [, variable = ''] = /^CLUSTER=(.*)$/m.exec(read('kubernetes/base/cluster.env')) ?? [];
    const parsed = parseCluster(variable);
    expect(parsed.ok && parsed.cluster.map(({ id, name, role, host }) => ({ id, name, role, host }))).toEqual(
      nodes.map(({ id, name, role }, pod) => ({ id, name, role, host: `node-${pod}.nodes` })),
    );
    expect(read('kubernetes/base/nodes')).toBe(nodes.map(({ id, name, offsetMs, driftPpm }) => `${id} ${name} ${offsetMs} ${driftPpm}\n`).join(''));
    expect(workloads.find(({ kind }) => kind === 'StatefulSet')?.spec.replicas).toBe(nodes.length);
  });

  test('every pod meets the restricted standard, and has limits', () => {
    expect(workloads).toHaveLength(2);
    for (const { spec } of workloads) {
      const { securityContext, containers, automountServiceAccountToken } = spec.template.spec;
      expect(automountServiceAccountToken).toBe(false);
      expect(securityContext).toMatchObject({ runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } });
      for (const container of containers) {
        expect(container.securityContext).toEqual({
          allowPrivilegeEscalation: false,
          readOnlyRootFilesystem: true,
          capabilities: { drop: ['ALL'] },
        });
        expect(container.resources.limits).toMatchObject({ cpu: expect.anything(), memory: expect.anything() });
      }
    }
  });

  test.runIf(spawnSync('kubectl', ['version', '--client']).status === 0)('kubectl builds the manifests with a generated key', () => {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-kubernetes-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    cpSync(join(root, 'kubernetes'), folder, { recursive: true });
    writeFileSync(join(folder, 'base/cluster.key'), Buffer.alloc(32, 1));
    const { status, stdout, stderr } = spawnSync('kubectl', ['kustomize', join(folder, 'kind')], { encoding: 'utf8' });
    expect(stderr).toBe('');
    expect(status).toBe(0);
    const kinds = parseAllDocuments(stdout).map((manifest) => (manifest.toJS() as Workload).kind);
    expect(kinds.toSorted().join(' ')).toBe(
      'ConfigMap ConfigMap Deployment Namespace NetworkPolicy PodDisruptionBudget Secret Service Service StatefulSet',
    );
  });
});

describe('on Docker Swarm', () => {
  const checkedIn = read('docker-stack.yml');

  test('lockstep compose generates the committed stack', () => expect(generateStackFile(checkedIn, { members: 5, hosts: 2 })).toBe(checkedIn));

  test.each([
    [1, 1],
    [9, 3],
    [50, 4],
  ])('%i members go to %i hosts in turn', (members, hosts) => {
    const { services, volumes } = parse(generateStackFile(checkedIn, { members, hosts }), parseOptions);
    const voters = clusterOf(members).filter(({ role }) => role === 'member');
    const on = voters.map(({ name }) => services[name].deploy.placement.constraints[0]);
    expect(on).toEqual(voters.map((_, i) => `node.labels.lockstep == ${(i % hosts) + 1}`));
    for (const { name } of clusterOf(members)) expect(volumes).toHaveProperty(`${name}-state`);
    const parsed = parseCluster(services.console.environment.CLUSTER);
    expect(parsed.ok && parsed.cluster).toHaveLength(members + 3);
  });

  test('publishes only the console', () => {
    const { services } = parse(checkedIn, parseOptions);
    expect(Object.keys(services).filter((name) => services[name].ports !== undefined)).toEqual(['console']);
  });
});

test('a large cluster in containers sends fewer heartbeats, as one of processes does', () => {
  const { services } = parse(generateComposeFile(read('docker-compose.yml'), { members: 50 }), parseOptions);
  expect(services.kmc.environment.HEARTBEAT_MS).toBe(`\${HEARTBEAT_MS:-2440}`);
  expect(services.console.environment.HEARTBEAT_MS).toBe(services.kmc.environment.HEARTBEAT_MS);
});
