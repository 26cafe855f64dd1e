/**
 * The menu that saves a span of the history. The events are fetched from the console, which retains more detail than
 * the web UI does.
 */

import { useSignal } from '@preact/signals';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import type { ExportResult } from '../../../../shared/simulation/exports/excerpt.ts';
import {
  type ExportFormat,
  type ExportFormatName,
  exportFormatNames,
  exportFormats,
} from '../../../../shared/simulation/exports/formats.ts';
import { plotWidth, type SvgStyle } from '../../../../shared/simulation/exports/svg.ts';
import { writeHistorySpan } from '../../../../shared/simulation/formats/history.ts';
import { download } from '../../components/input/download.ts';
import { axisTicksOf } from '../../components/spacetime/axis.ts';
import { Menu } from '../../components/widgets/menu.tsx';
import { Select } from '../../components/widgets/select.tsx';
import { fetchHistorySpan, simulatorApi } from '../../data/connection/api.ts';
import { allNodes, store, timeOfDay, utcOffsetMinutes } from '../../data/state/model.ts';
import { isSimulated } from '../../data/state/simulated.ts';
import { colour } from '../../styles/colours.ts';

type FormatName = ExportFormatName | 'jsonl';
const formatNames: readonly FormatName[] = ['jsonl', ...exportFormatNames];
const formats = { jsonl: { title: 'JSONL', extension: 'jsonl', mediaType: 'application/jsonl' }, ...exportFormats };

const wholeRun = Number.POSITIVE_INFINITY;
/** In seconds before the playhead. The whole run also has what comes after it. */
const spans: readonly (readonly [seconds: number, text: string])[] = [
  [1, 'last second'],
  [10, 'last 10 s'],
  [60, 'last 60 s'],
  // A simulated run is retained from its start, so all of it can be saved and opened in the Scenarios view again.
  ...(isSimulated ? [[wholeRun, 'whole run'] as const] : []),
];

export function SaveHistory() {
  const seconds = useSignal<number>(10);
  const problem = useSignal('');

  async function save(name: FormatName): Promise<void> {
    const spanS = seconds.peek();
    const endUs = spanS === wholeRun ? await simulatorApi.computeToEnd?.() : undefined;
    const toUs = endUs ?? store.playback.at(performance.now());
    try {
      const { text, warning = '' } = await exportSpan(
        name,
        Math.max(0, Math.floor(toUs - spanS * 1e6)),
        Math.ceil(toUs),
      );
      const stamp = timeOfDay(toUs).replaceAll(':', '-').slice(0, 8);
      download(`${text}\n`, `lockstep-${stamp}.${formats[name].extension}`, formats[name].mediaType);
      problem.value = warning;
    } catch (error) {
      problem.value = (error as Error).message;
    }
  }

  return (
    <>
      <Menu label="Save">
        <label>
          Time span <Select options={spans} value={seconds.value} onChange={(value) => (seconds.value = value)} />
        </label>
        {formatNames.map((name) => (
          <button key={name} type="button" onClick={() => void save(name)}>
            {formats[name].title}
          </button>
        ))}
      </Menu>
      {problem.value !== '' && (
        <p class="error-box warn" role="alert">
          {problem.value}
        </p>
      )}
    </>
  );
}

async function exportSpan(name: FormatName, fromUs: number, toUs: number): Promise<ExportResult> {
  // The diagram needs earlier events too, to find the leader and the lock holder at the start of the span.
  const { events: fetched, header, completeUntilUs = toUs } = await fetchHistorySpan(name === 'svg' ? 0 : fromUs, toUs);
  // If a node has stalled, the displayed time can briefly be later than the time up to which all events have arrived.
  const untilUs = Math.min(toUs, completeUntilUs);
  const events = fetched.filter(({ trueUs }) => trueUs <= untilUs) as HistoryEvent[];
  if (!events.some(({ trueUs }) => trueUs >= fromUs))
    throw new Error('Nothing happened in that time. Choose a longer one.');
  if (name === 'jsonl') return { text: writeHistorySpan({ header, events, untilUs }).trimEnd() };
  const nodes = allNodes.peek();
  const style: SvgStyle = {
    colour,
    hues: new Map(nodes.map(({ id, hue }) => [id, hue])),
    ticks: axisTicksOf(
      { fromUs, usPerPx: Math.max(1, untilUs - fromUs) / plotWidth, width: plotWidth },
      store.hello.peek()?.wallUs ?? 0,
      utcOffsetMinutes(),
    ),
  };
  const format: ExportFormat = exportFormats[name];
  return format.write({ events, nodes, fromUs, untilUs }, style);
}
