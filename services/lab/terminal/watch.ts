/** `lockstep status --watch`: shows the state again twice a second. */
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { Failure } from '../../common/cli/failure.ts';
import { exitWhenInterrupted } from '../../common/cli/interrupts.ts';
import { isInteractive } from '../../common/cli/terminal.ts';
import type { Layout } from '../../common/cli/text.ts';
import { type ConsoleEndpoint, ConsoleTimeout, fetchState } from '../client/console-client.ts';
import { createScreen } from './screen.ts';

const refreshIntervalMs = 500;

type Show = (state: StateView) => void;

/** With `format`, a terminal is redrawn in place. Otherwise each state is printed below the last. */
export async function watchStatus(
  endpoint: ConsoleEndpoint,
  print: Show,
  format?: (state: StateView, size: Pick<Layout, 'rows' | 'columns'>) => readonly string[],
): Promise<never> {
  const screen = format !== undefined && isInteractive() ? createScreen(process.stdout) : undefined;
  const show: Show = screen && format ? (state) => screen.draw(format(state, screen)) : print;
  show(await fetchState(endpoint));
  exitWhenInterrupted();
  return watchState(endpoint, show);
}

/** Polls until the console exits. A request that times out is repeated. */
export async function watchState(endpoint: ConsoleEndpoint, show: Show): Promise<never> {
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, refreshIntervalMs));
    const state = await fetchState(endpoint).catch((error: unknown) => error);
    if (!(state instanceof Error)) show(state as StateView);
    else if (!(state instanceof ConsoleTimeout)) throw new Failure('the cluster has stopped');
  }
}
