/**
 * `lockstep scramble`: makes the clocks of the running cluster jump by different amounts, so that they must synchronise
 * again.
 */

import type { Command } from 'commander';
import { describeSigned } from '../../../../shared/core/text/duration.ts';
import { nodeNamer } from '../../../../shared/core/text/names.ts';
import { Failure } from '../../../common/cli/failure.ts';
import { firstRoundExplainer } from '../../../common/first-round.ts';
import { type ConsoleEndpoint, fetchHistory, fetchNewestSeq, fetchState } from '../../client/console-client.ts';
import { addLiveOptions, type LiveFlags } from '../../client/open.ts';
import { waitForResult } from '../../client/wait.ts';
import { executeCommand, runOnCluster } from '../live.ts';
import { parseCommandLine } from '../parse-command-line.ts';

const examples = `
Examples:
  npx lockstep scramble
  npx lockstep scramble --json
  npx lockstep status --watch    watch the clocks synchronise
`;

const note = 'These steps are clock faults, made a few ms apart, so clock.bound shows expected-violation';

export function registerScramble(program: Command): void {
  addLiveOptions(
    program
      .command('scramble')
      .description('step the clocks apart, to watch them synchronise again')
      .addHelpText('before', examples),
  ).action((flags: LiveFlags, command: Command) => {
    const { verb } = parseCommandLine<'scramble'>(command);
    return runOnCluster(flags, async ({ console }, logProgress) => {
      const since = await fetchNewestSeq(console);
      const { steps = [] } = await executeCommand(console, verb, []);
      for (const { node, byUs } of steps) logProgress(`${node}: clock stepped by ${describeSigned(byUs)}`);
      const lines = flags.json === true ? [] : await fetchAverage(console, since);
      return { fields: { verb, steps }, text: [...lines, note].join('\n') };
    });
  });
}

/** The leader reads the clocks twice before it takes their mean, which takes at most two periods. */
const roundTimeoutMs = (periodUs: number): number => Math.max(10_000, (3 * periodUs) / 1_000);

/** The arithmetic of the first Berkeley round after the event `since` that moves the clocks, if it takes their mean. */
async function fetchAverage(endpoint: ConsoleEndpoint, since: number): Promise<readonly string[]> {
  try {
    const { setup, nodes, clockLimits } = await fetchState(endpoint);
    if (setup?.clock !== 'berkeley' || setup.sync === 'off') return [];
    const nameOf = nodeNamer(nodes);
    return await waitForResult(roundTimeoutMs(clockLimits.periodUs), 'no round finished', async () => {
      const events = await fetchHistory(endpoint, since);
      const apart = events.findIndex(
        (e) => e.kind === 'berkeley.sampled' && Math.abs(e.offset) > e.error + clockLimits.inSyncUs,
      );
      const rounds = events.map(firstRoundExplainer(nameOf, { showsAdjustments: true }));
      return apart >= 0 && rounds.slice(apart).find((sentences) => sentences !== undefined);
    });
  } catch (error) {
    // The steps have succeeded, so the command must not fail.
    if (error instanceof Failure) return [];
    throw error;
  }
}
