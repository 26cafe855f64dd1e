/** The lab sheet in the list of exercises: each task with its numbers and its program, and what is handed in. */
import { useSignal } from '@preact/signals';
import { sheetTasks } from '../../../../shared/teaching/exercises/examples.ts';
import { ProgramLink, TaskLink } from './link.tsx';
import { RecordDialog } from './record-dialog.tsx';
import { writeQuestionEntry } from './record-entries.ts';
import { formatNumbers, loadWork, questionOf, remembered, sheetAssignments } from './sheet.ts';
import { WorkButtons } from './work-buttons.tsx';

const writers = sheetTasks.map(
  (task) => async (signal: AbortSignal) =>
    writeQuestionEntry(questionOf(task), await loadWork(task.exercise), signal, true),
);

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
      {isRecordOpen.value && (
        <RecordDialog
          writers={writers}
          usesSheet
          assignments={sheetAssignments}
          onClose={() => (isRecordOpen.value = false)}
        />
      )}
    </section>
  );
}
