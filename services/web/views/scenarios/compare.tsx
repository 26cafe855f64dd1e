/**
 * Compares two runs that differ in one setting, side by side. Both have the same playhead.
 *
 * The second run is another copy of the web UI in an iframe. That copy simulates its own cluster, shows only its
 * diagram of the nodes, and receives the playhead position by `postMessage`.
 */

import { signal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { useFocus } from '../../components/input/focus.ts';
import { TableHead } from '../../components/widgets/table-head.tsx';
import { type Comparison, variants, withoutChanges } from '../../data/simulation/experiment/comparisons.ts';
import { withoutParsedFile } from '../../data/simulation/experiment/file-scenario.ts';
import type { RunResult } from '../../data/simulation/experiment/result.ts';
import { encodeSharedRun } from '../../data/simulation/experiment/shared-run.ts';
import { compareWith, endComparison, experiment, runResult } from '../../data/simulation/source.ts';
import { store } from '../../data/state/model.ts';
import { listDifferences } from './differences.ts';
import { RunPane } from './run-pane.tsx';
import { hasLock } from './set-up.tsx';

/** Whether the present run has all these settings already. */
function isRunningWith(instead: object): boolean {
  const running: Readonly<Record<string, unknown>> = { ...store.shown.value?.setup, ...store.hello.value?.simulated };
  return Object.entries(instead).every(([setting, value]) => running[setting] === value);
}

export const CompareMenu = () => (
  <label class="field" ref={useFocus()}>
    <span>Compare with</span>
    <select value="" onChange={({ currentTarget }) => compareWith(currentTarget.value)}>
      <option value="">…</option>
      {[...variants]
        .filter(([, { needsLock, instead }]) => (!needsLock || hasLock()) && !isRunningWith(instead))
        .map(([name, { title }]) => (
          <option key={name} value={name}>
            {title}
          </option>
        ))}
      {experiment.value.edits.length > 0 && <option value={withoutChanges}>this run without your changes</option>}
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

export function SideBySide({ other: run, captions }: Comparison) {
  const frame = useRef<HTMLIFrameElement>(null);

  useEffect(() => {
    other.value = undefined;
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
  }, [JSON.stringify(withoutParsedFile(run))]);

  return (
    <div class="compared">
      <figure>
        <figcaption>{captions[0]}</figcaption>
        <RunPane />
      </figure>
      <figure>
        <figcaption>{captions[1]}</figcaption>
        <iframe ref={frame} title={`The other run: ${captions[1]}`} />
      </figure>
    </div>
  );
}

export function ComparisonTable({ captions }: Comparison) {
  const one = runResult.value;
  const two = other.value;
  const rows = one === undefined || two === undefined ? undefined : listDifferences(one, two);
  const isEqual = rows?.length === 0;
  return (
    <section class="panel comparison" aria-label="Comparison" tabIndex={0} ref={useFocus()}>
      <p>
        <strong>{isEqual ? 'The two runs have the same numbers and verdicts.' : 'Where the two runs differ'}</strong>{' '}
        <button type="button" onClick={endComparison}>
          Back to one run
        </button>
      </p>
      {rows === undefined && <p class="soft">The table appears when both runs have been simulated.</p>}
      {rows !== undefined && !isEqual && (
        <table>
          <TableHead columns={['', ...captions]} />
          <tbody>
            {rows.map(({ title, rule, cells: [a, b] }) => (
              <tr key={rule ?? title}>
                <th scope="row">
                  {title} {rule && <code class="soft">{rule}</code>}
                </th>
                <td>{a}</td>
                <td>{b}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}
