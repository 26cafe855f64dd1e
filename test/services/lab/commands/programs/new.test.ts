/** `lockstep new`: the files that it writes, and the files that it leaves alone. */

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { quoteArgument } from '../../../../../services/common/program/command.ts';
import { skeletonOf } from '../../../../../services/starter/kit.ts';
import { languages } from '../../../../../services/starter/languages.ts';
import { assignmentInvariants } from '../../../../../shared/teaching/assignments/invariants.ts';
import { assignmentNames, exampleNames } from '../../../../../shared/teaching/assignments/types.ts';
import { assignments } from '../../../../helpers/built-in-assignments.ts';
import { lockstep, temporaryFolder } from '../../../../helpers/run-command.ts';

const read = (...path) => readFileSync(join(...path), 'utf8');
const filesIn = (folder) => readdirSync(folder).toSorted();

describe.each(languages)('the task in %s', (language) => {
  it.each(assignmentNames)('of %s has its stages and command, and names only what exists', async (name) => {
    const folder = temporaryFolder();
    const { code, out } = await lockstep('new', name, folder, '--language', language);
    const program = skeletonOf(name, language).name;
    const interpreter = language === 'python' ? 'python3' : 'node';
    expect(code).toBe(0);
    expect(out).toContain(`check ${name} -- ${interpreter} ${quoteArgument(join(folder, program))}\n`);
    const task = read(folder, 'TASK.md');
    expect(task).toContain(`check ${name} -- ${interpreter} ${program}\n`);
    for (const stage of assignments[name].stages)
      expect(task).toContain(`| \`${stage.name}\` | ${stage.description} |`);
    for (const [, invariant] of task.matchAll(/`((?!self|this)[a-z]+\.[a-z]+)`/g))
      if (!invariant.startsWith('message.')) expect(Object.keys(assignmentInvariants)).toContain(invariant);
    const library = read(
      folder,
      { python: 'lockstep.py', javascript: 'lockstep.mjs', typescript: 'lockstep.d.mts' }[language],
    );
    for (const [, member, handler] of task.matchAll(/`(?:(?:self|this)\.(\w+)|(on\w+)\()/g))
      expect(library).toMatch(new RegExp(`\\b${member ?? handler}\\b`));
    expect(task).not.toMatch(language === 'python' ? /`this\./ : /`self\.|`on_|None/);
  });
});

it('describes every invariant of the assignments in some task', async () => {
  const folder = temporaryFolder();
  for (const name of [...assignmentNames, ...exampleNames]) await lockstep('new', name, folder);
  const tasks = filesIn(folder).flatMap((file) => (file.startsWith('TASK') ? [read(folder, file)] : []));
  const onlyForLecturers = ['clock.leader', 'clock.mean', 'clock.median', 'mutex.order'];
  expect(
    Object.keys(assignmentInvariants).filter((name) => !tasks.some((task) => task.includes(`\`${name}\``))),
  ).toEqual(onlyForLecturers);
});

it('creates the folder, and writes Python by default', async () => {
  const folder = join(temporaryFolder(), 'my labs', 'one');
  const { out } = await lockstep('new', 'ricart-agrawala', folder);
  expect(filesIn(folder)).toEqual(['TASK.md', 'lockstep.py', 'ricart_agrawala.py']);
  expect(out).toContain(`python3 "${join(folder, 'ricart_agrawala.py')}"`);
});

it('never overwrites a file, and writes only the missing ones', async () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'bully.py'), 'my work');
  await lockstep('new', 'bully', folder);
  const task = `${read(folder, 'TASK.md')}my notes`;
  writeFileSync(join(folder, 'TASK.md'), task);
  const { code, out } = await lockstep('new', 'bully', folder);
  expect(code).toBe(0);
  expect(out.match(/^kept /gm)).toHaveLength(3);
  expect(filesIn(folder)).toEqual(['TASK.md', 'bully.py', 'lockstep.py']);
  expect([read(folder, 'bully.py'), read(folder, 'TASK.md')]).toEqual(['my work', task]);
});

it('says that a library which it keeps is from another release', async () => {
  const folder = temporaryFolder();
  expect((await lockstep('new', 'bully', folder)).out).not.toContain('this release');
  const earlier = read(folder, 'lockstep.py').replaceAll('logical', 'other');
  writeFileSync(join(folder, 'lockstep.py'), earlier);
  expect((await lockstep('new', 'lamport-clock', folder)).out).toContain('is not the library of this release');
  expect(read(folder, 'lockstep.py')).toBe(earlier);
});

it('gives a second assignment in the same folder its own task', async () => {
  const folder = temporaryFolder();
  await lockstep('new', 'bully', folder);
  await lockstep('new', 'ring', folder);
  expect(read(folder, 'TASK.md')).toMatch(/^# The Bully algorithm/);
  expect(read(folder, 'TASK-ring-python.md')).toMatch(/^# The ring election/);
  expect(read(folder, 'ring.py')).toContain('TASK-ring-python.md');
});

it('keeps a folder that has the name of a file', async () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'TASK.md'));
  await lockstep('new', 'bully', folder);
  expect(filesIn(folder)).toContain('TASK-bully-python.md');
});

it('refuses an unknown assignment or language, and a folder that is a file', async () => {
  const folder = temporaryFolder();
  const file = join(folder, 'file');
  writeFileSync(file, 'my work');
  expect(await lockstep('new', 'paxos', folder)).toMatchObject({
    code: 2,
    err: expect.stringContaining('ricart-agrawala'),
  });
  expect(await lockstep('new', 'bully', folder, '--language', 'java')).toMatchObject({
    code: 2,
    err: expect.stringContaining('javascript'),
  });
  expect(await lockstep('new', 'bully', file)).toMatchObject({
    code: 2,
    err: expect.stringContaining('cannot be written'),
  });
  expect(filesIn(folder)).toEqual(['file']);
});
