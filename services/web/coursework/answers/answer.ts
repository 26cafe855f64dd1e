/** Answers a question as `lockstep exercise` does. */

import { drawDiagram } from '../../../../shared/teaching/exercises/diagram.ts';
import type { Flag } from '../../../../shared/teaching/exercises/fields.ts';
import { calculations, exercises, formatCommand, isCalculation } from '../../../../shared/teaching/exercises/index.ts';
import { InputError } from '../../../../shared/teaching/exercises/reader/form.ts';
import { type WorkedAnswer, writeWorkedAnswer } from '../../../../shared/teaching/exercises/report.ts';
import { describeMistake } from '../../../../shared/teaching/exercises/sentences/mistakes.ts';
import { chooseReadings } from '../../../../shared/teaching/exercises/sentences/readings.ts';
import { describeRemark, type Remark } from '../../../../shared/teaching/exercises/sentences/remarks.ts';
import { labelVoice } from '../../../../shared/teaching/exercises/sentences/voice.ts';
import { simulateTask } from '../../../../shared/teaching/exercises/simulate.ts';
import type { Solution } from '../../../../shared/teaching/exercises/types.ts';
import type { ExerciseUrl } from '../../../../shared/teaching/exercises/url.ts';

export type Question = Pick<ExerciseUrl, 'exercise' | 'input'>;

export interface Answered extends Pick<Solution, 'input' | 'summary' | 'lines' | 'blocks'> {
  readonly is: 'answered';
  readonly difference: string;
  /** For each list that was assumed, or is not read just as it was typed. */
  readonly readings: Solution['readings'];
  /** The text is empty if the reading says it all. */
  readonly remarks: readonly (Pick<Remark, 'flag' | 'kind'> & { readonly text: string })[];
  /** In the colours of the page. */
  readonly svg: string | undefined;
  /** Set if only the report has the diagram. */
  readonly isDiagramLarge: boolean;
  readonly worked: WorkedAnswer;
  /** The command that gives this answer. */
  readonly command: string;
  /** A calculation has none. */
  readonly runtime: string | undefined;
}

export type Reply =
  | Answered
  | { readonly is: 'refused'; readonly flag: Flag; readonly reason: string }
  | { readonly is: 'failed'; readonly reason: string; readonly cause?: 'download' };

/** About 1,000 messages. Laying out more would block the page while the student types. */
const maxDrawnEvents = 2_000;

export function answerQuestion({ exercise: name, input: typed }: Question): Reply {
  const voice = labelVoice(name);
  try {
    const solution = isCalculation(name)
      ? calculations[name].solve(typed)
      : simulateTask(exercises[name].prepare(typed, false));
    const { input, remarks, summary, blocks, diagram } = solution;
    const isDiagramLarge = diagram?.kind === 'run' && diagram.events.length > maxDrawnEvents;
    const description = { ...exercises, ...calculations }[name];
    return {
      is: 'answered',
      input,
      summary,
      lines: solution.workedLines ?? solution.lines,
      blocks,
      difference: description.difference,
      readings: chooseReadings(solution.readings, remarks, typed),
      remarks: remarks.map((remark) => ({
        flag: remark.flag,
        kind: remark.kind,
        text: describeRemark(remark, voice, 'field'),
      })),
      isDiagramLarge,
      svg: isDiagramLarge ? undefined : diagram && drawDiagram(diagram, (colour) => `var(--${colour})`),
      worked: writeWorkedAnswer(description, solution),
      command: formatCommand(name, input),
      runtime: isCalculation(name) ? undefined : 'in the simulator',
    };
  } catch (error) {
    if (error instanceof InputError)
      return { is: 'refused', flag: error.mistake.flag, reason: describeMistake(error.mistake, voice) };
    return { is: 'failed', reason: `Lockstep could not answer this question. ${String(error)}` };
  }
}
