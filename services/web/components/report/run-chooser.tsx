/** Chooses the run of a report: the page's own, or one from before the cluster was last started. */
import { useSignal } from '@preact/signals';
import { useEffect, useMemo } from 'preact/hooks';
import { describeDuration } from '../../../../shared/core/text/duration.ts';
import { wallTimeAt } from '../../../../shared/core/wall-clock.ts';
import {
  type ClusterJournal,
  parseJournalLines,
  type RunSummary,
} from '../../../../shared/monitor/frames/stored-runs.ts';
import { captureRun } from '../../../../shared/teaching/report/run.ts';
import { fetchEarlierRun, fetchEarlierRuns } from '../../data/connection/api.ts';
import { store } from '../../data/state/model.ts';
import { isSimulated } from '../../data/state/simulated.ts';
import { Field } from '../widgets/form-dialog.tsx';
import { capturePageRun, type PageRun } from './page-run.ts';

interface RunChoice {
  readonly earlier: readonly RunSummary[];
  /** The id of an earlier run, or `present`. */
  readonly chosen: string;
  choose(id: string): void;
  readonly run: PageRun | undefined;
  /** Says why there is no run. */
  readonly status: string;
}

type Shown = Pick<RunChoice, 'chosen' | 'run' | 'status'>;

const present = 'present';

const toPageRun = ({ journal, ...cluster }: ClusterJournal): PageRun => ({
  ...captureRun(journal, cluster),
  id: journal.run?.id ?? '',
});

const summaryOf = ({ id, wall = { wallUs: 0 }, startUs, endUs }: PageRun): RunSummary => ({
  id,
  startedUs: wallTimeAt(wall, startUs),
  lengthUs: endUs - startUs,
});

export function useRunChoice(): RunChoice {
  const own = useMemo(
    (): Shown => ({ chosen: present, run: capturePageRun(), status: 'Nothing has happened yet.' }),
    [],
  );
  const watched = useMemo(() => store.lastRun && toPageRun(store.lastRun), []);
  const stored = useSignal<readonly RunSummary[]>([]);
  const isStored = stored.value.some(({ id }) => id === watched?.id);
  const shown = useSignal(own);
  useEffect(() => {
    // Without the console, the page still has the runs that it has watched.
    if (!isSimulated && !store.isCutOff.peek())
      fetchEarlierRuns().then(
        (runs) => (stored.value = runs),
        () => undefined,
      );
  }, []);

  async function load(id: string): Promise<Shown> {
    try {
      return { chosen: id, run: toPageRun(parseJournalLines(await fetchEarlierRun(id))), status: '' };
    } catch (error) {
      return { chosen: id, run: undefined, status: `This run cannot be opened: ${(error as Error).message}.` };
    }
  }

  function choose(id: string): void {
    if (id === present) shown.value = own;
    else if (id === watched?.id && !isStored) shown.value = { chosen: id, run: watched, status: '' };
    else {
      shown.value = { chosen: id, run: undefined, status: 'Loading…' };
      void load(id).then((loaded) => {
        if (shown.peek().chosen === id) shown.value = loaded;
      });
    }
  }

  const earlier = [...(watched === undefined || isStored ? [] : [summaryOf(watched)]), ...stored.value];
  return { ...shown.value, earlier: earlier.filter(({ id }) => id !== own.run?.id), choose };
}

function describeRun({ startedUs, lengthUs }: RunSummary): string {
  const start = new Date(startedUs / 1e3).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' });
  return `Earlier run: ${start} (${describeDuration(lengthUs)})`;
}

export const RunChooser = ({ earlier, chosen, choose }: RunChoice) =>
  earlier.length === 0 ? null : (
    <Field label="Run">
      <select value={chosen} onChange={({ currentTarget }) => choose(currentTarget.value)}>
        <option value={present}>This run</option>
        {earlier.map((run) => (
          <option key={run.id} value={run.id}>
            {describeRun(run)}
          </option>
        ))}
      </select>
    </Field>
  );
