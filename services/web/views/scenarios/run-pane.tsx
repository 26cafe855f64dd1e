/** One side of a comparison of two runs: the diagram of the run's nodes, and one sentence about their status. */

import { currentStatusSentence } from '../../components/panels/status-panel.tsx';
import { Topology } from '../../components/topology/topology.tsx';
import { statusIcons } from '../../components/widgets/icons.tsx';

export function RunPane() {
  const { text, tone } = currentStatusSentence() ?? { text: 'Loading…', tone: 'plain' };
  const Shape = statusIcons[tone];
  return (
    <div class="seen">
      <Topology />
      <p class={`sentence ${tone}`}>
        <Shape />
        {text}
      </p>
    </div>
  );
}
