/** The Cluster view: all nodes and their messages, beside the cluster's status and the selected node. */
import { AsideNotes } from '../../components/panels/aside-notes.tsx';
import { StatusPanel } from '../../components/panels/status-panel.tsx';
import { Topology } from '../../components/topology/topology.tsx';
import { Inspector } from './inspector.tsx';

export const Cluster = () => (
  <div class="with-stage">
    <Topology />
    <aside>
      <AsideNotes />
      <StatusPanel />
      <Inspector />
    </aside>
  </div>
);
