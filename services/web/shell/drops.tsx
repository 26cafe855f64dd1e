/** Opens a file that is dropped on the page, or says what to do with it. A view can take a file first. */
import { render } from 'preact';
import { formatAll } from '../../../shared/core/text/plural.ts';
import { listenToDrops } from '../components/input/drops.ts';
import { exerciseText, hidesCluster, openExercise, openView, view } from '../data/state/model.ts';
import { droppedWork } from '../data/storage/dropped-work.ts';

function showAdvice(files: readonly File[], advice: string): void {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  dialog.className = 'ask';
  dialog.ariaLabel = `${formatAll(files.map(({ name }) => name))} ${files.length === 1 ? 'was' : 'were'} not opened`;
  dialog.addEventListener('close', () => dialog.remove());
  render(
    <form method="dialog">
      <h2>{dialog.ariaLabel}</h2>
      <p>{advice}</p>
      <div class="answers">
        <button type="submit">Close</button>
      </div>
    </form>,
    dialog,
  );
  dialog.showModal();
}

function nameOthers(files: readonly File[], opened: File): void {
  const others = files.filter((file) => file !== opened);
  if (others.length > 0) showAdvice(others, `The page opens only ${opened.name}. Drop other files separately.`);
}

function openWork(files: readonly File[]): void {
  const [zip, second] = files.filter(({ name }) => /\.zip$/i.test(name));
  if (second !== undefined) {
    showAdvice(files, 'You dropped several zip files. Drop one at a time.');
    return;
  }
  droppedWork.value = zip;
  if (view.peek() === 'exercises') openExercise('');
  else exerciseText.value = '';
  openView('exercises');
  nameOthers(files, zip as File);
}

const packAgain = 'compress its folder into a zip file and drop it here';
const advice = {
  folder: `It is a folder. To open saved work, ${packAgain}. To open a lecturer’s assignment, press “Open an assignment” in Code.`,
  program: `To use a program, open Code, and drop the file there. To open saved work, ${packAgain}.`,
  part: `It is only part of your saved work. To open the work, ${packAgain}.`,
  run: 'This page shows a live cluster. To open a scenario or a history, open a simulation from Scenarios and drop the file there.',
  other: 'This page opens the zip file from “Save my work”, a scenario, a saved run or a history.',
} as const;

/** `openRun` opens a scenario, a saved run or a history. The page of a live cluster has none. */
export function handleDrops(openRun?: (file: File) => Promise<void>): void {
  listenToDrops(/\.zip$/i, openWork);
  const handleDrop = (event: DragEvent): void => {
    const files = [...(event.dataTransfer?.files ?? [])];
    const [file] = files;
    if (file === undefined) return;
    event.preventDefault();
    // The editor would insert the file into the program.
    event.stopPropagation();
    const isRun = /\.(?:jsonl?|ya?ml)$/i.test(file.name);
    // A history may have any other name, so the cluster's views try to read all other files.
    const isDocument = /\.(?:html|pdf|docx?|odt|png|jpe?g|7z|rar)$/i.test(file.name);
    if (event.dataTransfer?.items[0]?.webkitGetAsEntry()?.isDirectory) showAdvice(files, advice.folder);
    else if (files.some(({ name }) => /^\.?lockstep-work\.json$/.test(name))) showAdvice(files, advice.part);
    else if (/\.(?:py|m?js)$/i.test(file.name)) showAdvice(files, advice.program);
    else if (openRun === undefined) showAdvice(files, isRun ? advice.run : advice.other);
    else if (isRun || (!hidesCluster.peek() && !isDocument)) {
      // Such a view would show neither the run nor its errors.
      if (hidesCluster.peek()) openView('room');
      void openRun(file);
      nameOthers(files, file);
    } else showAdvice(files, advice.other);
  };
  document.addEventListener('drop', handleDrop, true);
}
