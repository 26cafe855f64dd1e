/** Reads Berkeley's first round from the console's history, for the commands that start a cluster. */

import { nodeNamer } from '../../../shared/core/text/names.ts';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { Failure } from '../../common/cli/failure.ts';
import { firstRoundExplainer } from '../../common/first-round.ts';
import { type ConsoleEndpoint, fetchHistory } from './console-client.ts';
import { waitForResult } from './wait.ts';

/** The history can be slightly behind the state. */
const timeoutMs = 3_000;

export const hasFinishedRound = ({ setup, nodes }: StateView): boolean =>
  setup?.clock === 'berkeley' && nodes.some(({ role, clock }) => role === 'member' && clock.status === 'synchronized');

/**
 * Returns the sentences that give the round's sum. There are none if the round did not take the mean, or if the console
 * does not have it.
 */
export async function fetchFirstRound(endpoint: ConsoleEndpoint, { nodes }: StateView): Promise<readonly string[]> {
  const nameOf = nodeNamer(nodes);
  try {
    return await waitForResult(timeoutMs, 'no round finished', async () =>
      (await fetchHistory(endpoint)).map(firstRoundExplainer(nameOf)).find((sentences) => sentences !== undefined),
    );
  } catch (error) {
    if (error instanceof Failure) return [];
    throw error;
  }
}
