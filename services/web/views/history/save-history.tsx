/**
 * The menu that saves the open episode, or else the whole history. The events are fetched from the console, which
 * retains more detail than the web UI does.
 */

import { useSignal } from '@preact/signals';
import { type Excerpt, type ExportResult, eventsInSpan } from '../../../../shared/histories/exports/excerpt.ts';
import {
  type ExportFormatName,
  exportFormatNames,
  exportFormats,
} from '../../../../shared/histories/exports/formats.ts';
import { writeHistorySpan } from '../../../../shared/histories/file/history.ts';
import type { Episode } from '../../../../shared/monitor/facts/episodes.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import { drawEpisode, drawOffsets } from '../../../../shared/teaching/report/figures.ts';
import { download } from '../../components/input/download.ts';
import { capturePageRun } from '../../components/report/page-run.ts';
import { Menu } from '../../components/widgets/menu.tsx';
import { type FetchedHistory, fetchHistorySpan, simulatorApi } from '../../data/connection/api.ts';
import { beginningOf } from '../../data/control/past-links.ts';
import { allNodes, store, timeOfDay } from '../../data/state/model.ts';

type FormatName = ExportFormatName | 'jsonl';
const usualFormats: readonly FormatName[] = ['svg', 'csv', 'jsonl'];
const otherFormats = exportFormatNames.filter((name) => !usualFormats.includes(name));
const formats = { jsonl: { title: 'JSONL', extension: 'jsonl', mediaType: 'application/jsonl' }, ...exportFormats };

export function SaveHistory({ findEpisode }: { readonly findEpisode: () => Episode | undefined }) {
  const outcome = useSignal({ text: '', hasFailed: false });
  const save = async (name: FormatName): Promise<void> => {
    const episode = findEpisode();
    outcome.value = { text: 'Loading the events…', hasFailed: false };
    try {
      const text = name === 'svg' ? savePicture(episode) : await saveEvents(name, episode);
      outcome.value = { text, hasFailed: false };
    } catch (error) {
      outcome.value = { text: `Nothing was saved: ${(error as Error).message}.`, hasFailed: true };
    }
  };
  const buttonOf = (name: FormatName) => (
    <button key={name} type="button" onClick={() => void save(name)}>
      {formats[name].title}
    </button>
  );
  const { text, hasFailed } = outcome.value;
  return (
    <>
      <Menu label="Save">
        {usualFormats.map(buttonOf)}
        <details class="other-formats">
          <summary>For other tools</summary>
          {otherFormats.map(buttonOf)}
        </details>
      </Menu>
      {text !== '' && (
        <p class={`saved ${hasFailed ? 'error-box warn' : 'soft'}`} role="alert">
          {text}
        </p>
      )}
    </>
  );
}

/** Without an episode, the picture is the graph of the offsets. A diagram of all messages would be a wall of arrows. */
function drawPictures(episode: Episode | undefined): readonly (string | undefined)[] {
  const run = capturePageRun();
  if (run === undefined) return [];
  if (episode === undefined) return [drawOffsets(run)?.svg];
  return drawEpisode(episode, run).map(({ svg }) => svg);
}

function savePicture(episode: Episode | undefined): string {
  const [svg, ...others] = drawPictures(episode);
  if (svg === undefined) throw new Error('there is no picture yet');
  download(svg, `${episode ? `${episode.kind}-${episode.id}` : 'offsets'}.svg`, formats.svg.mediaType);
  if (episode === undefined) return 'Saved the graph of the offsets. Open an episode to save its own picture.';
  return others.length === 0
    ? 'Saved the picture of this episode.'
    : 'Saved the first picture of this episode. The report in the Overview has all of them.';
}

/** Returns the sentences that say what the file has. */
async function saveEvents(name: FormatName, episode: Episode | undefined): Promise<string> {
  const own = episode && (await fetchEpisode(episode));
  const { events, header, fromUs, untilUs } = own ?? (await fetchAll());
  const excerpt = { events, nodes: allNodes.peek(), fromUs, untilUs };
  const { text, warning = '' } = writeExcerpt(name, excerpt, header);
  const [from, until] = [fromUs, untilUs].map((us) => timeOfDay(us).slice(0, 8)) as [string, string];
  download(`${text}\n`, `lockstep-${until.replaceAll(':', '-')}.${formats[name].extension}`, formats[name].mediaType);
  const gone = episode !== undefined && own === undefined ? 'The events of this episode are no longer kept. ' : '';
  const subject = own === undefined ? 'all that is kept' : 'the time of this episode';
  return `${gone}Saved ${subject}, from ${from} to ${until}. ${warning}`.trimEnd();
}

type Fetched = Omit<Excerpt, 'nodes'> & { readonly header: FetchedHistory['header'] };

async function fetchUntil(toUs: number): Promise<Fetched> {
  const { events, header, completeUntilUs = toUs } = await fetchHistorySpan(0, toUs);
  // If a node has stalled, the displayed time can briefly be later than the time up to which all events have arrived.
  const untilUs = Math.ceil(Math.min(toUs, completeUntilUs));
  const complete = events.filter(({ trueUs }) => trueUs <= untilUs) as HistoryEvent[];
  return { events: complete, header, fromUs: complete[0]?.trueUs ?? Number.POSITIVE_INFINITY, untilUs };
}

async function fetchAll(): Promise<Fetched> {
  const all = await fetchUntil((await simulatorApi.computeToEnd?.()) ?? store.time.at(performance.now()));
  if (all.events.length === 0) throw new Error('there are no events yet');
  return all;
}

/** Returns `undefined` if the episode's first events are gone. */
async function fetchEpisode(episode: Episode): Promise<Fetched | undefined> {
  const fetched = await fetchUntil(episode.toUs);
  const fromUs = beginningOf(episode);
  return fetched.fromUs <= fromUs ? { ...fetched, fromUs } : undefined;
}

function writeExcerpt(name: FormatName, excerpt: Excerpt, header: Fetched['header']): ExportResult {
  if (name !== 'jsonl') return exportFormats[name].write(excerpt);
  return { text: writeHistorySpan({ header, events: eventsInSpan(excerpt), untilUs: excerpt.untilUs }).trimEnd() };
}
