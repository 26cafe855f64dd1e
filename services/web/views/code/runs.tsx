/** Shows a run of the user's program: the one that failed, or one of each stage if all have passed. */

import { useSignal } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { release } from '../../../../shared/core/release.ts';
import type { TrueTime } from '../../../../shared/core/time.ts';
import { writeHistory } from '../../../../shared/histories/file/history.ts';
import { scenarioRunRecord } from '../../../../shared/histories/file/run-record.ts';
import { diagramSpan } from '../../../../shared/teaching/assignments/diagram-span.ts';
import type { Failure, ShownRun, Trial } from '../../../../shared/teaching/assignments/types.ts';
import { Select } from '../../components/widgets/select.tsx';
import type { PassedRun } from '../../coursework/program-runner/messages.ts';
import { fitDiagram } from '../../data/state/diagram-span.ts';
import { openView, store } from '../../data/state/model.ts';
import { isSimulated } from '../../data/state/simulated.ts';
import { FailureDiagram, PassedDiagram } from './diagram.tsx';
import { formatPrinted } from './printed.ts';
import { LetteredSteps, Trace } from './trace.tsx';

const Printed = ({ lines }: { readonly lines: readonly string[] }) => (
  <pre tabIndex={0} class="printed-lines">
    {lines.map((line, i) => (
      <span key={i}>{i < lines.length - 1 ? `${line}\n` : line}</span>
    ))}
  </pre>
);

export function FailureDetails({ failure }: { readonly failure: Failure }) {
  const { output, trace, steps, trial } = failure;
  return (
    <>
      {output !== '' && (
        <pre tabIndex={0} class="output">
          {output}
        </pre>
      )}
      <LetteredSteps failure={failure} />
      {steps.length > 0 && <FailureDiagram failure={failure} />}
      {trace.length > 0 && (
        <>
          <div class="code-actions">
            <h2>Trace</h2>
            <OpenRun shown={failure} trial={trial} name="failure" />
          </div>
          <Trace failure={failure} />
        </>
      )}
    </>
  );
}

export function PassedRuns({ runs }: { readonly runs: readonly PassedRun[] }) {
  const stage = useSignal<string | undefined>(undefined);
  const passed = runs.find(({ trial }) => trial.stage === stage.value) ?? runs[0];
  if (passed === undefined) return null;
  const stages = runs.map(({ trial }) => trial.stage);
  return (
    <>
      <label class="code-actions">
        <b>Watch a run of the stage</b>
        <Select options={stages} value={passed.trial.stage} onChange={(name) => (stage.value = name)} />
      </label>
      <PassedDetails key={passed.trial.stage} passed={passed} />
    </>
  );
}

/** The Cluster view opens at the last steps within this time after the first fault or request. */
const reactionUs = 3_000_000;

function PassedDetails({ passed }: { readonly passed: PassedRun }) {
  const { trial, run } = passed;
  const { scenario } = run;
  const shown = useMemo((): ShownRun => {
    const steps = passed.steps.filter(({ input, actions }) => input.type !== 'trust' || actions.length > 0);
    return { run, scenario, steps, at: scenario.span as number as TrueTime, inputs: [], nodes: [] };
  }, [passed]);
  // The start is the same in most stages. What a stage is about begins with its first fault or request.
  const [focusUs = shown.steps.find(({ actions }) => actions.some(({ type }) => type === 'send'))?.at ?? 0] =
    scenario.timeline.flatMap(({ at }): number[] => (at > 0 ? [at] : [])).toSorted((a, b) => a - b);
  const printed = formatPrinted(shown.steps);
  return (
    <>
      <p class="soft">{trial.description}</p>
      <PassedDiagram shown={shown} focusUs={focusUs} />
      <div class="code-actions">
        <h2>Output</h2>
        <OpenRun
          shown={{ ...shown, at: Math.min(shown.at, focusUs + reactionUs) as TrueTime }}
          trial={trial}
          name={trial.stage}
        />
      </div>
      {printed.length === 0 ? (
        <p class="soft">Your program printed nothing in this run.</p>
      ) : (
        <Printed lines={printed} />
      )}
    </>
  );
}

interface OpenProps {
  readonly shown: ShownRun;
  readonly trial: Trial;
  /** Follows the name of the assignment in the name of the file. */
  readonly name: string;
}

/** A page that shows a live cluster cannot play another run. */
const OpenRun = (props: OpenProps) =>
  isSimulated ? (
    <button type="button" onClick={() => void openRun(props)}>
      Open this run in the Cluster view
    </button>
  ) : null;

const layers = { clock: 'clock', logical: 'clock', election: 'election', mutex: 'lock' } as const;

async function openRun({ shown, trial, name }: OpenProps): Promise<void> {
  const { run } = shown;
  const record = scenarioRunRecord(
    run,
    { expectations: [] },
    { release, runtime: 'simulator', seed: run.scenario.seed },
  );
  const text = writeHistory({ run: record }, run.history);
  const fileName = `${trial.assignment}-${name}.jsonl`;
  const { fromUs, untilUs: toUs } = diagramSpan(shown);
  const { workload } = trial.rules;
  const { openFile } = await import('../../data/simulation/source.ts');
  await openFile(new File([text], fileName), () => {
    store.playback.seek(toUs);
    fitDiagram({ fromUs, toUs }, [layers[workload]]);
  });
  openView('room');
}
