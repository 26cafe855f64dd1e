/**
 * The page's hands: whether it may command, whether its switch is on, and what became of the last commands.
 *
 * Only an operator is told by whom commands are carried out, so that for anybody else there is nothing here to show.
 */
import { computed, effect, signal } from '@preact/signals';
import { type Answer, inPage } from '../connection/api.ts';
import { keptToken } from '../connection/token.ts';
import { store } from '../state/model.ts';
import { type Deed, warning } from './deeds.ts';

/** By whom each verb is carried out; `null` where the viewer may only watch. */
export const can = computed(() => store.hello.value?.can ?? null);

const key = 'lockstep.operate';
const isOn = signal(sessionStorage.getItem(key) === 'on');
/** One key acts now. */
export const armed = computed(() => can.value !== null && isOn.value);
export const arm = (on: boolean): void => {
  isOn.value = on;
  sessionStorage.setItem(key, on ? 'on' : 'off');
};
effect(() => void document.documentElement.classList.toggle('armed', armed.value));

export interface Toast {
  readonly id: number;
  readonly text: string;
  readonly ok: boolean;
  /** What to type where nobody here can do it. */
  readonly line?: string | undefined;
  readonly undo?: Deed['undo'];
}

export const toasts = signal<readonly Toast[]>([]);
/** What waits for the operator to say that it is really meant. */
export const doubted = signal<{ readonly deed: Deed; readonly why: string } | undefined>(undefined);

/** The question that is open. */
export const asked = signal<Question | undefined>(undefined);
export type Question =
  | { readonly about: 'partition'; readonly beyond?: readonly string[] }
  | { readonly about: 'links' | 'clock' | 'algorithms' | 'trouble' };

const mostToasts = 3;
const shownMs = 10_000;
let told = 0;

export const dismiss = (id: number): void => {
  toasts.value = toasts.peek().filter((toast) => toast.id !== id);
};

function tell(toast: Omit<Toast, 'id'>): void {
  told += 1;
  const id = told;
  toasts.value = [...toasts.peek(), { ...toast, id }].slice(-mostToasts);
  // What went wrong stays until it has been read.
  if (toast.ok) setTimeout(() => dismiss(id), shownMs);
}

/** Does it, or asks first where more is lost than a lesson. */
export function perform(deed: Deed): void {
  const state = store.shown.peek();
  const why = state === undefined ? undefined : warning(deed, state);
  if (why === undefined) void send(deed);
  else doubted.value = { deed, why };
}

export async function send({ verb, args, says, guarded, undo }: Deed): Promise<void> {
  const { leader = null, term = null } = store.shown.peek() ?? {};
  const when = guarded === 'always' || (guarded === 'leader' && args[0] === leader) ? { when: { term } } : {};
  const { ok, error, fault } = await post({ id: newId(), verb, args, ...when });
  if (!ok) return tell({ ok, text: `${verb} ${args.join(' ')}: ${error}`, line: /run: (.*)$/.exec(error ?? '')?.[1] });
  const healed = { label: 'Undo', deed: { verb: 'heal', args: [fault ?? 0], says: 'Undone' } };
  tell({ ok, text: says, undo: fault === undefined ? undo : healed });
}

async function post(command: Pick<Deed, 'verb' | 'args'> & { readonly id: string }): Promise<Answer> {
  if (import.meta.env.MODE === 'site' || inPage.command !== undefined) return inPage.command?.(command) ?? { ok: false };
  const headers = { authorization: `Bearer ${keptToken()}`, 'content-type': 'application/json' };
  try {
    const answer = await fetch(new URL('api/commands', location.href), { method: 'POST', headers, body: JSON.stringify(command) });
    return (await answer.json()) as Answer;
  } catch {
    return { ok: false, error: 'the control room does not answer' };
  }
}

/** `crypto.randomUUID` is missing where the page came over plain HTTP from another machine. */
const newId = (): string => Array.from(crypto.getRandomValues(new Uint32Array(4)), (n) => n.toString(36)).join('-');
