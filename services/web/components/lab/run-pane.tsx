/** One side of a comparison: the run's topology and its status sentence. */

import { currentStatusSentence } from '../panels/status-panel.tsx';
import { Topology } from '../topology/topology.tsx';
import { statusIcons } from '../widgets/icons.tsx';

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
