/**
 * The operator's toolbar, shown while Operate is on. It has commands for the leader, the selected node, the links and the algorithms, followed by the
 * active faults.
 */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { elect, enter, kill, pause, restart, resume, scramble, spells } from '../../control/deeds.ts';
import { armed, asked, can, doubted, perform, send } from '../../control/operator.ts';
import { store } from '../../state/model.ts';
import { isPaused } from '../../text/faults.ts';
import { Ask } from '../widgets/ask.tsx';
import { AlgorithmsDialog } from './algorithms.tsx';
import { ClockDialog } from './clock.tsx';
import { InForce, undoAll } from './in-force.tsx';
import { listenToArmedKeys } from './keys.ts';
import { LinksDialog } from './links.tsx';
import { PartitionDialog } from './partition.tsx';
import { Toasts } from './toasts.tsx';
import { TroubleDialog } from './trouble.tsx';
import './operate.css';

export function Operate() {
  const onClose = (): void => {
    asked.value = undefined;
  };
  useEffect(
    () =>
      listenToArmedKeys({
        k: killLeader,
        e: startElection,
        n: () => perform(enter(selectedNode())),
        p: () => (asked.value = { kind: 'partition' }),
        b: undoAll,
      }),
    [],
  );
  if (can.value === null) return null;
  const node = store.selected.value ?? '';
  const dialog = asked.value;
  return (
    <>
      {armed.value && (
        <section class="operate" aria-label="Operate">
          <button type="button" onClick={killLeader} aria-keyshortcuts="k">
            Kill leader <kbd>k</kbd>
          </button>
          <button type="button" onClick={startElection} aria-keyshortcuts="e">
            Elect <kbd>e</kbd>
          </button>
          <button type="button" onClick={() => (asked.value = { kind: 'partition' })} aria-keyshortcuts="p">
            Partition <kbd>p</kbd>
          </button>
          <button type="button" onClick={() => perform(scramble)} disabled={!store.shown.value?.leader}>
            Scramble clocks
          </button>
          <button type="button" onClick={() => (asked.value = { kind: 'links' })}>
            Links
          </button>
          <button type="button" onClick={() => (asked.value = { kind: 'algorithms' })}>
            Algorithms
          </button>
          <button type="button" onClick={() => (asked.value = { kind: 'nemesis' })}>
            Nemesis
          </button>
          <NodeCommands node={node} openClockDialog={() => (asked.value = { kind: 'clock' })} />
          <InForce />
        </section>
      )}
      {dialog?.kind === 'partition' && <PartitionDialog initialSide={dialog.initialSide} onClose={onClose} />}
      {dialog?.kind === 'links' && <LinksDialog onClose={onClose} />}
      {dialog?.kind === 'algorithms' && <AlgorithmsDialog onClose={onClose} />}
      {dialog?.kind === 'nemesis' && <TroubleDialog onClose={onClose} />}
      {dialog?.kind === 'clock' && <ClockDialog node={node} onClose={onClose} />}
      <ConfirmDialog />
      <Toasts />
    </>
  );
}

const selectedNode = (): string => store.selected.peek() ?? '';

function killLeader(): void {
  const leader = store.shown.peek()?.leader;
  if (leader) perform(kill(leader));
}

/** The selected node starts the election if it is a running member. Otherwise the running member with the lowest id does. */
function startElection(): void {
  const members = (store.shown.peek()?.nodes ?? []).filter(({ role, up }) => role === 'member' && up);
  const initiator = members.find(({ name }) => name === selectedNode()) ?? members[0];
  if (initiator !== undefined) perform(elect(initiator.name));
}

/** The commands that apply to the selected node in its current state. */
function NodeCommands({ node, openClockDialog }: { readonly node: string; readonly openClockDialog: () => void }) {
  const duration = useSignal<string>('5s');
  const view = store.shown.value?.nodes.find(({ name }) => name === node);
  const isNodePaused = isPaused(store.shown.value, node);
  const resumable = can.value?.resume !== 'line';
  if (view === undefined) return null;
  return (
    <fieldset class="chosen" aria-label={`Commands for ${node}`}>
      <strong>{node}</strong>
      {view.up ? (
        <>
          <button type="button" onClick={() => perform(kill(node))}>
            Kill
          </button>
          <button type="button" onClick={() => perform(pause(node, duration.value, resumable))}>
            Pause
          </button>
          <select aria-label="Pause for" value={duration.value} onChange={(event) => (duration.value = event.currentTarget.value)}>
            {spells.map(({ value, text }) => (
              <option key={value} value={value}>
                {text}
              </option>
            ))}
          </select>
          {view.role === 'member' && (
            <button type="button" onClick={() => perform(enter(node))} aria-keyshortcuts="n">
              Enter <kbd>n</kbd>
            </button>
          )}
          <button type="button" onClick={openClockDialog}>
            Clock
          </button>
        </>
      ) : (
        <button type="button" onClick={() => perform(isNodePaused ? resume(node) : restart(node))}>
          {isNodePaused ? 'Resume' : 'Restart'}
        </button>
      )}
    </fieldset>
  );
}

/** Asks for confirmation of a disruptive command. */
function ConfirmDialog() {
  const pending = doubted.value;
  if (pending === undefined) return null;
  return (
    <Ask title="Are you sure?" submitLabel="Continue" submit={() => void send(pending.command)} onClose={() => (doubted.value = undefined)}>
      <p>{pending.reason}</p>
    </Ask>
  );
}
