/** The dialog that gives the report of a program, and the program itself. */
import type { SheetTask } from '../../../../shared/teaching/exercises/examples.ts';
import { download } from '../../components/input/download.ts';
import { RecordDialog } from '../../coursework/lab-record/record-dialog.tsx';
import { type Work, writeAssignmentEntry, writeQuestionEntry } from '../../coursework/lab-record/record-entries.ts';
import { questionOf } from '../../coursework/lab-record/sheet.ts';

interface Props {
  readonly work: Work;
  /** The task of the lab sheet on whose numbers the program runs. */
  readonly task: SheetTask | undefined;
  readonly onClose: () => void;
}

export function CodeReport({ work, task, onClose }: Props) {
  const { name, text } = work.program.main;
  const write = (signal: AbortSignal) =>
    task === undefined ? writeAssignmentEntry(work, signal) : writeQuestionEntry(questionOf(task), work, signal);
  return (
    <RecordDialog writers={[write]} usesSheet={task !== undefined} onClose={onClose}>
      <p>
        <b>Hand in your program’s file too.</b>{' '}
        <button type="button" onClick={() => download(text, name, 'application/octet-stream')}>
          Save {name}
        </button>
      </p>
    </RecordDialog>
  );
}
