/**
 * Compares two runs that differ in one setting, side by side. Both have the same playhead.
 *
 * The second run is another copy of the web UI in an iframe. That copy simulates its own cluster, shows only its
 * diagram of the nodes, and receives the playhead position by `postMessage`.
 */

import { signal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { comparisonRowsOf } from '../../../../shared/simulation/report/side-by-side.ts';
import { useFocus } from '../../components/input/focus.ts';
import { TableHead } from '../../components/widgets/table-head.tsx';
import { verdictStyles } from '../../components/widgets/verdict-styles.ts';
import type { Experiment } from '../../data/simulation/experiment/experiment.ts';
import type { RunResult } from '../../data/simulation/experiment/result.ts';
import { encodeSharedRun } from '../../data/simulation/experiment/shared-run.ts';
import {
  comparisonCaptions as captions,
  comparedExperiment,
  compareWith,
  endComparison,
  experiment,
  runResult,
} from '../../data/simulation/source.ts';
import { store } from '../../data/state/model.ts';
import { RunPane } from './run-pane.tsx';

/** The settings that the second run can override, by menu label. */
const variants: Readonly<Record<string, Experiment['instead'] & object>> = {
  'Bully with majority votes': { election: 'bully', mode: 'safe' },
  'a ring election': { election: 'ring', mode: 'classic' },
  'Cristian instead of Berkeley': { clock: 'cristian' },
  'Ricart and Agrawala’s lock': { mutex: 'ricart-agrawala' },
  'a token ring lock': { mutex: 'token-ring' },
  'no fencing': { fencing: false },
};

export const CompareMenu = () => (
  <label class="field" ref={useFocus()}>
    <span>Compare with</span>
    <select
      value=""
      onChange={({ currentTarget: { value } }) => {
        const current = experiment.peek();
        if (value === 'nothing') compareWith({ ...current, edits: [] }, ['this run', 'without your changes']);
        else compareWith({ ...current, instead: { ...current.instead, ...variants[value] } }, ['this run', value]);
      }}
    >
      <option value="">…</option>
      {Object.keys(variants).map((name) => (
        <option key={name}>{name}</option>
      ))}
      {experiment.value.edits.length > 0 && <option value="nothing">this run without your changes</option>}
    </select>
  </label>
);

/** The message that the parent window sends to the iframe. The iframe sends back the result of its run. */
export interface PlayheadMessage {
  readonly atUs: number;
  readonly speed: number;
  readonly isPaused: boolean;
}
const other = signal<RunResult | undefined>(undefined);
/** The iframe advances its own playhead. The parent corrects it at this interval. */
const resyncIntervalMs = 1_000;

export function SideBySide() {
  const frame = useRef<HTMLIFrameElement>(null);
  const run = comparedExperiment.value;

  useEffect(() => {
    other.value = undefined;
    if (run === undefined) return;
    void encodeSharedRun(run).then((text) => {
      // Setting `src` instead would add an entry to the browser history on every change.
      frame.current?.contentWindow?.location.replace(`${location.pathname}?beside#run=${text}`);
    });
    const { playback } = store;
    const sendPlayhead = (): void => {
      const position: PlayheadMessage = {
        atUs: playback.at(performance.now()),
        speed: playback.speed.peek(),
        isPaused: playback.motion.peek() === 'still',
      };
      frame.current?.contentWindow?.postMessage(position, location.origin);
    };
    const handleMessage = ({ source, data }: MessageEvent<RunResult>): void => {
      if (source !== frame.current?.contentWindow) return;
      other.value = data;
      sendPlayhead();
    };
    addEventListener('message', handleMessage);
    const resyncTimer = setInterval(sendPlayhead, resyncIntervalMs);
    const stop = playback.moved.subscribe(sendPlayhead);
    return () => {
      removeEventListener('message', handleMessage);
      clearInterval(resyncTimer);
      stop();
    };
  }, [run]);

  return (
    <div class="compared">
      <figure>
        <figcaption>{captions.value[0]}</figcaption>
        <RunPane />
      </figure>
      <figure>
        <figcaption>{captions.value[1]}</figcaption>
        <iframe ref={frame} title={`The other run: ${captions.value[1]}`} />
      </figure>
    </div>
  );
}

/** A verdict has the same words as in the Verdicts view. */
const inWords = (cell = ''): string =>
  Object.hasOwn(verdictStyles, cell) ? verdictStyles[cell as keyof typeof verdictStyles].text : cell;

export function ComparisonTable() {
  const [one, two] = [runResult.value, other.value];
  const rows =
    one === undefined || two === undefined
      ? []
      : comparisonRowsOf([
          [captions.value[0], one.figures],
          [captions.value[1], two.figures],
        ]);
  const [titles = [], ...bodyRows] = rows;
  // Sort the interesting rows first: different verdicts, then different numbers, then equal values.
  const rank = ([, a = '', b = '']: readonly string[]): number => (a === b ? 2 : /[a-z]/.test(a + b) ? 0 : 1);
  return (
    <section class="panel comparison" aria-label="Comparison" tabIndex={0} ref={useFocus()}>
      <p>
        Both runs have the same seed and faults. They diverge at the first message that differs.{' '}
        <button type="button" onClick={endComparison}>
          Back to one run
        </button>
      </p>
      <table>
        <TableHead columns={titles} />
        <tbody>
          {bodyRows
            .toSorted((one, other) => rank(one) - rank(other))
            .map(([rowTitle = '', a, b]) => (
              <tr key={rowTitle} class={a === b ? 'soft' : ''}>
                <th scope="row">{rowTitle}</th>
                <td>{inWords(a)}</td>
                <td>{inWords(b)}</td>
              </tr>
            ))}
        </tbody>
      </table>
    </section>
  );
}
