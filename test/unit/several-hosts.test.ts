/** The stack for Docker Swarm and the manifests for Kubernetes, read as documents: whether they describe the cluster of all other worlds. */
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
/** A crowd refers to what is common more often than the parser thinks anybody would. */
const document = { merge: true, maxAliasCount: -1 };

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
  test('the cluster is the one of every other world, a pod for each node', () => {
    const [, told = ''] = /^CLUSTER=(.*)$/m.exec(read('kubernetes/base/cluster.env')) ?? [];
    const parsed = parseCluster(told);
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

  test.runIf(spawnSync('kubectl', ['version', '--client']).status === 0)('kubectl puts it together, with a key that is made here', () => {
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

  test('the stack is made by lockstep compose', () => expect(generateStackFile(checkedIn, { members: 5, hosts: 2 })).toBe(checkedIn));

  test.each([
    [1, 1],
    [9, 3],
    [50, 4],
  ])('%i members go to %i hosts in turn', (members, hosts) => {
    const { services, volumes } = parse(generateStackFile(checkedIn, { members, hosts }), document);
    const voters = clusterOf(members).filter(({ role }) => role === 'member');
    const on = voters.map(({ name }) => services[name].deploy.placement.constraints[0]);
    expect(on).toEqual(voters.map((_, i) => `node.labels.lockstep == ${(i % hosts) + 1}`));
    for (const { name } of clusterOf(members)) expect(volumes).toHaveProperty(`${name}-state`);
    const parsed = parseCluster(services.console.environment.CLUSTER);
    expect(parsed.ok && parsed.cluster).toHaveLength(members + 3);
  });

  test('publishes the control room, and nothing else', () => {
    const { services } = parse(checkedIn, document);
    expect(Object.keys(services).filter((name) => services[name].ports !== undefined)).toEqual(['console']);
  });
});

test('a crowd in containers talks less often, as one of processes does', () => {
  const { services } = parse(generateComposeFile(read('docker-compose.yml'), { members: 50 }), document);
  expect(services.kmc.environment.HEARTBEAT_MS).toBe(`\${HEARTBEAT_MS:-2440}`);
  expect(services.console.environment.HEARTBEAT_MS).toBe(services.kmc.environment.HEARTBEAT_MS);
});
