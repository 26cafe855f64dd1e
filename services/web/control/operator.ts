/**
 * Sends the operator's commands, and holds the related state: the Operate switch, the open dialog and the toasts.
 *
 * The console sends its capabilities only to an operator, so other users see none of these controls.
 */
import { computed, effect, signal } from '@preact/signals';
import { type Answer, inPage } from '../connection/api.ts';
import { keptToken } from '../connection/token.ts';
import { store } from '../state/model.ts';
import { type Deed, warning } from './deeds.ts';

/** How the console executes each command. `null` if the user may only watch. */
export const can = computed(() => store.hello.value?.can ?? null);

const storageKey = 'lockstep.operate';
const isOn = signal(sessionStorage.getItem(storageKey) === 'on');
/** True while Operate is on, so that a single key press acts on the cluster. */
export const armed = computed(() => can.value !== null && isOn.value);
export const arm = (on: boolean): void => {
  isOn.value = on;
  sessionStorage.setItem(storageKey, on ? 'on' : 'off');
};
effect(() => void document.documentElement.classList.toggle('armed', armed.value));

export interface Toast {
  readonly id: number;
  readonly text: string;
  readonly ok: boolean;
  /** The shell command to run by hand if the console cannot execute the command. */
  readonly shellCommand?: string | undefined;
  readonly undo?: Deed['undo'];
}

export const toasts = signal<readonly Toast[]>([]);
/** The command that is waiting for the operator's confirmation. */
export const doubted = signal<{ readonly command: Deed; readonly reason: string } | undefined>(undefined);

export const asked = signal<Question | undefined>(undefined);
export type Question =
  | { readonly kind: 'partition'; readonly initialSide?: readonly string[] }
  | { readonly kind: 'links' | 'clock' | 'algorithms' | 'nemesis' };

const maxToasts = 3;
const toastDurationMs = 10_000;
let lastToastId = 0;

export const dismiss = (id: number): void => {
  toasts.value = toasts.peek().filter((toast) => toast.id !== id);
};

function showToast(toast: Omit<Toast, 'id'>): void {
  lastToastId += 1;
  const id = lastToastId;
  toasts.value = [...toasts.peek(), { ...toast, id }].slice(-maxToasts);
  // An error stays until the user closes it.
  if (toast.ok) setTimeout(() => dismiss(id), toastDurationMs);
}

/** Sends the command, or asks for confirmation first if it is disruptive. */
export function perform(command: Deed): void {
  const state = store.shown.peek();
  const reason = state === undefined ? undefined : warning(command, state);
  if (reason === undefined) void send(command);
  else doubted.value = { command, reason };
}

export async function send({ verb, args, summary, guarded, undo }: Deed): Promise<void> {
  const { leader = null, term = null } = store.shown.peek() ?? {};
  const when = guarded === 'always' || (guarded === 'leader' && args[0] === leader) ? { when: { term } } : {};
  const { ok, error, fault } = await post({ id: newId(), verb, args, ...when });
  if (!ok) return showToast({ ok, text: `${verb} ${args.join(' ')}: ${error}`, shellCommand: /run: (.*)$/.exec(error ?? '')?.[1] });
  const undoFault: Deed['undo'] = { label: 'Undo', command: { verb: 'heal', args: [fault ?? 0], summary: 'Undone' } };
  showToast({ ok, text: summary, undo: fault === undefined ? undo : undoFault });
}

async function post(command: Pick<Deed, 'verb' | 'args'> & { readonly id: string }): Promise<Answer> {
  if (import.meta.env.MODE === 'site' || inPage.command !== undefined) return inPage.command?.(command) ?? { ok: false };
  const headers = { authorization: `Bearer ${keptToken()}`, 'content-type': 'application/json' };
  try {
    const answer = await fetch(new URL('api/commands', location.href), { method: 'POST', headers, body: JSON.stringify(command) });
    return (await answer.json()) as Answer;
  } catch {
    return { ok: false, error: 'the console does not respond' };
  }
}

/** `crypto.randomUUID` is not available if the web UI is loaded over plain HTTP from another machine. */
const newId = (): string => Array.from(crypto.getRandomValues(new Uint32Array(4)), (n) => n.toString(36)).join('-');
