/** The progress and the result of a check: the stages, one sentence, and a run to look at. */

import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Position } from '../../../../shared/runtime/program/process.ts';
import type { Assignment } from '../../../../shared/teaching/assignments/types.ts';
import { statusIcons } from '../../components/widgets/icons.tsx';
import { LoadFailure } from '../../components/widgets/load-failure.tsx';
import { OutputRemarkBox } from '../../components/widgets/output-remark.tsx';
import type { Check } from '../../coursework/programs/checker.ts';
import { inLockstepFolder } from '../../text/commands.ts';
import { pythonCommand } from '../../text/platform.ts';
import { errorLineOf } from './error-line.ts';
import { Finding } from './finding.tsx';
import { findOutputRemark } from './output-remark.ts';
import { FailureDetails, PassedRuns } from './runs.tsx';

interface Props {
  readonly assignment: Assignment;
  /** What `lockstep check` calls the assignment in the folder of the download. */
  readonly argument: string;
  /** The task as Markdown, with the names of the program's language. */
  readonly task: string;
  readonly check: Check | undefined;
  readonly goToLine: (line: number) => void;
  readonly retry: () => void;
}

export function Result({ assignment, argument, task, check, goToLine, retry }: Props) {
  const status = check?.status;
  const failure = status?.is === 'failed' ? status.failure : undefined;
  const line = check && failure && errorLineOf(failure.output, check.request.program.main.name);
  const [tone, sentence] = summarise(assignment, argument, task, check, retry);
  const remark = useMemo(
    () =>
      check?.status.is === 'passed' ? findOutputRemark(check.passedRuns, check.request.program.language) : undefined,
    [status],
  );
  return (
    <>
      <Stages assignment={assignment} check={check} />
      <div class={`error-box ${tone}`} role="status">
        <div>{sentence}</div>
        {line !== undefined && (
          <button type="button" onClick={() => goToLine(line)}>
            Go to line {line}
          </button>
        )}
      </div>
      {remark !== undefined && <OutputRemarkBox remark={remark} />}
      {failure !== undefined && <FailureDetails failure={failure} />}
      {status?.is === 'passed' && <PassedRuns runs={check?.passedRuns ?? []} />}
    </>
  );
}

type StageState = 'waiting' | 'running' | 'passed' | 'failed' | 'stopped';
const stageStyles: Readonly<Record<StageState, readonly [tone: string, symbol: string]>> = {
  waiting: ['plain', '○'],
  running: ['plain', '▸'],
  passed: ['good', '✓'],
  failed: ['bad', '✕'],
  stopped: ['warn', '■'],
};

function Stages({ assignment: { stages }, check }: Pick<Props, 'assignment' | 'check'>) {
  const { status, progress } = check ?? {};
  const current =
    check?.passedRuns.length === stages.length
      ? stages.length
      : stages.findIndex(({ name }) => name === progress?.trial.stage);
  const currentState =
    status?.is === 'running' ? 'running' : status?.is === 'stopped' || status?.is === 'error' ? 'stopped' : 'failed';
  return (
    <ol class="stages" aria-label="Stages">
      {stages.map(({ name, description, seeds }, i) => {
        const state = i < current ? 'passed' : i === current ? currentState : 'waiting';
        const passed = i < current ? seeds : i === current ? (progress?.passed ?? 0) : 0;
        const [tone, symbol] = stageStyles[state];
        return (
          <li key={name} class={tone} title={description}>
            <b>
              <span aria-hidden="true">{symbol}</span> {name}
            </b>
            <progress max={seeds} value={passed} aria-hidden="true" />
            {state === 'failed' ? 'failed' : state === 'waiting' ? 'not run' : `${passed}/${seeds} passed`}
          </li>
        );
      })}
    </ol>
  );
}

const describePosition = ({ node, step, input }: Position): string => `on n${node}, in step ${step} (${input})`;

function summarise(
  { stages }: Assignment,
  argument: string,
  task: string,
  check: Check | undefined,
  retry: () => void,
): readonly [tone: string, sentence: ComponentChildren] {
  if (check === undefined) return ['plain', 'Press Check to run your program in a simulated cluster.'];
  const { status, progress, request } = check;
  const stage = stages.find(({ name }) => name === progress?.trial.stage);
  switch (status.is) {
    case 'starting':
      return ['plain', 'Starting…'];
    case 'loading':
      return [
        'plain',
        <>
          Loading Python (14 MB). The next check starts faster.{' '}
          <span aria-hidden="true">{Math.floor(status.bytes / 1e6)} MB…</span>
        </>,
      ];
    case 'running':
      return ['plain', `Checking “${stage?.name}”. ${stage?.description}`];
    case 'shrinking':
      return ['plain', 'A run has failed. Looking for a shorter run with the same failure…'];
    case 'hung':
      return [
        'bad',
        `The program gave no answer ${describePosition(status.position)}, and was stopped. Look for an endless loop.`,
      ];
    case 'stopped':
      return [
        'warn',
        `You stopped the check${status.position === undefined ? '' : ` ${describePosition(status.position)}`}.`,
      ];
    case 'error':
      return [
        'warn',
        status.cause === 'download' ? (
          <LoadFailure key="failure" what={status.message} retry={retry} />
        ) : (
          status.message
        ),
      ];
    case 'passed': {
      const { language, main } = request.program;
      return [
        'good',
        <>
          <p class="passed-title">
            <statusIcons.good /> Your program passed all {stages.reduce((sum, { seeds }) => sum + seeds, 0)} runs.
          </p>
          <p>To hand it in, press Report. For the whole lab sheet, press Lab record in Exercises.</p>
          <details>
            <summary>Check it in a terminal</summary>
            <p class="soft">
              First install Lockstep. Press Download, and unpack the file {inLockstepFolder}. Then go to the folder with{' '}
              {main.name}, and type:
            </p>
            <code>
              npx lockstep check {argument} -- {language === 'python' ? pythonCommand : 'node'} {main.name}
            </code>
          </details>
        </>,
      ];
    }
    case 'failed':
      return [
        'bad',
        <Finding key="finding" failure={status.failure} task={task}>
          Stage “{stage?.name}”: {status.failure.trial.description}
        </Finding>,
      ];
  }
}
