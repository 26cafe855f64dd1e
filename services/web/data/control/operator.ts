/**
 * Sends the operator's commands, and holds the related state: the Operate switch and the open dialog.
 *
 * An operator is a user who may send commands. The console tells only operators which commands it can run, so other
 * users see none of these controls.
 */

import { computed, signal } from '@preact/signals';
import { type CommandRequest, type CommandResponse, simulatorApi } from '../connection/api.ts';
import { storedToken } from '../connection/token.ts';
import { store } from '../state/model.ts';
import { isSimulated } from '../state/simulated.ts';
import { storage } from '../storage/storage.ts';
import { newId } from '../storage/stored-data.ts';
import { type OperatorCommand, warningFor } from './commands.ts';
import { showNotice } from './notices.ts';
import { isWorking, markWorking } from './working.ts';

/** How the console executes each command. `null` if the user may only watch. */
export const operatorCapabilities = computed(() => store.hello.value?.can ?? null);

const storageKey = 'lockstep.operate';
const isOn = signal(storage.tab.read(storageKey) === 'on');
/** True while the Operate switch is on. A single key press can then act on the cluster. */
export const isOperating = computed(() => operatorCapabilities.value !== null && isOn.value);
export const setOperating = (on: boolean): void => {
  isOn.value = on;
  // A simulation turns the switch on, and the same tab may show the live cluster next.
  if (!isSimulated) storage.tab.write(storageKey, on ? 'on' : 'off');
};

/** The command that is waiting for the operator's confirmation. */
export const pendingConfirmation = signal<{ readonly command: OperatorCommand; readonly reason: string } | undefined>(
  undefined,
);

export const openDialog = signal<OperatorDialog | undefined>(undefined);
export const closeDialog = (): void => {
  openDialog.value = undefined;
};
export type OperatorDialog =
  | { readonly kind: 'partition'; readonly initialSide?: readonly string[] }
  | { readonly kind: 'links' | 'clock' | 'algorithms' | 'nemesis' };

/** Sends the command unless it is still working. If it is disruptive, this asks for confirmation first. */
export function requestCommand(command: OperatorCommand, { reportsSuccess = true } = {}): void {
  if (isWorking(command)) return;
  const state = store.shown.peek();
  const reason = state === undefined ? undefined : warningFor(command, state);
  if (reason === undefined) void sendCommand(command, { reportsSuccess });
  else pendingConfirmation.value = { command, reason };
}

/** Sends the commands of one press of a button. The history records them as one action. */
export function requestAll(commands: readonly OperatorCommand[], { reportsSuccess = true } = {}): void {
  const group = commands.length > 1 ? { group: newId() } : {};
  for (const command of commands) requestCommand({ ...command, ...group }, { reportsSuccess });
}

/** If the command is not executed, a notice gives the reason. */
export async function sendCommand(command: OperatorCommand, { reportsSuccess = true } = {}): Promise<void> {
  const { verb, args, summary, failure = [verb, ...args].join(' '), guarded, undo, next, group } = command;
  const { leader = null, term = null } = store.shown.peek() ?? {};
  const when = guarded === 'always' || (guarded === 'leader' && args[0] === leader) ? { when: { term } } : {};
  const response = post({ id: newId(), verb, args, ...when, ...(group !== undefined && { group }) });
  void markWorking(command, response);
  const { ok, error, fault, shellCommand } = await response;
  if (!ok) showNotice({ ok, text: `${failure}: ${error}`, shellCommand });
  const undoFault: OperatorCommand['undo'] = {
    label: 'Undo',
    command: { verb: 'heal', args: [fault ?? 0], summary: 'Undone' },
  };
  if (ok && next !== undefined) return sendCommand(next, { reportsSuccess });
  if (ok && reportsSuccess) showNotice({ ok, text: summary, undo: fault === undefined ? undo : undoFault });
}

async function post(command: CommandRequest & { readonly id: string }): Promise<CommandResponse> {
  if (import.meta.env.MODE === 'site' || simulatorApi.command !== undefined)
    return simulatorApi.command?.(command) ?? { ok: false };
  const headers = { authorization: `Bearer ${storedToken()}`, 'content-type': 'application/json' };
  try {
    const answer = await fetch(new URL('api/commands', location.href), {
      method: 'POST',
      headers,
      body: JSON.stringify(command),
    });
    return (await answer.json()) as CommandResponse;
  } catch {
    return { ok: false, error: 'Lockstep is not responding' };
  }
}
