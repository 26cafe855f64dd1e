import { expect, it } from 'vitest';
import { createRemembered } from '../../../../../services/web/coursework/saved-work/remembered.ts';
import { sheetTasks } from '../../../../../shared/teaching/exercises/examples.ts';
import { pageOn, storageOf } from '../../../../helpers/unit/storage.ts';

const [cristian, berkeley] = sheetTasks;
const stored = (tasks, version = 1) => JSON.stringify({ format: 'lockstep-sheet', version, tasks });

function storageWith(text) {
  const storage = storageOf(new Map(text === undefined ? [] : [['lockstep.sheet', text]]));
  return Object.defineProperty(storage, 'text', { get: () => storage.getItem('lockstep.sheet') });
}

function open(storage) {
  const page = pageOn(storage);
  const remembered = createRemembered(page);
  return {
    ...page,
    ...remembered,
    remember: (task, input, seen = task.input) => remembered.remember(task, input, seen),
  };
}

it('writes version 1 with the text as it was typed, and keeps what another tab has changed', () => {
  const storage = storageWith();
  const [one, other] = [0, 1].map(() => open(storage));
  one.remember(cristian, { clients: ' A=oops\n' });
  other.remember(berkeley, { clocks: '' });
  expect(storage.text).toBe(stored({ 'example-1': { clients: ' A=oops\n' }, 'example-2': { clocks: '' } }));
  one.catchUp();
  expect(sheetTasks.slice(1, 3).map(one.inputOf)).toEqual([{ clocks: '' }, sheetTasks[2].input]);
});

it.each([
  ['{"format":"lockstep-sh', 'unreadable'],
  ['null', 'unreadable'],
  ['{"format":"other","version":1,"tasks":{}}', 'unreadable'],
  [stored({}, '2'), 'unreadable'],
  [stored({ 'task-1': {} }), 'unreadable'],
  [stored({ 'task-1': { clocks: '1', nodes: '1' } }), 'unreadable'],
  [stored({ 'task-1': { clocks: '1' }, 'example-1': null }), 'unreadable'],
  [stored([]), 'unreadable'],
  [stored({}, 0), 'unreadable'],
  [stored({ 'task-9': { clocks: '1' } }), 'unreadable'],
  [stored({ 'task-1': { nodes: '1' } }), 'unreadable'],
  [stored({ 'task-1': { clocks: 1 } }), 'unreadable'],
  [stored('anything', 2), 'later-version'],
])('leaves %s as it is until the work is removed', (text, problem) => {
  const storage = storageWith(text);
  const remembered = open(storage);
  remembered.remember(berkeley, { clocks: '1,2' });
  expect([storage.text, remembered.state.value.problem]).toEqual([text, problem]);
  expect(remembered.inputOf(berkeley)).toEqual({ clocks: '1,2' });
  remembered.removeWork();
  expect([storage.text, remembered.state.value]).toEqual([null, { numbers: {} }]);
});

it('keeps the numbers for this page if the storage is full, and stores them when there is room', () => {
  const storage = storageWith();
  storage.isFull = true;
  const remembered = open(storage);
  remembered.remember(berkeley, { clocks: '1,2' });
  expect(remembered.state.value).toEqual({ numbers: { 'example-2': { clocks: '1,2' } }, problem: 'refused' });
  storage.isFull = false;
  remembered.remember(cristian, { clients: 'A' });
  expect(remembered.state.value).toEqual({ numbers: JSON.parse(storage.text).tasks });
  expect(storage.text).toContain('1,2');
});

it('does not write over numbers that it has not seen, also after the storage was full', () => {
  const storage = storageWith();
  const [early, late, other] = [0, 1, 2].map(() => open(storage));
  storage.isFull = true;
  early.remember(berkeley, { clocks: 'early' });
  storage.isFull = false;
  other.remember(berkeley, { clocks: 'other' });
  expect(late.remember(berkeley, { clocks: 'late' })).toBe(false);
  early.remember(cristian, { clients: 'A' });
  expect(storage.text).toBe(stored({ 'example-2': { clocks: 'other' }, 'example-1': { clients: 'A' } }));
  expect([early.inputOf(berkeley), early.hasUnsaved()]).toEqual([{ clocks: 'early' }, true]);
});

it('stores a later change of stored numbers, also after several that the storage refused', () => {
  const storage = storageWith(stored({ 'example-1': { clients: 'A' }, 'example-2': { clocks: '1', limit: '2' } }));
  const remembered = open(storage);
  storage.isFull = true;
  remembered.remember(berkeley, { clocks: '3' }, { limit: '2', clocks: '1', 'round-trip': ' ' });
  remembered.remember(cristian, { clients: 'B' }, { clients: 'A' });
  storage.isFull = false;
  remembered.remember(cristian, { clients: 'C' }, { clients: 'B' });
  expect(storage.text).toBe(stored({ 'example-1': { clients: 'C' }, 'example-2': { clocks: '3' } }));
  expect(remembered.hasUnsaved()).toBe(false);
});
