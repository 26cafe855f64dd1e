/** The manifests of a Prometheus in the namespace `monitoring`, as a user's own one would be. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, parseAllDocuments, stringify } from 'yaml';
import { blocksOf, root } from './manual.ts';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');

/**
 * It has the job of the manual, and a second one with the rules of kubernetes/relabel-configs.yml. `pods` stands in for
 * Prometheus's own discovery of pods, which would need access to the Kubernetes API. The second job's series have the
 * label `via="annotations"`.
 */
export function ownPrometheus(pods: readonly { readonly name: string; readonly address: string }[]): string {
  const { scrape_configs: jobs } = parse(blocksOf('Use your own Prometheus', 'yaml')[0]);
  const annotations = {
    job_name: 'kubernetes-pods',
    scrape_interval: '1s',
    static_configs: pods.map(({ name, address }) => ({
      targets: [address],
      labels: {
        via: 'annotations',
        __meta_kubernetes_pod_name: name,
        __meta_kubernetes_pod_label_app_kubernetes_io_name: 'lockstep',
      },
    })),
    relabel_configs: parse(read('kubernetes/relabel-configs.yml')),
  };
  const { initContainers, ...pod } = parseAllDocuments(
    read('kubernetes/components/monitoring/prometheus.yaml'),
  )[1].toJS().spec.template.spec;
  pod.volumes[0] = {
    name: 'configuration',
    configMap: { name: 'prometheus', items: [{ key: 'config', path: 'prometheus/from-file.yml' }] },
  };
  const metadata = { name: 'prometheus', namespace: 'monitoring' };
  const items = [
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata,
      data: { config: stringify({ scrape_configs: [...jobs, annotations] }) },
    },
    { apiVersion: 'v1', kind: 'Pod', metadata, spec: pod },
  ];
  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
}
