/**
 * What a node does to its own process when its operator orders it, where nobody else can: no container may reach the engine that
 * runs it.
 *
 * A process that stands still cannot let itself go on, so a shell beside it does. The file `paused` names the program that the shell
 * waits for: who ends that, ends the pause, and no pause is ever cut short by the end of an earlier one.
 */
import { spawn } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { longestSpell } from '../../../shared/faults/deeds.ts';
import type { Duration } from '../../../shared/time.ts';
import type { ProcessDeed } from '../../common/control/commands.ts';
import { why } from '../../common/files.ts';
import { orderDown } from './ordered-down.ts';

/** What is left to do once the operator has been answered, or why nothing can be done. */
export type Prepared = { readonly ok: true; readonly afterwards: () => void } | { readonly ok: false; readonly error: string };

const pause = `kill -STOP "$1"; sleep "$2" & echo $! >"$3"; wait; kill -CONT "$1"; rm -f "$3"`;

export function prepare({ deed, lasts }: ProcessDeed, stateDir: string): Prepared {
  // The kernel delivers no such signal to the first process of a container from inside it.
  if (process.pid === 1) return { ok: false, error: 'this node is the first process of its container, which cannot stop itself: set init: true' };
  if (process.platform === 'win32') return { ok: false, error: 'Windows knows no signals' };
  if (deed === 'pause') {
    if (lasts === undefined) return { ok: false, error: 'nobody in the container could resume it: say for how long, such as pause kmc 5s' };
    return { ok: true, afterwards: () => standStill(lasts) };
  }
  if (deed === 'kill') {
    try {
      orderDown(stateDir, lasts ?? longestSpell);
    } catch (error) {
      return { ok: false, error: `STATE_DIR=${stateDir} ${why(error)}` };
    }
  }
  // Nothing of it runs any more: no farewell, and no handler.
  return { ok: true, afterwards: () => process.kill(process.pid, 'SIGKILL') };
}

function standStill(lasts: Duration): void {
  const args = ['-c', pause, 'pause', `${process.pid}`, `${lasts / 1e6}`, join(tmpdir(), 'paused')];
  spawn('/bin/sh', args, { detached: true, stdio: 'ignore' }).once('error', () => undefined);
}
