/** Checks that the Kubernetes manifests describe the same cluster and the same monitoring as the other runtimes. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { parseCluster } from '../../services/common/cluster.ts';
import { clusterOf } from '../../services/launcher/cluster.ts';
import { podControlScript } from '../../shared/monitor/frames/shell-commands.ts';
import { maxFaultDuration } from '../../shared/runtime/faults/types.ts';

const root = join(import.meta.dirname, '../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const manifestsIn = (text: string) => parseAllDocuments(text).map((manifest) => manifest.toJS());
const nodes = clusterOf(5);

const workloads = ['base/nodes', 'base/console', 'components/monitoring/prometheus', 'components/monitoring/grafana']
  .flatMap((file) => manifestsIn(read(`kubernetes/${file}.yaml`)))
  .filter(({ spec }) => spec.template !== undefined);
const workload = (name: string) => workloads.find(({ metadata }) => metadata.name === name);
const podOf = (name: string) => workload(name).spec.template.spec;

test('the cluster is the default one, with a pod for each node', () => {
  const [, variable = ''] = /^CLUSTER=(.*)$/m.exec(read('kubernetes/base/cluster.env')) ?? [];
  const parsed = parseCluster(variable);
  expect(parsed.ok && parsed.cluster.map(({ id, name, role, host }) => ({ id, name, role, host }))).toEqual(
    nodes.map(({ id, name, role }, pod) => ({ id, name, role, host: `node-${pod}.nodes` })),
  );
  expect(read('kubernetes/base/nodes')).toBe(
    nodes
      .map(
        ({ id, name, offsetMs, driftPpm }) =>
          `${id} ${name} ${offsetMs} large:${driftPpm.large},real:${driftPpm.real}\n`,
      )
      .join(''),
  );
  expect(workload('node').spec.replicas).toBe(nodes.length);
});

test.each(['node', 'console', 'prometheus', 'grafana'])(
  'the pod %s meets the restricted standard, and has limits and a startup probe',
  (name) => {
    const { securityContext, containers, initContainers = [], automountServiceAccountToken } = podOf(name);
    expect(automountServiceAccountToken).toBe(false);
    expect(securityContext).toMatchObject({ runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } });
    for (const container of [...initContainers, ...containers]) {
      expect(container.securityContext).toEqual({
        allowPrivilegeEscalation: false,
        readOnlyRootFilesystem: true,
        capabilities: { drop: ['ALL'] },
      });
      expect(container.resources.limits).toMatchObject({ cpu: expect.anything(), memory: expect.anything() });
    }
    expect(containers[0].startupProbe).toBeDefined();
  },
);

test("a node's readiness does not depend on its peers, and its startup probe outlasts the longest pause", () => {
  const [{ readinessProbe, startupProbe }] = podOf('node').containers;
  expect(readinessProbe.httpGet.path).toBe('/healthz');
  expect(startupProbe.periodSeconds * startupProbe.failureThreshold).toBeGreaterThan(maxFaultDuration / 1e6);
});

test('the suggested commands name the script that the pods have', () => {
  const { mountPath } = podOf('node').containers[0].volumeMounts.find(({ name }) => name === 'nodes');
  const { files } = parse(read('kubernetes/base/kustomization.yaml')).configMapGenerator.find(
    ({ name }) => name === 'nodes',
  );
  expect(files.map((file) => `${mountPath}/${file}`)).toContain(podControlScript);
});

describe('monitoring', () => {
  const { services } = parse(read('docker-compose.yml'), { merge: true, maxAliasCount: -1 });

  test.each(['prometheus', 'grafana'])(
    '%s has the image, user, arguments, variables and files that it has under Compose',
    (name) => {
      const { image, user, entrypoint, command = [], environment = {} } = services[name];
      const { securityContext, containers, initContainers } = podOf(name);
      const [container] = containers;
      expect({
        image: container.image,
        user: `${securityContext.runAsUser}:${securityContext.runAsGroup}`,
        entrypoint: container.command,
        command: container.args ?? [],
        environment: Object.fromEntries((container.env ?? []).map((variable) => [variable.name, variable.value])),
      }).toEqual({
        image,
        user,
        entrypoint,
        command: command.map((word) => word.replace(/\$\{\w+:-([\w-]+)\}/, '$1')),
        // Only Compose mixes Grafana's log with the nodes' lines.
        environment: {
          ...environment,
          GF_LOG_MODE: undefined,
          GF_LOG_FILE_LOG_ROTATE: undefined,
        },
      });
      expect(services.key.command.at(-1)).toContain(initContainers[0].command.join(' ').replace(/^bash -c /, ''));
    },
  );

  test('the list of targets is written from the CLUSTER of the nodes', () => {
    const [{ command, envFrom }] = podOf('prometheus').initContainers;
    expect(command.at(-1)).toContain('services/node/targets.ts');
    expect(envFrom).toEqual(podOf('node').containers[0].envFrom);
  });

  test('the rules for a job that reads annotations give each pod the labels that /targets gives it', () => {
    const rules = parse(read('kubernetes/relabel-configs.yml'));
    const labelsOf = (source: string) =>
      Object.fromEntries(
        rules
          .filter(({ regex }) => new RegExp(`^(?:${regex})$`).test(source))
          .map((rule) => [rule.target_label, rule.replacement]),
      );
    for (const [pod, { name, role }] of nodes.entries())
      expect(labelsOf(`lockstep;node-${pod}`)).toEqual({ job: 'lockstep', node: name, role });
    expect(labelsOf('lockstep;console-5d8f7-x2x9z')).toEqual({ job: 'lockstep', node: 'console', role: 'console' });
    expect(labelsOf('other;node-0')).toEqual({});
  });
});

describe.runIf(spawnSync('kubectl', ['version', '--client']).status === 0)('kubectl', () => {
  function build(overlay: string, editBase = (text: string) => text) {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-kubernetes-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    cpSync(join(root, 'kubernetes'), folder, { recursive: true });
    writeFileSync(join(folder, 'base/cluster.key'), Buffer.alloc(32, 1));
    writeFileSync(join(folder, 'base/kustomization.yaml'), editBase(read('kubernetes/base/kustomization.yaml')));
    const { status, stdout, stderr } = spawnSync('kubectl', ['kustomize', join(folder, overlay)], { encoding: 'utf8' });
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    return stdout;
  }

  test('builds the overlay for kind', () => {
    const kinds = manifestsIn(build('kind')).map(({ kind }) => kind);
    expect(kinds.toSorted().join(' ')).toBe(
      'ConfigMap ConfigMap Deployment Namespace NetworkPolicy PodDisruptionBudget Secret Service Service StatefulSet',
    );
  });

  test('gives the monitoring component the namespace and the image of the base', () => {
    const built = build('monitoring', (text) =>
      text.replace('namespace: lockstep', 'namespace: lab').replace('newTag: dev', 'newTag: other'),
    );
    const namespaces = manifestsIn(built).map(({ kind, metadata }) =>
      kind === 'Namespace' ? metadata.name : metadata.namespace,
    );
    expect(new Set(namespaces)).toEqual(new Set(['lab']));
    expect(built.match(/lockstep\/node\S*/g)).toEqual(Array(4).fill('lockstep/node:other'));
  });
});
