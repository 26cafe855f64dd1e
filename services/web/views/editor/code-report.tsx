/** The dialog that gives the report of a check, and the program that was checked. */
import { download } from '../../components/input/download.ts';
import { ReportDialog } from '../../components/panels/report-dialog.tsx';
import { type Check, isRunning } from './checker.ts';

export function CodeReport({ check, onClose }: { readonly check: Check; readonly onClose: () => void }) {
  const { request, report, passedRuns } = check;
  const { name, text } = request.program.main;
  const outcome =
    report === undefined
      ? 'There is no report, because the check did not finish. Close this window to see why.'
      : `Stages passed: ${passedRuns.length} of ${request.assignment.stages.length}.`;
  return (
    <ReportDialog report={report} fileName={`${request.assignment.name}.html`} onClose={onClose}>
      <p role="status">{isRunning(check) ? 'Checking every stage…' : outcome}</p>
      <p>
        <b>Hand in your program’s file too.</b>{' '}
        <button type="button" onClick={() => download(text, name, 'application/octet-stream')}>
          Save {name}
        </button>
      </p>
    </ReportDialog>
  );
}
