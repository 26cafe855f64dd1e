/**
 * What users' programs rely on, compared with the record of each release. The solutions of the oldest and the newest
 * release play one seed of each stage here. test/compatibility/released-programs.endurance.test.ts has all releases and
 * all seeds.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { probeCheckAndGrade } from '../helpers/interface/check-and-grade.ts';
import { run } from '../helpers/interface/cli.ts';
import { assertNothingMissing, missingFrom, missingFromEach, recordsOf } from '../helpers/interface/records.ts';
import { missingFromLibrary } from '../helpers/interface/starter-libraries.ts';
import { readReleased } from '../helpers/released-files.ts';
import { copySolution, hasPython, releasedSolutions } from '../programs/released.ts';

const testIn = (language: string) => it.runIf(hasPython || language !== 'python');

const commits = [releasedSolutions.at(0)?.commit, releasedSolutions.at(-1)?.commit];

describe.for(releasedSolutions.filter(({ commit }) => commits.includes(commit)))(
  '$version in $language',
  (solution) => {
    const { commit, language, assignment, command } = solution;

    testIn(language)(`the solution of ${assignment} passes with its own library`, async () => {
      const { code, out } = await run(`check ${assignment} --seeds 1 --json -- ${command}`, {}, copySolution(solution));
      const stages = JSON.parse(readReleased(`${commit}/check/passed-${language}.json`)).stages.map((stage) => ({
        ...stage,
        seeds: 1,
      }));
      expect(JSON.parse(out)).toMatchObject({ ok: true, stages: expect.arrayContaining(stages) });
      expect(code).toBe(0);
    });
  },
);

describe.for(['python', 'javascript', 'typescript'])('the library in %s', (language) => {
  testIn(language).each(recordsOf(`starterLibraries.${language}`))(
    'has everything in $file',
    async ({ file, recorded }) => assertNothingMissing(file, await missingFromLibrary(language, recorded)),
  );
});

it('names a method that a library lacks, and a handler that it does not call', async () => {
  const recorded = {
    file: 'lockstep.mjs',
    exports: [],
    attributes: [],
    methods: { gone: [] },
    handlers: { clock: { onInit: [], onWant: [] } },
  };
  expect(await missingFromLibrary('javascript', recorded)).toEqual(['clock: gone', 'clock: onWant/0']);
});

describe('check and grade', () => {
  let seen: Awaited<ReturnType<typeof probeCheckAndGrade>>;
  beforeAll(async () => {
    seen = await probeCheckAndGrade();
  });

  describe.each([
    ['programJsonKeys', missingFromEach],
    ['gradeColumns', missingFrom],
    ['failureFiles', missingFrom],
  ])('%s', (section, findMissing) => {
    it.each(recordsOf(section))('has everything in $file', ({ file, recorded }) =>
      assertNothingMissing(file, findMissing(seen[section], recorded)),
    );
  });
});
