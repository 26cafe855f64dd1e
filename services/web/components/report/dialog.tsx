/** The dialog of a run's report. It keeps the run as it was when it opened, even if the cluster starts again. */
import { untracked, useSignal } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { formatElapsed } from '../../../../shared/core/text/duration.ts';
import type { Episode } from '../../../../shared/monitor/facts/episodes.ts';
import { drawCloseUps, drawEpisode, drawOffsets } from '../../../../shared/teaching/report/figures.ts';
import { writeOffsets } from '../../../../shared/teaching/report/offsets.ts';
import { nameEpisode, reportTitle, writeRunReport } from '../../../../shared/teaching/report/report.ts';
import { adoptStyles } from '../../styles/adopt.ts';
import { download } from '../input/download.ts';
import { ReportDialog } from '../panels/report-dialog.tsx';
import { isReportOpen } from './open-report.ts';
import { choicesOf, type PageRun } from './page-run.ts';
import { RunChooser, useRunChoice } from './run-chooser.tsx';

adoptStyles(`
.ask:has(.report-parts, .run-chooser) { width: min(92vw, 54em); }
.report-parts { max-height: max(12em, 100vh - 27em); overflow-y: auto; border-block: 1px solid var(--edge); }
.report-parts > div { display: grid; grid-template-columns: 2em minmax(0, 1fr); align-items: baseline; padding: 4px; }
.report-parts details { grid-column: 2; }
.report-parts summary { cursor: pointer; }
.report-parts :is(img, textarea) { display: block; box-sizing: border-box; width: 100%; margin-block: 6px; }
.report-parts textarea { font: inherit; color: inherit; background: var(--raised); resize: vertical; }
`);

function Picture({ svg, name }: { readonly svg: string; readonly name: string }) {
  return (
    <>
      <img src={`data:image/svg+xml,${encodeURIComponent(svg)}`} alt={name} />
      <button type="button" onClick={() => download(svg, `${name}.svg`, 'image/svg+xml')}>
        Save as SVG
      </button>
    </>
  );
}

interface EpisodeProps {
  readonly episode: Episode;
  readonly run: PageRun;
}

function EpisodeDetails({ episode, run }: EpisodeProps) {
  const figures = useMemo(() => drawEpisode(episode, run), [episode]);
  return (
    <>
      <textarea
        rows={3}
        aria-label="Your note"
        placeholder="Your note"
        value={choicesOf(run).noteOf(episode)}
        onInput={({ currentTarget }) => choicesOf(run).writeNote(episode, currentTarget.value)}
      />
      {figures.map(({ svg }, i) => (
        <Picture key={svg} svg={svg} name={`${episode.kind}-${episode.id}${i === 0 ? '' : `-${i + 1}`}`} />
      ))}
    </>
  );
}

/** Its pictures are drawn only when it is opened, because a run may have hundreds. */
function EpisodeRow({ episode, run }: EpisodeProps) {
  const isOpen = useSignal(untracked(() => choicesOf(run).noteOf(episode) !== ''));
  const name = `${formatElapsed(episode.fromUs - run.startUs, 0)}. ${nameEpisode(episode, run)}`;
  return (
    <div>
      <input
        type="checkbox"
        aria-label={`Include ${name}`}
        checked={!choicesOf(run).isLeftOut(episode)}
        onChange={({ currentTarget }) => choicesOf(run).include(episode, currentTarget.checked)}
      />
      <details open={isOpen.value} onToggle={({ currentTarget }) => (isOpen.value = currentTarget.open)}>
        <summary>{name}</summary>
        {isOpen.value && <EpisodeDetails episode={episode} run={run} />}
      </details>
    </div>
  );
}

function Parts({ run }: { readonly run: PageRun }) {
  const svg = useMemo(() => drawOffsets(run)?.svg, [run]);
  const closeUps = useMemo(() => drawCloseUps(run), [run]);
  return (
    <div class="report-parts">
      <div>
        <details>
          <summary>The offsets of the clocks, in the whole run</summary>
          {svg !== undefined && <Picture svg={svg} name="offsets" />}{' '}
          <button type="button" onClick={() => download(writeOffsets(run), 'offsets.csv', 'text/csv')}>
            Save as CSV
          </button>
        </details>
      </div>
      {closeUps.length > 0 && (
        <div>
          <details>
            <summary>A close-up of the sawtooth</summary>
            {closeUps.map((closeUp, i) => (
              <div key={closeUp.text}>
                <p>{closeUp.text}</p>
                <Picture svg={closeUp.svg} name={i === 0 ? 'sawtooth' : `sawtooth-${i + 1}`} />
              </div>
            ))}
          </details>
        </div>
      )}
      {run.episodes.map((episode) => (
        <EpisodeRow key={episode.id} episode={episode} run={run} />
      ))}
    </div>
  );
}

function OpenReport() {
  const choice = useRunChoice();
  const { run, isPresent } = choice;
  return (
    <ReportDialog
      heading={reportTitle}
      write={run && (() => [writeRunReport(run, choicesOf(run))])}
      onClose={() => (isReportOpen.value = false)}
    >
      <RunChooser {...choice} />
      <p class="soft" role="status">
        {run
          ? 'Click a line to write a note, or to save its picture or numbers.'
          : isPresent && 'Nothing has happened yet.'}
      </p>
      {run && <Parts key={run.id} run={run} />}
    </ReportDialog>
  );
}

export const RunReportDialog = () => (isReportOpen.value ? <OpenReport /> : null);
