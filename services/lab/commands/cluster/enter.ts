/**
 * `lockstep enter`: makes a member request the critical section, in addition to any automatic requests, and prints the
 * outcome.
 */

import type { Command } from 'commander';
import { describeToken, formatToken } from '../../../../shared/core/protocol.ts';
import { describeDuration } from '../../../../shared/core/text/duration.ts';
import { parseDuration, seconds } from '../../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import { parseClusterCommand } from '../../../../shared/scenarios/command-parser.ts';
import { Failure } from '../../../common/cli/failure.ts';
import { type ConsoleEndpoint, fetchHistory, fetchNewestSeq, fetchState } from '../../client/console-client.ts';
import { addLiveOptions, type LiveFlags } from '../../client/open.ts';
import { waitForResult } from '../../client/wait.ts';
import { type CommandOutput, executeCommand, requireNodeView, runOnCluster } from '../live.ts';
import { parseCommandLine } from '../parse-command-line.ts';

const examples = `
Examples:
  npx lockstep enter kmc
  npx lockstep enter 3 --within 10s
  npx lockstep enter kmc --json
`;

type Entered = Extract<HistoryEvent, { kind: 'mutex.entered' }>;
type WriteOutcome = Extract<HistoryEvent, { kind: 'mutex.written' | 'mutex.fenced' | 'mutex.unwritten' }>;

export function registerEnter(program: Command): void {
  addLiveOptions(
    program
      .command('enter')
      .description('make a member enter the critical section once, and write to the ledger')
      .addHelpText('before', examples)
      .addHelpText('after', '\nThe command fails if the ledger refuses the write.')
      .argument('<node>', 'the name or the id of a member, or leader')
      .option('--within <time>', 'how long to wait for it to enter, and to leave (default: 60s)'),
  ).action((_: string, flags: LiveFlags & { readonly within?: string }, command: Command) => {
    const { node } = parseCommandLine<'enter'>(command, parseClusterCommand);
    const within = parseDuration(flags.within ?? '') ?? seconds(60);
    return runOnCluster(flags, ({ console }, logProgress) => enter(console, node, within / 1_000, logProgress));
  });
}

async function enter(
  endpoint: ConsoleEndpoint,
  nameOrId: string,
  timeoutMs: number,
  logProgress: (line: string) => void,
): Promise<CommandOutput> {
  const { id, name, mutex } = requireNodeView(await fetchState(endpoint), nameOrId, 'member');
  // Members also enter by themselves, so one may be inside at any moment. It ignores a request then.
  if (mutex?.state === 'held') {
    logProgress(`${name} is in the critical section: waiting until it has left`);
    const hasLeft = async (): Promise<boolean> =>
      requireNodeView(await fetchState(endpoint), name, 'member').mutex?.state !== 'held';
    await waitForResult(timeoutMs, `${name} did not leave`, hasLeft);
  }
  const since = await fetchNewestSeq(endpoint);
  await executeCommand(endpoint, 'enter', [name]);

  const fetchEvents = async (): Promise<readonly HistoryEvent[]> =>
    (await fetchHistory(endpoint, since)).filter((event) => event.node === id);
  const entered = await waitForResult(timeoutMs, `${name} did not enter`, async () =>
    (await fetchEvents()).find(isEntry),
  ).catch((error) => explainTimeout(endpoint, name, error));
  const token = entered.token === null ? null : formatToken(entered.token);
  logProgress(
    `${name} entered after ${describeDuration(entered.waited)}, ${entered.token === null ? 'without a token' : `with token ${describeToken(entered.token)}`}`,
  );
  const { held, outcome } = await waitForResult(timeoutMs, `${name} did not leave`, async () => {
    const events = (await fetchEvents()).filter((event) => 'request' in event && event.request === entered.request);
    const exit = events.find((event) => event.kind === 'mutex.exited');
    return exit && { held: exit.held, outcome: events.find(isWriteOutcome) };
  });
  const left = `${name} left after ${describeDuration(held)}`;
  if (outcome?.kind === 'mutex.fenced') throw new Failure(`${left}, and the ledger refused its write`);
  if (outcome?.kind === 'mutex.unwritten') throw new Failure(`${left}, and the ledger did not answer`);
  const value = outcome?.value ?? null;
  return {
    fields: {
      verb: 'enter',
      node: name,
      waitedUs: entered.waited,
      token,
      heldUs: held,
      write: outcome === undefined ? null : 'written',
      value,
    },
    text: `${left}${value === null ? '' : `, and the ledger holds ${value}`}`,
  };
}

const isEntry = (event: HistoryEvent): event is Entered => event.kind === 'mutex.entered';
const isWriteOutcome = (event: HistoryEvent): event is WriteOutcome =>
  /^mutex\.(?:written|fenced|unwritten)$/.test(event.kind);

/** Rethrows a timeout with the names of the nodes that the member is waiting for. */
async function explainTimeout(endpoint: ConsoleEndpoint, name: string, error: unknown): Promise<never> {
  const waitingFor = (await fetchState(endpoint)).nodes.find((node) => node.name === name)?.mutex?.waitingFor ?? [];
  if (!(error instanceof Failure) || waitingFor.length === 0) throw error;
  throw new Failure(`${error.message}: it is waiting for ${waitingFor.join(', ')}`);
}
