/** The space-time diagram with its message filter, for a view that has no topology. */
import { MessageFilter } from '../widgets/message-filter.tsx';
import { SpaceTimeDiagram } from './space-time-diagram.tsx';

export const DiagramPanel = () => (
  <div class="wide diagram-panel">
    <MessageFilter />
    <SpaceTimeDiagram />
  </div>
);
