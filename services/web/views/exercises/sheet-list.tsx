/** The lab sheet in the list of exercises: each task with its numbers and its program, and what is handed in. */
import { useSignal } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { sheetTasks } from '../../../../shared/teaching/exercises/examples.ts';
import { writeRunReport } from '../../../../shared/teaching/report/report.ts';
import { capturePageRun, choicesOf } from '../../components/report/page-run.ts';
import { ProgramLink, TaskLink } from '../../coursework/lab-record/link.tsx';
import { RecordDialog } from '../../coursework/lab-record/record-dialog.tsx';
import { writeQuestionEntry } from '../../coursework/lab-record/record-entries.ts';
import {
  formatNumbers,
  loadWork,
  questionOf,
  remembered,
  sheetAssignments,
} from '../../coursework/lab-record/sheet.ts';
import { WorkButtons } from './work-buttons.tsx';

const writers = sheetTasks.map(
  (task) => async (signal: AbortSignal) =>
    writeQuestionEntry(questionOf(task), await loadWork(task.exercise), signal, true),
);

function LabRecord({ onClose }: { readonly onClose: () => void }) {
  const run = useMemo(capturePageRun, []);
  const hasReport = useSignal(false);
  const writeMore = () => (run && hasReport.value ? [writeRunReport(run, choicesOf(run))] : []);
  return (
    <RecordDialog writers={writers} usesSheet assignments={sheetAssignments} writeMore={writeMore} onClose={onClose}>
      {run && (
        <label>
          <input type="checkbox" onChange={({ currentTarget }) => (hasReport.value = currentTarget.checked)} /> Include
          the report of the cluster’s run
        </label>
      )}
    </RecordDialog>
  );
}

export function SheetList() {
  const isRecordOpen = useSignal(false);
  return (
    <section class="sheet">
      <h2>The lab sheet</h2>
      <ul>
        {sheetTasks.map((task) => (
          <li key={task.task}>
            <TaskLink task={task}>
              <span class="soft">{task.number} </span>
              <span class="sheet-task">
                {task.title} <small>{formatNumbers(task, remembered.inputOf(task))}</small>
              </span>
            </TaskLink>
            <ProgramLink task={task} />
          </li>
        ))}
      </ul>
      <WorkButtons>
        <button type="button" class="onwards" onClick={() => (isRecordOpen.value = true)}>
          Lab record
        </button>
      </WorkButtons>
      {isRecordOpen.value && <LabRecord onClose={() => (isRecordOpen.value = false)} />}
    </section>
  );
}
