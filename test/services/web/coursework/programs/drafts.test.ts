/** The stored programs, with pages that are told nothing of each other. */
import { expect, it } from 'vitest';
import { createDrafts } from '../../../../../services/web/coursework/programs/drafts.ts';
import { createStoredData } from '../../../../../services/web/data/storage/stored-data.ts';
import { pageOn, storageOf } from '../../../../helpers/unit/storage.ts';

const key = 'bully.python';
const refuse = () => {
  throw new Error('refused');
};
const textsOf = (drafts) => [drafts.read(key), ...drafts.otherTextsOf(key).map(({ text }) => text)];
function openTwo() {
  const local = storageOf();
  return [local, ...[0, 1].map(() => createDrafts(pageOn(local).browser))];
}

it.each([
  ['blocked', createStoredData(refuse, refuse)],
  ['full', pageOn(Object.assign(storageOf(new Map([[`lockstep.code.${key}`, 'older']])), { isFull: true }))],
])('reports storage that is %s, and holds the text until it is removed', (_, page) => {
  const drafts = createDrafts(page.browser);
  drafts.save(key, 'newer', drafts.read(key));
  expect([drafts.read(key), drafts.read('ring.python'), drafts.listUnsaved()]).toEqual(['newer', undefined, [key]]);
  page.removeWork();
  expect([drafts.listPrograms(), page.removals.value]).toEqual([[], 1]);
});

it('keeps a text that it has not seen, and no other', () => {
  const [, one, other] = openTwo();
  one.save(key, 'ONE', undefined);
  other.save(key, 'TWO', 'ONE');
  one.save(key, 'ONE a', 'ONE');
  one.save(key, 'ONE ab', 'ONE a');
  expect([textsOf(other), other.listPrograms()]).toEqual([['ONE ab', 'TWO'], [key]]);
});

it('keeps what another tab stored while its own text was unsaved', () => {
  const [local, one, other] = openTwo();
  local.isFull = true;
  one.save(key, 'ONE', undefined);
  local.isFull = false;
  other.save(key, 'TWO', undefined);
  one.save(key, 'ONE a', 'ONE');
  expect(textsOf(other)).toEqual(['ONE a', 'TWO']);
});

it('leaves a text in its place if there is no room for its copy', () => {
  const [local, one, other] = openTwo();
  other.save(key, 'TWO', undefined);
  local.setItem = (name, text) => (local.items.has(name) ? local.items.set(name, text) : refuse());
  one.save(key, 'ONE', undefined);
  expect([textsOf(other), textsOf(one), one.listUnsaved()]).toEqual([['TWO'], ['ONE'], [key]]);
});

it('sets a stored text aside only if its copy is stored', () => {
  const [local, one] = openTwo();
  one.save(key, 'ONE', undefined);
  local.isFull = true;
  expect([one.setAside(key, 'ONE'), textsOf(one), one.listUnsaved()]).toEqual([false, ['ONE'], []]);
  one.save(key, 'ONE a', 'ONE');
  expect([one.setAside(key, 'ONE a'), textsOf(one), one.listUnsaved()]).toEqual([true, ['ONE a', 'ONE a'], [key]]);
});

it('reports a program whose other text is not stored', () => {
  const [local, one] = openTwo();
  one.save(key, 'ONE', undefined);
  local.isFull = true;
  one.addOtherText(key, 'TWO');
  expect(one.listUnsaved()).toEqual([key]);
});

it.each([
  ['a key press', (drafts) => drafts.save(key, 'SECRET a', 'SECRET')],
  ['the end of a check', (drafts) => drafts.recordCheck(key, 'SECRET', true)],
  ['a copy', (drafts) => drafts.addOtherText(key, 'SECRET')],
])('%s in another tab does not bring removed work back', (_, act) => {
  const local = storageOf(new Map([['another-site', 'stays']]));
  const drafts = createDrafts(pageOn(local).browser);
  drafts.save(key, 'SECRET', undefined);
  drafts.recordCheck(key, 'SECRET', true);
  pageOn(local).removeWork();
  act(drafts);
  expect([...local.items.keys()]).toEqual(['another-site', 'lockstep.removal']);
});

it('removes the name from a tab that was at another page, but not a name that was typed since', () => {
  const [local, session] = [storageOf(), storageOf()];
  const cached = pageOn(local, session);
  cached.tab.write('lockstep.signature', 'Amal');
  pageOn(local).removeWork();
  const next = pageOn(local, session);
  expect(session.getItem('lockstep.signature')).toBeNull();
  next.tab.write('lockstep.signature', 'Bea');
  cached.catchUp();
  expect(cached.tab.read('lockstep.signature')).toBe('Bea');
});

it('knows which text has passed, until that text fails', () => {
  const [, drafts] = openTwo();
  const passed = () => ['A', 'B', ''].filter((text) => drafts.hasPassed(key, text));
  drafts.save(key, 'A', undefined);
  drafts.recordCheck(key, 'A', true);
  drafts.recordCheck(key, 'B', false);
  expect(passed()).toEqual(['A']);
  drafts.recordCheck(key, 'A', false);
  expect(passed()).toEqual([]);
});

it('offers the last program of an assignment to its corrected version, but not to itself', () => {
  const [, drafts] = openTwo();
  const [first, second] = ['a', 'b'].map((digit) => `folder.lab.${digit.repeat(16)}.python`);
  drafts.save(first, 'A', undefined);
  expect([first, second].map((own) => drafts.readNamesake('lab', 'python', own))).toEqual([undefined, 'A']);
  expect(drafts.readNamesake('lab', 'javascript', second)).toBeUndefined();
});

it("keeps the skeleton of a lecturer's assignment when saved work gives only the file name", () => {
  const [, drafts] = openTwo();
  const own = `folder.lab.${'a'.repeat(16)}.python`;
  for (const each of [key, own]) drafts.describe(each, 'old.py', 'pass');
  drafts.describe(own, 'new.py');
  expect([drafts.fileNameOf(key), drafts.fileNameOf(own), drafts.skeletonOf(own)]).toEqual([
    undefined,
    'new.py',
    'pass',
  ]);
});

it('has each other text once, and removes only the one that is chosen', () => {
  const [, drafts] = openTwo();
  drafts.hold(key, 'held');
  for (const text of ['A', 'B', 'A']) drafts.addOtherText(key, text);
  drafts.remove(drafts.otherTextsOf(key).find(({ text }) => text === 'A').key);
  expect(textsOf(drafts)).toEqual(['held', 'B']);
});

it('lists only its own programs, in the order of their names', () => {
  const [local, drafts] = openTwo();
  local.setItem('another.site..clock.python', 'A');
  for (const each of ['mutex.python', 'ring.java', 'ring.python.old']) drafts.save(each, 'A', undefined);
  drafts.addOtherText(key, 'A');
  expect(drafts.listPrograms()).toEqual([key, 'mutex.python']);
});
