/** The space-time diagram with its message filter, for a view that does not show the topology (the picture of the nodes and their links). */
import { MessageFilter } from '../widgets/message-filter.tsx';
import { SpaceTimeDiagram } from './space-time-diagram.tsx';

export const DiagramPanel = () => (
  <div class="wide diagram-panel">
    <MessageFilter />
    <SpaceTimeDiagram />
  </div>
);
