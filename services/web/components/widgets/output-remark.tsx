/** The remark on what a program has printed, after a check and in the dialog of a record. */
import type { OutputRemark } from '../../../../shared/teaching/exercises/record.ts';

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
