/** Chooses the run of a report: the page's own, or one from before the cluster was last started. */
import { useSignal } from '@preact/signals';
import { useEffect, useMemo } from 'preact/hooks';
import { wallTimeAt } from '../../../../shared/core/wall-clock.ts';
import {
  type ClusterJournal,
  parseJournalLines,
  type RunSummary,
} from '../../../../shared/monitor/frames/stored-runs.ts';
import { describeRun, runStartFormat, summariseRun } from '../../../../shared/monitor/sentences/run-summary.ts';
import { captureRun } from '../../../../shared/teaching/report/run.ts';
import { fetchEarlierRun, fetchEarlierRuns } from '../../data/connection/api.ts';
import { store } from '../../data/state/model.ts';
import { isSimulated } from '../../data/state/simulated.ts';
import { adoptStyles } from '../../styles/adopt.ts';
import { Field } from '../widgets/form-dialog.tsx';
import { capturePageRun, type PageRun } from './page-run.ts';

adoptStyles(`
.run-chooser { display: flex; flex-wrap: wrap; align-items: center; gap: 10px; }
.run-chooser .field { flex: 1 1 20em; min-width: 0; }
.run-chooser select { text-overflow: ellipsis; }
.run-chooser p { display: flex; align-items: center; gap: 10px; margin: 0; }
.run-chooser button { flex: none; }
`);

/** A request to the console that has no answer yet, or has failed. */
interface Unanswered {
  readonly text: string;
  retry(): void;
}

interface RunChoice {
  readonly earlier: readonly RunSummary[];
  /** The id of an earlier run, or `present`. */
  readonly chosen: string;
  readonly isPresent: boolean;
  choose(id: string): void;
  readonly run: PageRun | undefined;
  readonly unanswered: Unanswered | undefined;
}

type Shown = Pick<RunChoice, 'chosen' | 'run'> & { readonly unanswered?: Unanswered };

const present = 'present';

const toPageRun = ({ journal, ...cluster }: ClusterJournal): PageRun => ({
  ...captureRun(journal, cluster),
  id: journal.run?.id ?? '',
});

/** Takes the run that the page watched before the cluster was started again. */
function captureWatched(source: ClusterJournal): { readonly run: PageRun; readonly summary: RunSummary } {
  const run = toPageRun(source);
  const { id, wall = { wallUs: 0 }, startUs, endUs } = run;
  const times = { startedUs: wallTimeAt(wall, startUs), lengthUs: endUs - startUs };
  return { run, summary: { id, ...times, ...summariseRun(source) } };
}

function useStoredRuns(): { readonly runs: readonly RunSummary[]; readonly unanswered: Unanswered | undefined } {
  const runs = useSignal<readonly RunSummary[]>([]);
  const unanswered = useSignal<Unanswered | undefined>(undefined);

  async function load(): Promise<void> {
    const loading = { text: 'Loading the earlier runs…', retry: load };
    unanswered.value = loading;
    try {
      runs.value = await fetchEarlierRuns();
      unanswered.value = undefined;
    } catch (error) {
      if (unanswered.peek() === loading)
        unanswered.value = { text: `The list cannot be loaded: ${(error as Error).message}.`, retry: load };
    }
  }

  useEffect(() => {
    if (!isSimulated) void load();
  }, []);
  return { runs: runs.value, unanswered: unanswered.value };
}

export function useRunChoice(): RunChoice {
  const own = useMemo((): Shown => ({ chosen: present, run: capturePageRun() }), []);
  // Without the console, the page still has the runs that it has watched.
  const watched = useMemo(() => store.lastRun && captureWatched(store.lastRun), []);
  const stored = useStoredRuns();
  const unstored = stored.runs.some(({ id }) => id === watched?.run.id) ? undefined : watched;
  const shown = useSignal(own);

  async function load(id: string): Promise<void> {
    const without = (text: string): Shown => ({
      chosen: id,
      run: undefined,
      unanswered: { text, retry: () => load(id) },
    });
    const loading = without('Loading this run…');
    shown.value = loading;
    try {
      const run = toPageRun(parseJournalLines(await fetchEarlierRun(id)));
      if (shown.peek().chosen === id) shown.value = { chosen: id, run };
    } catch (error) {
      if (shown.peek() === loading) shown.value = without(`This run cannot be opened: ${(error as Error).message}.`);
    }
  }

  function choose(id: string): void {
    if (id === present) shown.value = own;
    else if (id === unstored?.run.id) shown.value = { chosen: id, run: unstored.run };
    else void load(id);
  }

  const earlier = [...(unstored === undefined ? [] : [unstored.summary]), ...stored.runs];
  return {
    ...shown.value,
    isPresent: shown.value === own,
    unanswered: shown.value.unanswered ?? stored.unanswered,
    earlier: earlier.filter(({ id }) => id !== own.run?.id),
    choose,
  };
}

export const RunChooser = ({ earlier, chosen, choose, unanswered }: RunChoice) =>
  isSimulated && earlier.length === 0 ? null : (
    <div class="run-chooser">
      <Field label="Run">
        <select value={chosen} onChange={({ currentTarget }) => choose(currentTarget.value)}>
          <option value={present}>This run</option>
          {earlier.map((run) => (
            <option key={run.id} value={run.id}>
              {describeRun(run, new Date(run.startedUs / 1e3).toLocaleString('en-GB', runStartFormat))}
            </option>
          ))}
        </select>
      </Field>
      {unanswered && (
        <p role="status">
          {unanswered.text}
          <button type="button" onClick={unanswered.retry}>
            Try again
          </button>
        </p>
      )}
    </div>
  );
