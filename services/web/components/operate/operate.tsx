/**
 * The operator's toolbar, with its keys and dialogs. Its commands need the Operate switch, and leave out what the view
 * has itself. What undoes a fault appears without the switch.
 */

import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import {
  calmCommand,
  electCommand,
  enterCommand,
  faultDurations,
  killCommand,
  type OperatorCommand,
  pauseCommand,
  restartCommand,
  resumeCommand,
  scrambleCommand,
} from '../../data/control/commands.ts';
import { findHostRestart } from '../../data/control/host-restart.ts';
import {
  isOperating,
  type OperatorDialog,
  openDialog,
  operatorCapabilities,
  pendingConfirmation,
  requestAll,
  requestCommand,
  sendCommand,
} from '../../data/control/operator.ts';
import { isAnyWorking } from '../../data/control/working.ts';
import { store, view } from '../../data/state/model.ts';
import { FormDialog } from '../widgets/form-dialog.tsx';
import { Menu } from '../widgets/menu.tsx';
import { Select } from '../widgets/select.tsx';
import { SendButton } from '../widgets/send-button.tsx';
import { ActiveFaultList } from './active-faults.tsx';
import { AlgorithmsDialog } from './algorithms.tsx';
import { ClockDialog } from './clock.tsx';
import { listenToOperateKeys } from './keys.ts';
import { LinksDialog } from './links.tsx';
import { NemesisDialog } from './nemesis.tsx';
import { NoticeLog } from './notices.tsx';
import { PartitionButton, PartitionDialog } from './partition.tsx';
import { findShownRepair } from './shown-repair.ts';
import './operate.css';

const opener = (kind: OperatorDialog['kind']) => (): void => {
  openDialog.value = { kind };
};

export function Operate() {
  useEffect(
    () =>
      listenToOperateKeys({
        k: () => requestAll(killLeaderCommands()),
        e: () => requestAll(electionCommands()),
        n: () => requestCommand(enterCommand(selectedNode())),
        p: opener('partition'),
        b: () => requestAll(store.shown.peek()?.faults.length ? [calmCommand] : []),
      }),
    [],
  );
  if (operatorCapabilities.value === null) return null;
  const node = store.selected.value ?? '';
  const dialog = openDialog.value;
  return (
    <>
      {view.value !== 'home' && <Toolbar node={node} />}
      {dialog?.kind === 'partition' && <PartitionDialog initialSide={dialog.initialSide} />}
      {dialog?.kind === 'links' && <LinksDialog />}
      {dialog?.kind === 'algorithms' && <AlgorithmsDialog />}
      {dialog?.kind === 'nemesis' && <NemesisDialog />}
      {dialog?.kind === 'clock' && <ClockDialog node={node} />}
      <ConfirmDialog />
    </>
  );
}

function Toolbar({ node }: { readonly node: string }) {
  const hasCommands = isOperating.value && view.value !== 'verdicts' && view.value !== 'history';
  // The Clocks view has this button in its picture.
  const repair = view.value === 'clocks' ? undefined : findShownRepair();
  // The views restart a killed node themselves, and a new row would move the picture of its crash.
  const hasFaults = store.shown.value?.faults.some(({ verb }) => verb !== 'kill');
  if (!hasCommands && !hasFaults && repair === undefined) return null;
  return (
    <section class="operate" aria-label="Operate">
      {hasCommands && <ClusterCommands />}
      {hasCommands && <NodeCommands node={node} />}
      {repair && <SendButton commands={[repair.command]}>{repair.label}</SendButton>}
      <ActiveFaultList />
    </section>
  );
}

const ClusterCommands = () => (
  <>
    {view.value !== 'elections' && (
      <SendButton commands={killLeaderCommands()} aria-keyshortcuts="k">
        Kill leader <kbd>k</kbd>
      </SendButton>
    )}
    <SendButton commands={electionCommands()} aria-keyshortcuts="e">
      Elect <kbd>e</kbd>
    </SendButton>
    {view.value !== 'elections' && (
      <PartitionButton aria-keyshortcuts="p">
        Partition <kbd>p</kbd>
      </PartitionButton>
    )}
    <Menu
      label="More commands"
      isBusy={isAnyWorking(['scramble', 'delay', 'lose', 'duplicate', 'nemesis', 'scenario', 'switch'])}
    >
      <SendButton commands={store.shown.value?.leader ? [scrambleCommand] : []}>Scramble clocks</SendButton>
      <button type="button" onClick={opener('links')}>
        Links
      </button>
      <button type="button" onClick={opener('nemesis')}>
        Nemesis
      </button>
      <button type="button" onClick={opener('algorithms')}>
        Algorithms
      </button>
      <NoticeLog />
    </Menu>
  </>
);

const selectedNode = (): string => store.selected.peek() ?? '';

function killLeaderCommands(): readonly OperatorCommand[] {
  const leader = store.shown.value?.leader;
  return leader ? [killCommand(leader)] : [];
}

/**
 * The selected node starts the election if it is a running member. Otherwise the running member with the lowest id
 * does.
 */
function electionCommands(): readonly OperatorCommand[] {
  const members = (store.shown.value?.nodes ?? []).filter(({ role, up }) => role === 'member' && up);
  const initiator = members.find(({ name }) => name === selectedNode()) ?? members[0];
  return initiator === undefined ? [] : [electCommand(initiator.name)];
}

/** The commands that apply to the selected node in its current state. */
function NodeCommands({ node }: { readonly node: string }) {
  const duration = useSignal<string>('5s');
  const state = store.shown.value;
  const shown = state?.nodes.find(({ name }) => name === node);
  const isNodePaused = shown?.state === 'paused';
  const resumable = operatorCapabilities.value?.resume !== 'line';
  if (state === undefined || shown === undefined) return null;
  const hostCommand = findHostRestart(state, shown, store.hello.value, operatorCapabilities.value?.restart);
  return (
    <fieldset class="chosen" aria-label={`Commands for ${node}`}>
      <strong>{node}</strong>
      {shown.up ? (
        <>
          <SendButton commands={[killCommand(node)]}>Kill</SendButton>
          <SendButton commands={[pauseCommand(node, duration.value, resumable)]}>Pause node</SendButton>
          <Select
            aria-label="Pause for"
            options={faultDurations}
            value={duration.value}
            onChange={(value) => (duration.value = value)}
          />
          {shown.role === 'member' && (
            <SendButton commands={[enterCommand(node)]} aria-keyshortcuts="n">
              Enter <kbd>n</kbd>
            </SendButton>
          )}
          <button type="button" onClick={opener('clock')} aria-busy={isAnyWorking(['step', 'drift', 'freeze'])}>
            Clock
          </button>
        </>
      ) : hostCommand !== undefined ? (
        <span>
          To bring it back, type <code>{hostCommand}</code>
        </span>
      ) : (
        <SendButton commands={[isNodePaused ? resumeCommand(node) : restartCommand(node)]}>
          {isNodePaused ? 'Resume node' : 'Restart'}
        </SendButton>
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
