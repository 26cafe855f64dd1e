/** The tab at the printed address that receives the work from `localhost`, and opens it as saved work. */
import { signal } from '@preact/signals';
import { render } from 'preact';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import type { SheetTask } from '../../../../shared/teaching/exercises/examples.ts';
import { download } from '../../components/input/download.ts';
import { stores } from '../../coursework/lab-record/sheet.ts';
import { type Opening, storeWork } from '../../coursework/saved-work/stored-work.ts';
import { readWorkZip } from '../../coursework/saved-work/zip-reader.ts';
import type { SavedWork } from '../../coursework/saved-work/zip-writer.ts';
import { mergeNotes } from '../../data/storage/merge-notes.ts';
import { storage } from '../../data/storage/storage.ts';
import { notesKey, tabKeys } from '../../data/storage/stored-data.ts';
import { hasOtherWork, localhostWords, OpenDialog } from '../../views/exercises/open-dialog.tsx';
import { SaveButton } from '../../views/exercises/work-buttons.tsx';
import { type FromLocalhost, listenTo, type Parcel, type ToLocalhost } from './messages.ts';

/** `kept` are the tasks whose numbers from `localhost` were not opened. */
type Status =
  | { readonly is: 'waiting' }
  | { readonly is: 'asking'; readonly parcel: Parcel; readonly work: SavedWork }
  | { readonly is: 'failed'; readonly parcel: Parcel }
  | { readonly is: 'stored' | 'removed'; readonly parcel: Parcel; readonly kept: readonly SheetTask[] };

const status = signal<Status>({ is: 'waiting' });
const source = Object.assign(new URL(location.origin), { hostname: 'localhost' });
const zipName = 'Lab programs from localhost.zip';

const send = (message: ToLocalhost): void => opener?.postMessage(message, source.origin);
const saveZip = ({ zip }: Parcel): void => download(zip, zipName, 'application/zip');

function goOn({ search = '', hash = '' }: Partial<Parcel> = {}): void {
  location.replace(Object.assign(new URL(location.href), { search, hash }));
}

/** Returns whether the browser has taken the texts. */
function storeTexts({ notes, tabTexts }: Parcel): boolean {
  const hasTabTexts = tabKeys.every((key) => tabTexts[key] === undefined || storage.tab.write(key, tabTexts[key]));
  if (notes === undefined) return hasTabTexts;
  const merged = mergeNotes(storage.browser.read(notesKey), notes);
  return merged !== undefined && storage.browser.tryWrite(notesKey, merged) && hasTabTexts;
}

function store(parcel: Parcel, work: SavedWork, opening: Opening, taken?: readonly SheetTask[]): void {
  const kept = storeWork(stores, work, opening, taken);
  const isWhole =
    storeTexts(parcel) &&
    work.problems === undefined &&
    storage.browser.unsavedKeys().length === 0 &&
    !stores.remembered.hasUnsaved();
  status.value = isWhole ? { is: 'stored', parcel, kept } : { is: 'failed', parcel };
  if (!isWhole) return;
  if (kept.length > 0) saveZip(parcel);
  send({ is: 'stored' });
}

async function receive(parcel: Parcel): Promise<void> {
  const work = await readWorkZip(new Blob([parcel.zip]));
  if ('refusal' in work) status.value = { is: 'failed', parcel };
  else if (hasOtherWork(work)) status.value = { is: 'asking', parcel, work };
  else store(parcel, work, 'keep');
}

function handleMessage(message: FromLocalhost): void {
  const now = status.peek();
  if (message.is === 'work') void receive(message);
  else if (now.is === 'stored' && now.kept.length === 0) goOn(now.parcel);
  else if (now.is === 'stored') status.value = { ...now, is: 'removed' };
}

const sentences = {
  waiting: `Waiting for your work from the tab at ${source.host}…`,
  failed: `Not all of your work could be stored at this address, so it stays at ${source.host}.`,
  stored: `Your work is here. Waiting for the other tab to remove its copy… If you have closed that tab, open ${source.host} and move your work again.`,
  removed: 'Your work is here.',
} as const;

function Arrival() {
  const now = status.value;
  if (now.is === 'asking')
    return (
      <OpenDialog
        key={now}
        title={`Move your work from ${source.host}?`}
        words={localhostWords}
        work={now.work}
        onOpen={(opening, taken) => store(now.parcel, now.work, opening, taken)}
        onClose={() => status.peek() === now && close()}
      >
        <SaveButton label="Save this address’s work first" />
      </OpenDialog>
    );
  return (
    <div class="waiting">
      <p role="status">{sentences[now.is]}</p>
      {'kept' in now && now.kept.length > 0 && (
        <p>
          The numbers that {source.host} had for {formatAll(now.kept.map(({ number }) => number))} are in your
          downloads, in “{zipName}”.{' '}
          <button type="button" onClick={() => saveZip(now.parcel)}>
            Save it again
          </button>
        </p>
      )}
      <p>
        <button type="button" onClick={() => goOn('parcel' in now ? now.parcel : {})}>
          Continue
        </button>
      </p>
    </div>
  );
}

export function receiveWork(app: HTMLElement): void {
  if (opener === null) {
    goOn();
    return;
  }
  render(<Arrival />, app);
  listenTo(opener, source.origin, handleMessage);
  send({ is: 'ready' });
}
