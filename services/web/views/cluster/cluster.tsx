/** The Cluster view: all nodes and their messages, beside the cluster's status and the selected node. */
import { StatusPanel } from '../../components/panels/status-panel.tsx';
import { Topology } from '../../components/topology/topology.tsx';
import { Inspector } from './inspector.tsx';

export const Cluster = () => (
  <div class="with-stage">
    <Topology />
    <aside>
      <StatusPanel />
      <Inspector />
    </aside>
  </div>
);
