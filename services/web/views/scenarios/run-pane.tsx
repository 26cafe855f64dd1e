/** One side of a comparison of two runs: the diagram of the run's nodes, and one sentence about their status. */

import { currentStatusSentence, Sentence } from '../../components/panels/status-panel.tsx';
import { Topology } from '../../components/topology/topology.tsx';

export const RunPane = () => (
  <div class="seen">
    <Topology />
    <Sentence {...(currentStatusSentence() ?? { text: 'Loading…', tone: 'plain' })} />
  </div>
);
