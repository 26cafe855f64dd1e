/**
 * Two runs beside each other, one thing apart, under one playhead. The other one is this very page again, in a frame: it has a cluster of its
 * own, shows its stage alone, and is told where the playhead is.
 */
import { signal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { rowsOf } from '../../../../shared/report/side-by-side.ts';
import { useFocus } from '../../input/focus.ts';
import { packed } from '../../simulation/experiment/address.ts';
import type { Experiment } from '../../simulation/experiment/experiment.ts';
import type { Outcome } from '../../simulation/experiment/outcome.ts';
import { beside, experiment, outcome } from '../../simulation/source.ts';
import { store } from '../../state/model.ts';
import { Seen } from './seen.tsx';

/** What can be other, and what it is then. */
const knobs: Readonly<Record<string, Experiment['instead'] & object>> = {
  'votes before leading': { election: 'bully', mode: 'safe' },
  'a ring election': { election: 'ring', mode: 'classic' },
  'Cristian instead of Berkeley': { clock: 'cristian' },
  'Ricart and Agrawala’s lock': { mutex: 'ricart-agrawala' },
  'one token on a ring': { mutex: 'token-ring' },
  'no fencing': { fencing: false },
};

const names = signal<readonly [string, string]>(['', '']);
/** Shows another run beside this one, and what each of them is called. */
export function compare(other: Experiment, called: readonly [string, string]): void {
  names.value = called;
  beside.value = other;
}

export const Knobs = () => (
  <label class="field" ref={useFocus()}>
    <span>Compare with</span>
    <select
      value=""
      onChange={({ currentTarget: { value } }) => {
        const now = experiment.peek();
        if (value === 'nothing') compare({ ...now, edits: [] }, ['as it is', 'nothing done']);
        else compare({ ...now, instead: { ...now.instead, ...knobs[value] } }, ['as it is', value]);
      }}
    >
      <option value="">…</option>
      {Object.keys(knobs).map((name) => (
        <option key={name}>{name}</option>
      ))}
      {experiment.value.edits.length > 0 && <option value="nothing">the same, and nothing done</option>}
    </select>
  </label>
);

/** What the frame is told, and what it tells. */
export interface Place {
  readonly atUs: number;
  readonly speed: number;
  readonly isStill: boolean;
}
const other = signal<Outcome | undefined>(undefined);
/** The frame plays on by itself, and is put right so often. */
const settleMs = 1_000;

export function Beside() {
  const frame = useRef<HTMLIFrameElement>(null);
  const run = beside.value;

  useEffect(() => {
    other.value = undefined;
    if (run === undefined) return;
    void packed(run).then((text) => {
      // Not by its source: every change of that would be one more step back.
      frame.current?.contentWindow?.location.replace(`${location.pathname}?beside#run=${text}`);
    });
    const { playback } = store;
    const tell = (): void => {
      const place: Place = { atUs: playback.at(performance.now()), speed: playback.speed.peek(), isStill: playback.motion.peek() === 'still' };
      frame.current?.contentWindow?.postMessage(place, location.origin);
    };
    const hear = ({ source, data }: MessageEvent<Outcome>): void => {
      if (source !== frame.current?.contentWindow) return;
      other.value = data;
      tell();
    };
    addEventListener('message', hear);
    const settling = setInterval(tell, settleMs);
    const stop = playback.moved.subscribe(tell);
    return () => {
      removeEventListener('message', hear);
      clearInterval(settling);
      stop();
    };
  }, [run]);

  return (
    <div class="compared">
      <figure>
        <figcaption>{names.value[0]}</figcaption>
        <Seen />
      </figure>
      <figure>
        <figcaption>{names.value[1]}</figcaption>
        <iframe ref={frame} title={`The other run: ${names.value[1]}`} />
      </figure>
    </div>
  );
}

export function Compared() {
  const [one, two] = [outcome.value, other.value];
  const rows =
    one === undefined || two === undefined
      ? []
      : rowsOf([
          [names.value[0], one.figures],
          [names.value[1], two.figures],
        ]);
  const [titles = [], ...told] = rows;
  // What is to be seen stands first: verdicts that differ, then numbers.
  const place = ([, a = '', b = '']: readonly string[]): number => (a === b ? 2 : /[a-z]/.test(a + b) ? 0 : 1);
  return (
    <section class="panel comparison" aria-label="Compared" tabIndex={0} ref={useFocus()}>
      <p>
        The same seed and the same faults; what they come to differs from the first other message on.{' '}
        <button
          type="button"
          onClick={() => {
            beside.value = undefined;
          }}
        >
          Back to one run
        </button>
      </p>
      <table>
        <thead>
          <tr>
            {titles.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {told
            .toSorted((one, other) => place(one) - place(other))
            .map(([what = '', a, b]) => (
              <tr key={what} class={a === b ? 'soft' : ''}>
                <th scope="row">{what}</th>
                <td>{a}</td>
                <td>{b}</td>
              </tr>
            ))}
        </tbody>
      </table>
    </section>
  );
}
