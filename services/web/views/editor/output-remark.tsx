/** The remark on what a program has printed, after a check and in the dialog of a record. */
import { nameOf } from '../../../../shared/teaching/assignments/text.ts';
import { remarkOnOldClock } from '../../../../shared/teaching/exercises/program/old-clock.ts';
import type { OutputRemark } from '../../../../shared/teaching/exercises/record.ts';
import type { Language, PassedRun } from './worker/messages.ts';

export function findOutputRemark(runs: readonly PassedRun[], language: Language): OutputRemark | undefined {
  const setting = { language, zoneUs: -new Date(0).getTimezoneOffset() * 60e6 };
  return runs
    .map(({ run, steps }) =>
      remarkOnOldClock(steps, new Map(run.scenario.nodes.map(({ id }) => [id, nameOf(id)])), setting),
    )
    .find((remark) => remark !== undefined);
}

interface Props {
  readonly remark: OutputRemark;
  /** Names the program, if there are several. */
  readonly name?: string | undefined;
}

export const OutputRemarkBox = ({ remark: { fact, advice, code }, name }: Props) => (
  <div class="error-box warn output-remark" role="alert">
    <p>
      {name !== undefined && <b>{name}: </b>}
      {fact}
    </p>
    <p>
      <strong>Advice:</strong> {advice}
    </p>
    <code translate={false}>{code}</code>
  </div>
);
