import { expect, it } from 'vitest';
import { maxRuns } from '../../../../../services/console/runs/run-folder.ts';
import { hasNotes, notesOf } from '../../../../../services/web/data/storage/notes.ts';
import { pageOn, storageOf } from '../../../../helpers/unit/storage.ts';

const election = { kind: 'election', fromUs: 6_880_000 };
const [crash, otherCrash] = [4, 5].map((node) => ({ kind: 'crash', fromUs: 6_000_000, node }));
const choicesIn = (notes) => [notes.noteOf(election), notes.isLeftOut(crash), notes.isLeftOut(otherCrash)];
const none = ['', false, false];

function choose(notes) {
  notes.writeNote(election, '4 < 5');
  notes.include(crash, false);
}

it('keeps notes and left-out episodes with their run, also for a new tab, until the work is removed', () => {
  const local = storageOf();
  choose(notesOf(pageOn(local), 'first'));
  notesOf(pageOn(local), 'second').include(otherCrash, true);
  const tab = pageOn(local);
  expect(['first', 'second'].map((id) => choicesIn(notesOf(tab, id)))).toEqual([['4 < 5', true, false], none]);
  notesOf(tab, 'first').include(crash, true);
  expect([notesOf(tab, 'first').isLeftOut(crash), hasNotes(tab)]).toEqual([false, true]);
  pageOn(local).removeWork();
  expect([choicesIn(notesOf(tab, 'first')), hasNotes(tab)]).toEqual([none, false]);
});

it('takes over the notes that 0.15.0 left in the tab', () => {
  const old = '{"format":"lockstep-notes","version":1,"notes":{"election 6880000":"old"}}';
  const local = storageOf();
  notesOf(pageOn(local, storageOf(new Map([['lockstep.notes', old]]))), 'first').include(crash, false);
  expect(choicesIn(notesOf(pageOn(local), 'first'))).toEqual(['old', true, false]);
});

it('keeps the 50 runs that were changed last', () => {
  const page = pageOn(storageOf());
  for (const id of [0, 1, 0, ...Array.from({ length: 49 }, (_, i) => i + 2)]) choose(notesOf(page, `${id}`));
  expect(['0', '1', '2'].map((id) => notesOf(page, id).noteOf(election))).toEqual(['4 < 5', '', '4 < 5']);
});

it('keeps the notes of as many runs as the console stores', () => {
  const page = pageOn(storageOf());
  for (let id = 0; id < maxRuns; id += 1) choose(notesOf(page, `${id}`));
  expect(notesOf(page, '0').noteOf(election)).toBe('4 < 5');
});

it.each(['{', 'null', '{"version":2,"runs":[7,{"id":"first"}]}'])('starts again if it finds %s', (text) => {
  const notes = notesOf(pageOn(storageOf(new Map([['lockstep.notes', text]]))), 'first');
  expect(choicesIn(notes)).toEqual(none);
  choose(notes);
  expect(choicesIn(notes)).toEqual(['4 < 5', true, false]);
});

it('works on without a change to what a later version has stored', () => {
  const later = '{"format":"lockstep-notes","version":3}';
  const local = storageOf(new Map([['lockstep.notes', later]]));
  const notes = notesOf(pageOn(local), 'first');
  choose(notes);
  expect([choicesIn(notes), local.getItem('lockstep.notes')]).toEqual([['4 < 5', true, false], later]);
});
