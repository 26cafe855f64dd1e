/** Fetches a console's journals. Only `export` needs them, so the other commands do not load this. */
import { type ClusterJournal, parseJournalLines, type RunSummary } from '../../../shared/monitor/frames/stored-runs.ts';
import { finishWithinMs } from '../../../shared/runtime/faults/types.ts';
import { type ConsoleEndpoint, fetchText } from './console-client.ts';

/** Without an `id`, the journal is that of the present run. */
export async function fetchJournal(endpoint: ConsoleEndpoint, id?: string): Promise<ClusterJournal> {
  const query = id === undefined ? '' : `?${new URLSearchParams({ run: id })}`;
  return parseJournalLines(await fetchText(endpoint, `/api/journal${query}`, finishWithinMs));
}

/** Newest first. */
export const fetchEarlierRuns = async (endpoint: ConsoleEndpoint): Promise<readonly RunSummary[]> =>
  JSON.parse(await fetchText(endpoint, '/api/runs'));
