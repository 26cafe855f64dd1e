import { expect, it } from 'vitest';
import { createDrafts } from '../../../../../services/web/coursework/programs/drafts.ts';
import { keepNewest, readEntries } from '../../../../../services/web/coursework/programs/entries.ts';
import { pageOn, storageOf } from '../../../../helpers/unit/storage.ts';

it('keeps the eight newest assignments, and each older one that has a program', () => {
  const drafts = createDrafts(pageOn(storageOf()).browser);
  for (const key of [`folder.j.${'0'.repeat(16)}.python`, 'k.python']) drafts.save(key, 'A', undefined);
  const entries = [...'abacdefghijk'].map((name) => ({ name, value: `1.${name}` }));
  expect(keepNewest(drafts, entries).map(({ name }) => name)).toEqual([...'abcdefghj']);
});

it.each([
  ['{', []],
  ['[null, {"name":"a"}, {"value":"b"}, {"name":"a","value":"b"}]', [{ name: 'a', value: 'b' }]],
])('reads what is whole of the list %s', (text, entries) => {
  const { browser } = pageOn(storageOf(new Map([['lockstep.code.opened', text]])));
  expect(readEntries(createDrafts(browser))).toEqual(entries);
});
