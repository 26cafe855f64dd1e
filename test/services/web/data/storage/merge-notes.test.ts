import { expect, it } from 'vitest';
import { listNotedRuns, mergeNotes } from '../../../../../services/web/data/storage/merge-notes.ts';
import { notesOf } from '../../../../../services/web/data/storage/notes.ts';
import { notesKey } from '../../../../../services/web/data/storage/stored-data.ts';
import { pageOn, storageOf } from '../../../../helpers/unit/storage.ts';

const [first, second] = [1, 2].map((fromUs) => ({ kind: 'election', fromUs }));

it('keeps every note and choice of both sides, also when it is repeated', () => {
  const [own, other] = [pageOn(storageOf()), pageOn(storageOf())];
  notesOf(own, 'both').writeNote(first, 'own');
  notesOf(other, 'both').writeNote(first, 'other');
  notesOf(other, 'both').include(second, false);
  notesOf(other, 'one').writeNote(second, 'alone');
  const otherText = other.browser.read(notesKey);
  own.browser.write(notesKey, mergeNotes(mergeNotes(own.browser.read(notesKey), otherText), otherText));
  expect(notesOf(own, 'both').noteOf(first)).toBe('own\n\nother');
  expect(notesOf(own, 'both').isLeftOut(second)).toBe(true);
  expect(notesOf(own, 'one').noteOf(second)).toBe('alone');
});

it('does not count a note that was deleted', () => {
  const page = pageOn(storageOf());
  for (const text of ['note', '']) notesOf(page, 'run').writeNote(first, text);
  expect(listNotedRuns(page.browser.read(notesKey))).toEqual([]);
});

it('does not write over the notes of a later version', () => expect(mergeNotes('{"version":99}', '')).toBeUndefined());
