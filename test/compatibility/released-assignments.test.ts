/**
 * The assignment folders, assignment URLs and drafts of each release open in this build. Never edit a fixture: a failure
 * here means that a course loses its assignment, or a student their work. released-marks.endurance.test.ts
 * plays them.
 */
import { globSync, readFileSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { signal } from '@preact/signals';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { loadAssignment } from '../../services/grader/check/assignment.ts';
import { type Opened, type OpenResult, openFolder } from '../../services/web/coursework/assignment/opened.ts';
import { decodeAssignment } from '../../services/web/coursework/assignment/url.ts';
import { createDrafts } from '../../services/web/coursework/programs/drafts.ts';
import { openPackaged } from '../../services/web/coursework/programs/starter-files.ts';
import { parseUrlState } from '../../services/web/data/state/url-state.ts';
import { createChoice } from '../../services/web/views/code/assignment-choice.ts';
import {
  copyReleasedFolder,
  readReleased,
  readReleasedLines,
  releasedFiles,
  releasedPath,
} from '../helpers/released-files.ts';
import { commitsSince } from '../helpers/releases.ts';
import { lockstep, temporaryFolder } from '../helpers/run-command.ts';
import { pageOn, storageOf } from '../helpers/unit/storage.ts';

const copyOf = (name: string): string => copyReleasedFolder(name, temporaryFolder());

const filesIn = (folder: string): Map<string, string> =>
  new Map(
    globSync('**/*.*', { cwd: folder }).map((name) => [
      name.replaceAll('\\', '/'),
      readFileSync(join(folder, name), 'utf8'),
    ]),
  );

const unwrap = (result: OpenResult): Opened => (result.ok ? result.opened : expect.fail(result.error));
const openReleased = (name: string): Opened => unwrap(openFolder(filesIn(copyOf(name))));

describe.each(releasedFiles('*/{assignments,handouts}/*'))('the folder %s', (name) => {
  it('opens on the command line and in the editor, with the stages that it states', () => {
    const written = parse(readReleased(`${name}/assignment.yaml`));
    const stages = written.stages.map((stage) => ({
      name: stage.name ?? basename(stage['built-in']),
      points: stage.points ?? 1,
      isHidden: stage.hidden !== undefined,
      ...(stage.seeds && { seeds: stage.seeds }),
    }));
    const assignment = loadAssignment(copyOf(name));
    expect(assignment).toMatchObject({ name: written.name, workload: written.workload, stages });
    expect(openReleased(name).assignment).toEqual(assignment);
  });
});

// The key of a student's draft is a hash of this copy, so a change of one byte would hide the draft.
it.each(releasedFiles('*/handouts/*'))("the students' copy %s is written again byte for byte", async (name) => {
  const folder = join(temporaryFolder(), 'handout');
  await lockstep('new', copyOf(name.replace('handouts', 'assignments')), folder, '--copy-for', 'students');
  expect(filesIn(folder)).toEqual(filesIn(copyOf(name)));
});

describe('the URL of an assignment', () => {
  const urls = releasedFiles('*/shared-urls.jsonl').flatMap(readReleasedLines);
  const open = async (url: string): Promise<Opened> => unwrap(await decodeAssignment(parseUrlState(url).assignment));

  it.each(urls.filter(({ holds }) => holds?.files))('opens with all its files (%#)', async ({ url, holds }) =>
    expect(Object.fromEntries((await open(url)).studentsCopy)).toEqual(holds.files),
  );

  it.each(urls.filter(({ url }) => /assignment=[a-z]/.test(url)))('opens by its name: $url', ({ url }) => {
    const { view, assignment } = parseUrlState(url);
    expect([view, openPackaged(assignment)?.assignment.name]).toEqual(['code', url.split('=').at(-1)]);
  });

  it.each(releasedFiles('*/assignment-address.txt'))('in %s opens the drafts of its folder', async (name) => {
    const { assignment, key } = await open(readReleased(name).trim());
    expect(key).toBe(openReleased(posix.join(name, '../assignments', assignment.name)).key);
  });
});

describe('the editor', () => {
  it.each([
    ['6ff4177', 'bully', { bully: 'javascript' }],
    ['9d941c63', 'lowest', { lowest: 'python', 'lock-lab': 'javascript' }],
    ...commitsSince('0.4.0').map((commit) => [
      commit,
      'time-lab',
      { 'vector-clock': 'javascript', 'time-lab': 'javascript' },
    ]),
  ])('finds the last assignment and every draft that %s stored', async (commit, last, languages) => {
    const stored = new Map<string, string>(
      Object.entries(JSON.parse(readReleased(`${commit}/editor-local-storage.json`))),
    );
    const ownValues = [...stored].filter(([key]) => !key.includes('.skeleton.')).map(([, value]) => value);
    const texts = new Set(ownValues.filter((text) => text.includes('\n')));
    const drafts = createDrafts(pageOn(storageOf(stored)).browser);
    const choice = createChoice(drafts, signal(undefined), openPackaged);
    await choice.show(undefined);
    expect([choice.shown.value.opened.assignment.name, drafts.read('language')]).toEqual([last, languages[last]]);

    const found = [];
    for (const [name, language] of Object.entries(languages)) {
      await choice.show(choice.entries.value.find((entry) => entry.name === name)?.value ?? name);
      const { key, studentsCopy } = choice.shown.value.opened;
      const draft = drafts.read(`${key}.${language}`);
      found.push(draft);
      // A corrected version of a folder has another key, and is offered the same draft.
      if (studentsCopy !== undefined) expect(drafts.readNamesake(name, language, 'corrected')).toBe(draft);
    }
    expect(new Set(found)).toEqual(texts);
    expect(new Set(drafts.listPrograms().map(drafts.read))).toEqual(texts);
  });

  it.each(releasedFiles('*/editor-download.zip'))('opens the assignment in %s as that of its folder', (name) => {
    const files = unzipSync(readFileSync(releasedPath(name)));
    const { assignment, key } = unwrap(
      openFolder({ get: (file) => files[`assignment/${file}`] && strFromU8(files[`assignment/${file}`]) }),
    );
    expect(key).toBe(openReleased(posix.join(name, '../assignments', assignment.name)).key);
  });
});
