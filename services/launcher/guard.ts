/**
 * Prevents a paused process from outliving the launcher (the parent process that starts the cluster).
 *
 * A paused process cannot notice that the launcher has exited, and would hold its memory and port forever. So a shell,
 * the "guard", waits on a pipe from the launcher. When the pipe closes, the shell resumes the process. The process then
 * finds its IPC channel closed, and exits.
 */
import { spawn } from 'node:child_process';

/** Call this before pausing the process. The returned function cancels the guard. */
export function guardPausedProcess(pid: number): () => void {
  const shell = spawn('/bin/sh', ['-c', 'read -r _; kill -CONT "$0"', `${pid}`], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  // If there is no shell, the process is paused without a guard.
  shell.once('error', () => undefined);
  return () => void shell.kill('SIGKILL');
}
