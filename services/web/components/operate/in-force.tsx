/** What was done and lasts: each with the time that it has left, and a button that ends it now. */
import type { FaultView } from '../../../console/protocol/live-frames.ts';
import type { Deed } from '../../control/deeds.ts';
import { can, perform } from '../../control/operator.ts';
import { store } from '../../state/model.ts';
import { worded } from '../../text/faults.ts';

/** What ends it; nothing where nobody can. */
const endOf = ({ undo }: FaultView): Deed | undefined =>
  undo.verb === 'resume' && can.peek()?.resume === 'line' ? undefined : { ...undo, says: `${undo.verb} ${undo.args.join(' ')}: done` };

/** Ends each fault that can be ended. */
export function undoAll(): void {
  for (const fault of store.shown.peek()?.faults ?? []) {
    const end = endOf(fault);
    if (end !== undefined) perform(end);
  }
}

export function InForce() {
  const faults = store.shown.value?.faults ?? [];
  return (
    <fieldset class="in-force" aria-label="In force">
      {faults.map((fault) => {
        const end = endOf(fault);
        return (
          <button
            key={fault.id}
            type="button"
            disabled={end === undefined}
            onClick={() => end && perform(end)}
            title={`${fault.verb} ${fault.args.join(' ')}: ${end === undefined ? 'it ends by itself' : 'end it now'}`}
          >
            <span class="what">{worded(fault, store.shown.value?.leader)}</span> <span class="left">{left(fault)}</span>
            {end !== undefined && <span aria-hidden="true">×</span>}
          </button>
        );
      })}
      {faults.length > 0 && (
        <button type="button" onClick={undoAll} aria-keyshortcuts="b">
          End all <kbd>b</kbd>
        </button>
      )}
    </fieldset>
  );
}

/** `8 s`, `9:42`. */
function left({ untilUs }: FaultView): string {
  if (untilUs === null) return '';
  const seconds = Math.max(0, Math.ceil((untilUs - store.shownUs()) / 1e6));
  return seconds < 60 ? `${seconds}\u00a0s` : `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
