/**
 * Notices: short reports on the user's commands. The newest notice is shown for a while, and a log retains the others.
 */
import { signal } from '@preact/signals';
import type { OperatorCommand } from './commands.ts';

export interface Notice {
  readonly id: number;
  /** The browser's wall clock, in milliseconds since 1970. */
  readonly atMs: number;
  readonly text: string;
  readonly ok: boolean;
  /** The shell command to run by hand if the console cannot execute the command. */
  readonly shellCommand?: string | undefined;
  /** A function undoes something that was no command. */
  readonly undo?: OperatorCommand['undo'] | (() => void);
}

/** The notices on the screen, oldest first. */
export const notices = signal<readonly Notice[]>([]);
/** Newest first. */
export const noticeLog = signal<readonly Notice[]>([]);

const maxLogged = 50;
/** An error is shown for longer, because the user did not expect it. */
const durationMs = { ok: 10_000, error: 20_000 } as const;

export const dismissNotice = (id: number): void => {
  notices.value = notices.peek().filter((notice) => notice.id !== id);
};

/** Call this if the commands that the notices would undo may no longer be part of the run. */
export const dismissUndoNotices = (): void => {
  notices.value = notices.peek().filter(({ undo }) => undo === undefined);
};

export function showNotice(content: Omit<Notice, 'id' | 'atMs'>): void {
  const notice = { ...content, id: (noticeLog.peek()[0]?.id ?? 0) + 1, atMs: Date.now() };
  noticeLog.value = [notice, ...noticeLog.peek()].slice(0, maxLogged);
  // One key press can send several commands, so the notice of a success does not replace the notice of an error.
  notices.value = [...notices.peek().filter(({ ok }) => notice.ok && !ok), notice];
  setTimeout(() => dismissNotice(notice.id), notice.ok ? durationMs.ok : durationMs.error);
}
