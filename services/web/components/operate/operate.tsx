/**
 * The operator's toolbar, shown in the detailed views while the Operate switch is on. It has commands for the leader,
 * the selected node, the links and the algorithms, followed by the active faults.
 */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import {
  electCommand,
  enterCommand,
  faultDurations,
  killCommand,
  pauseCommand,
  restartCommand,
  resumeCommand,
  scrambleCommand,
} from '../../control/commands.ts';
import { findHostRestart } from '../../control/host-restart.ts';
import {
  isOperating,
  openDialog,
  operatorCapabilities,
  pendingConfirmation,
  requestCommand,
  sendCommand,
} from '../../control/operator.ts';
import { store, view } from '../../state/model.ts';
import { isPaused } from '../../text/faults.ts';
import { FormDialog } from '../widgets/form-dialog.tsx';
import { Menu } from '../widgets/menu.tsx';
import { ActiveFaultList, undoAll } from './active-faults.tsx';
import { AlgorithmsDialog } from './algorithms.tsx';
import { ClockDialog } from './clock.tsx';
import { listenToOperateKeys } from './keys.ts';
import { LinksDialog } from './links.tsx';
import { NemesisDialog } from './nemesis.tsx';
import { NoticeLog } from './notices.tsx';
import { PartitionDialog } from './partition.tsx';
import './operate.css';

export function Operate() {
  const onClose = (): void => {
    openDialog.value = undefined;
  };
  useEffect(
    () =>
      listenToOperateKeys({
        k: killLeader,
        e: startElection,
        n: () => requestCommand(enterCommand(selectedNode())),
        p: () => (openDialog.value = { kind: 'partition' }),
        b: undoAll,
      }),
    [],
  );
  if (operatorCapabilities.value === null) return null;
  const node = store.selected.value ?? '';
  const dialog = openDialog.value;
  return (
    <>
      {isOperating.value && view.value !== 'home' && (
        <section class="operate" aria-label="Operate">
          <button type="button" class="kill-leader" onClick={killLeader} aria-keyshortcuts="k">
            Kill leader <kbd>k</kbd>
          </button>
          <button type="button" onClick={startElection} aria-keyshortcuts="e">
            Elect <kbd>e</kbd>
          </button>
          <button type="button" onClick={() => (openDialog.value = { kind: 'partition' })} aria-keyshortcuts="p">
            Partition <kbd>p</kbd>
          </button>
          <button type="button" onClick={() => (openDialog.value = { kind: 'algorithms' })}>
            Algorithms
          </button>
          <Menu label="More faults">
            <button type="button" onClick={() => requestCommand(scrambleCommand)} disabled={!store.shown.value?.leader}>
              Scramble clocks
            </button>
            <button type="button" onClick={() => (openDialog.value = { kind: 'links' })}>
              Links
            </button>
            <button type="button" onClick={() => (openDialog.value = { kind: 'nemesis' })}>
              Nemesis
            </button>
            <NoticeLog />
          </Menu>
          <NodeCommands node={node} openClockDialog={() => (openDialog.value = { kind: 'clock' })} />
          <ActiveFaultList />
        </section>
      )}
      {dialog?.kind === 'partition' && <PartitionDialog initialSide={dialog.initialSide} onClose={onClose} />}
      {dialog?.kind === 'links' && <LinksDialog onClose={onClose} />}
      {dialog?.kind === 'algorithms' && <AlgorithmsDialog onClose={onClose} />}
      {dialog?.kind === 'nemesis' && <NemesisDialog onClose={onClose} />}
      {dialog?.kind === 'clock' && <ClockDialog node={node} onClose={onClose} />}
      <ConfirmDialog />
    </>
  );
}

const selectedNode = (): string => store.selected.peek() ?? '';

function killLeader(): void {
  const leader = store.shown.peek()?.leader;
  if (leader) requestCommand(killCommand(leader));
}

/**
 * The selected node starts the election if it is a running member. Otherwise the running member with the lowest id
 * does.
 */
function startElection(): void {
  const members = (store.shown.peek()?.nodes ?? []).filter(({ role, up }) => role === 'member' && up);
  const initiator = members.find(({ name }) => name === selectedNode()) ?? members[0];
  if (initiator !== undefined) requestCommand(electCommand(initiator.name));
}

/** The commands that apply to the selected node in its current state. */
function NodeCommands({ node, openClockDialog }: { readonly node: string; readonly openClockDialog: () => void }) {
  const duration = useSignal<string>('5s');
  const state = store.shown.value;
  const shown = state?.nodes.find(({ name }) => name === node);
  const isNodePaused = isPaused(state, node);
  const resumable = operatorCapabilities.value?.resume !== 'line';
  if (state === undefined || shown === undefined) return null;
  const hostCommand = findHostRestart(state, shown, store.hello.value, operatorCapabilities.value?.restart);
  return (
    <fieldset class="chosen" aria-label={`Commands for ${node}`}>
      <strong>{node}</strong>
      {shown.up ? (
        <>
          <button type="button" onClick={() => requestCommand(killCommand(node))}>
            Kill
          </button>
          <button type="button" onClick={() => requestCommand(pauseCommand(node, duration.value, resumable))}>
            Pause node
          </button>
          <select
            aria-label="Pause for"
            value={duration.value}
            onChange={(event) => (duration.value = event.currentTarget.value)}
          >
            {faultDurations.map(({ value, text }) => (
              <option key={value} value={value}>
                {text}
              </option>
            ))}
          </select>
          {shown.role === 'member' && (
            <button type="button" onClick={() => requestCommand(enterCommand(node))} aria-keyshortcuts="n">
              Enter <kbd>n</kbd>
            </button>
          )}
          <button type="button" onClick={openClockDialog}>
            Clock
          </button>
        </>
      ) : hostCommand !== undefined ? (
        <span>
          To restart, type <code>{hostCommand}</code>
        </span>
      ) : (
        <button type="button" onClick={() => requestCommand(isNodePaused ? resumeCommand(node) : restartCommand(node))}>
          {isNodePaused ? 'Resume node' : 'Restart'}
        </button>
      )}
    </fieldset>
  );
}

/** Asks for confirmation of a disruptive command. */
function ConfirmDialog() {
  const pending = pendingConfirmation.value;
  if (pending === undefined) return null;
  return (
    <FormDialog
      title="Are you sure?"
      submitLabel="Continue"
      submit={() => void sendCommand(pending.command)}
      onClose={() => (pendingConfirmation.value = undefined)}
    >
      <p>{pending.reason}</p>
    </FormDialog>
  );
}
