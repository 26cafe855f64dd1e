/**
 * A cluster that runs from the manifests in kubernetes/. Its console is reached through a forwarded port. A node's
 * process is controlled by kubernetes/base/control.sh inside its pod, so the pod itself stays.
 */

import { podControlScript, podOf } from '../../../shared/monitor/frames/shell-commands.ts';
import { Failure } from '../../common/cli/failure.ts';
import { consoleId, parseCluster } from '../../common/cluster.ts';
import type { RunProcessCommand } from '../../console/control/process-control.ts';
import { createTimedFaults } from '../../launcher/timed-faults.ts';
import type { ConsoleEndpoint } from './console-client.ts';
import type { RunningCluster } from './find.ts';
import { forwardPort, type KubectlTarget, runKubectl, runKubectlAsync } from './kubectl.ts';
import { createFileUndoStore } from './undo-files.ts';

const consoleResource = 'deployment/console';
const consolePort = 8080;
const tokenFile = '/tmp/token';

/** The fields of a StatefulSet that are used here. */
interface StatefulSet {
  readonly metadata: { readonly uid: string };
  readonly spec: {
    readonly template: {
      readonly spec: { readonly containers: readonly { readonly envFrom?: readonly EnvSource[] }[] };
    };
  };
}
interface EnvSource {
  readonly configMapRef?: { readonly name: string };
}

export async function connectToKubernetes(target: KubectlTarget): Promise<RunningCluster> {
  const name = `context ${target.context}, namespace ${target.namespace}`;
  const get = (...args: readonly string[]): string => {
    const { ok, output } = runKubectl(target, ['get', ...args]);
    if (!ok) throw new Failure(`found no Lockstep cluster in the Kubernetes ${name}: ${output}`);
    return output;
  };
  const { metadata, spec } = JSON.parse(get('statefulset/node', '--output=json')) as StatefulSet;
  const settings = spec.template.spec.containers[0]?.envFrom?.[0]?.configMapRef?.name;
  const parsed =
    settings === undefined
      ? undefined
      : parseCluster(get(`configmap/${settings}`, '--output=jsonpath={.data.CLUSTER}'));
  if (parsed?.ok !== true) throw new Failure(`the StatefulSet node in the Kubernetes ${name} has no valid CLUSTER`);
  const nodes = parsed.cluster;

  const controlNode: RunProcessCommand = async (command, node) => {
    const host = nodes.find((candidate) => candidate.name === node)?.host;
    if (host === undefined && command !== 'restart')
      return { ok: false, error: `cannot ${command} the console on Kubernetes: use restart` };
    const args =
      host === undefined
        ? ['rollout', 'restart', consoleResource]
        : ['exec', podOf(host), '--', podControlScript, command];
    const { ok, output } = await runKubectlAsync(target, args);
    return ok ? { ok } : { ok, error: `cannot ${command} ${node}: ${output}` };
  };

  const forward = await forwardPort(target, consoleResource, consolePort);
  let token: string | undefined;
  const endpoint: ConsoleEndpoint = {
    consoleUrl: `http://127.0.0.1:${forward.output}`,
    get token() {
      token ??= readOperatorToken(target);
      return token;
    },
  };
  const { control, undoAll } = createTimedFaults(
    controlNode,
    createFileUndoStore((node) => `${metadata.uid}-${node}`),
  );
  const all = [...nodes, { id: consoleId, name: 'console' }];
  return {
    runtime: 'kubernetes',
    name,
    // Nodes can be controlled while the console is down, so the error is thrown only on use.
    get console() {
      if (!forward.ok) throw new Failure(`the console cannot be reached: ${forward.output}`);
      return endpoint;
    },
    listNodes: () => all,
    control,
    undoTimedFaults: undoAll,
    close: forward.close,
  };
}

function readOperatorToken(target: KubectlTarget): string {
  const { ok, output } = runKubectl(target, ['exec', consoleResource, '--', 'cat', tokenFile]);
  if (!ok) throw new Failure(`the console's token cannot be read: ${output}`);
  return output.trim();
}
