/** Sends a page at `localhost` to the printed address. If it has work, it offers to take that along. */
import { render } from 'preact';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import { signature } from '../../components/panels/report-dialog.tsx';
import { FormDialog } from '../../components/widgets/form-dialog.tsx';
import { listUnreadable, stores } from '../../coursework/lab-record/sheet.ts';
import { readEntries } from '../../coursework/programs/entries.ts';
import { recoverFileNames } from '../../coursework/saved-work/programs.ts';
import { collectWork, listWork } from '../../coursework/saved-work/stored-work.ts';
import { writeWorkZip } from '../../coursework/saved-work/zip-writer.ts';
import { arrivalQuery } from '../../data/connection/printed-address.ts';
import { forgetToken, withToken } from '../../data/connection/token.ts';
import { listNotedRuns } from '../../data/storage/merge-notes.ts';
import { storage } from '../../data/storage/storage.ts';
import { notesKey, tabKeys } from '../../data/storage/stored-data.ts';
import { type FromLocalhost, listenTo, type ToLocalhost } from './messages.ts';

/** A tab asks only once, although each lesson loads the page again. */
const staysKey = 'lockstep.stays';

function collectAll() {
  storage.catchUp();
  return {
    work: { ...collectWork(stores), assignments: readEntries(stores.drafts) },
    notes: storage.browser.read(notesKey),
    tabTexts: Object.fromEntries(tabKeys.map((key) => [key, storage.tab.read(key)])),
  };
}

function listAll(): readonly string[] {
  const { work, notes, tabTexts } = collectAll();
  const hasName = Object.values(signature.value).some((text) => text.trim() !== '');
  const hasNotes = listNotedRuns(notes)?.length !== 0 || tabTexts[notesKey] !== undefined;
  return [
    ...listWork(work),
    ...new Set(work.assignments.map(({ name }) => `the assignment “${name}”`)),
    ...(hasNotes ? ['the notes of your report'] : []),
    ...(hasName ? ['your name'] : []),
  ];
}

function goTo(printedUrl: string): void {
  const url = printedUrl + location.search + withToken(location.hash);
  // On a later visit it might replace a newer token.
  forgetToken();
  // Back must not return to a page that leaves again.
  location.replace(url);
}

function handOver(tab: Window, printedUrl: string): void {
  const { origin } = new URL(printedUrl);
  const send = (message: FromLocalhost): void => tab.postMessage(message, origin);
  let sent: string | undefined;
  async function sendWork(): Promise<void> {
    await recoverFileNames(stores.drafts);
    const all = collectAll();
    const { work, ...texts } = all;
    const zip = await writeWorkZip(work);
    sent = JSON.stringify(all);
    send({ is: 'work', zip, ...texts, search: location.search, hash: withToken(location.hash) });
  }
  listenTo<ToLocalhost>(tab, origin, ({ is }) => {
    // The student may have gone on working here while the other tab waited for an answer.
    if (is !== 'stored' || sent !== JSON.stringify(collectAll())) return void sendWork();
    storage.removeWork();
    send({ is: 'removed' });
    goTo(printedUrl);
  });
}

function offerMove(printedUrl: string, isBlocked = false): void {
  const root = document.body.appendChild(document.createElement('div'));
  const { host } = new URL(printedUrl);
  let isCancelled = true;
  function move(): void {
    isCancelled = false;
    const tab = open(printedUrl + arrivalQuery);
    if (tab === null) offerMove(printedUrl, true);
    else handOver(tab, printedUrl);
  }
  function close(): void {
    if (isCancelled) storage.tab.write(staysKey, 'yes');
    render(null, root);
    root.remove();
  }
  render(
    <FormDialog title={`Move your work to ${host}?`} submitLabel="Move my work" submit={move} onClose={close}>
      <p>
        Lockstep’s address is {host}, and your browser keeps separate work for each address. At {location.host} you have{' '}
        <b>{formatAll(listAll())}</b>.
      </p>
      {isBlocked && <p role="alert">Your browser has blocked the new tab. Allow pop-ups for this page.</p>}
    </FormDialog>,
    root,
  );
}

/** Returns whether the page is leaving. */
export function leaveLocalhost(printedUrl: string): boolean {
  // What this release cannot read, it cannot move either.
  if (listUnreadable().length > 0 || listNotedRuns(storage.browser.read(notesKey)) === undefined) return false;
  const isLeaving = listAll().length === 0;
  if (isLeaving) goTo(printedUrl);
  else if (storage.tab.read(staysKey) === undefined) offerMove(printedUrl);
  return isLeaving;
}
