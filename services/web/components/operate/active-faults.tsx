/** Lists the active faults. Each is a button that shows the remaining time and undoes the fault. */

import type { FaultView } from '../../../../shared/monitor/frames/live-frames.ts';
import { calmCommand, undoCommandOf } from '../../data/control/commands.ts';
import { isOperating, operatorCapabilities } from '../../data/control/operator.ts';
import { store } from '../../data/state/model.ts';
import { describeFault } from '../../text/faults.ts';
import { Menu } from '../widgets/menu.tsx';
import { SendButton } from '../widgets/send-button.tsx';

const canResume = (): boolean => operatorCapabilities.peek()?.resume !== 'line';

/** Shows the newest fault. The others are in a menu, so that the toolbar fits in one row. */
export function ActiveFaultList() {
  const faults = store.shown.value?.faults ?? [];
  const newest = faults.at(-1);
  return (
    <fieldset class="in-force" aria-label="Active faults">
      {newest !== undefined && <FaultButton fault={newest} />}
      {faults.length > 1 && (
        <Menu label={`all ${faults.length}`}>
          {faults.map((fault) => (
            <FaultButton key={fault.id} fault={fault} />
          ))}
        </Menu>
      )}
      {faults.length > 0 && (
        <SendButton commands={[calmCommand]} aria-keyshortcuts={isOperating.value ? 'b' : undefined}>
          Undo all {isOperating.value && <kbd>b</kbd>}
        </SendButton>
      )}
    </fieldset>
  );
}

function FaultButton({ fault }: { readonly fault: FaultView }) {
  const undoCommand = undoCommandOf(fault, canResume());
  const text = describeFault(fault, store.shown.value?.leader);
  return (
    <SendButton
      class="fault"
      commands={undoCommand === undefined ? [] : [undoCommand]}
      title={`${text}; ${undoCommand === undefined ? 'expires automatically' : 'click to undo'}`}
    >
      <span>{fault.verb === 'partition' ? fault.verb : text}</span> <span class="left">{formatRemaining(fault)}</span>
      {undoCommand !== undefined && <span aria-hidden="true">×</span>}
    </SendButton>
  );
}

/** Formats the remaining time as `(8 s left)` or `(9 min left)`. */
function formatRemaining({ untilUs }: FaultView): string {
  if (untilUs === null) return '';
  const seconds = Math.max(0, Math.ceil((untilUs - store.shownUs()) / 1e6));
  return `(${seconds < 120 ? `${seconds}\u00a0s` : `${Math.round(seconds / 60)}\u00a0min`} left)`;
}
