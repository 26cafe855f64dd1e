/** Reports for graders: their formats, what they keep secret, and text from a program that could break them. */
import { expect, test } from 'vitest';
import { formatGradescope, formatJunit, formatTextReport } from '../../../../services/grader/check/reports.ts';
import { formatCsvHeader, formatCsvRow } from '../../../../services/grader/grade/scores.ts';

const stages = ['easy', 'hard', 'last'].map((name) => ({
  name,
  description: `The ${name} stage.`,
  seeds: 5,
  points: 1,
}));
const failure = {
  trial: { assignment: 'bully', stage: 'hard', seed: 987654 },
  invariant: 'program.protocol',
  message: 'It sent "<a&b>".\u001b[2J\u0000',
  facts: [{ text: 'its own timer' }],
  advice: [],
  secret: { message: 'It sent a message.', facts: [], advice: [] },
  output: 'its own output ]]>',
  scenario: { nodes: [1, 2], timeline: [] },
  original: { nodes: 2, timeline: 0 },
  trace: ['a line of the trace'],
};
const results = [
  { stage: stages[0], seeds: 5, status: 'passed' },
  { stage: stages[1], seeds: 5, status: 'failed', failure },
  { stage: stages[2], seeds: 5, status: 'not-run' },
];
const secret = { assignment: 'bully', results, stopReason: 'time is up', replayCommandOf: undefined };
const revealed = { ...secret, replayCommandOf: ({ trial }) => `check --seed ${trial.seed}` };

test.each([formatGradescope, formatJunit, formatTextReport])(
  '%o shows the seed, the trace and the output only if they are revealed',
  (format) => {
    for (const detail of ['987654', 'a line of the trace', 'its own output', 'its own timer', '[2J']) {
      expect(format(revealed)).toContain(detail);
      expect(format(secret)).not.toContain(detail);
    }
    expect(format(secret)).toContain('program.protocol');
  },
);

test('Gradescope gets one point for each stage that has passed', () => {
  expect(JSON.parse(formatGradescope(secret))).toEqual({
    output: 'bully: 1 of 3 stages passed. Not run: last.',
    output_format: 'text',
    stdout_visibility: 'hidden',
    tests: [
      { name: 'easy', score: 1, max_score: 1, output: 'The easy stage.\nSeeds passed: 5.' },
      { name: 'hard', score: 0, max_score: 1, output: expect.stringContaining('It sent') },
      { name: 'last', score: 0, max_score: 1, output: 'The last stage.\nNot run: time is up' },
    ],
  });
});

test('JUnit XML escapes what a program printed, and counts a stage that was not run as an error', () => {
  const xml = formatJunit(revealed);
  expect(xml).toContain('<testsuite name="bully" tests="3" failures="1" errors="1">');
  expect(xml).toContain('<testcase classname="bully" name="easy"/>');
  expect(xml).toContain(
    '<failure type="program.protocol" message="It sent &quot;&lt;a&amp;b&gt;&quot;.\\u001b[2J\\u0000">',
  );
  expect(xml).toContain('its own output ]]&gt;');
  expect(xml).toContain('<error type="not-run" message="time is up">');
  expect(xml.replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
});

test('a spreadsheet reads no cell of the scores as a formula', () => {
  expect(formatCsvHeader(stages)).toBe('submission,score,max_score,easy,hard,last,first_seed,note\n');
  expect(formatCsvRow({ submission: '=1+1', results, stopReason: '@a, "b"' }, 7)).toBe(
    `'=1+1,1,3,1,0,,7,"'@a, ""b"""\n`,
  );
});

test('the reports have uneven points, and show nothing else of a hidden stage', () => {
  const uneven = results.map((result, i) => ({
    ...result,
    stage: { ...result.stage, points: [0.1, 2.5, 0.2][i], isHidden: i > 0 },
  }));
  const report = { ...secret, results: uneven, replayCommandOf: () => 'replay' };
  const [text, junit, gradescope] = [formatTextReport, formatJunit, formatGradescope].map((format) => format(report));
  expect(text + junit + gradescope).not.toMatch(/hard|last|987654|program\.protocol|It sent|its own|replay/);
  expect(text).toContain('1 of 3 stages passed, 0.1 of 2.8 points. Not run: hidden-2.');
  expect(text).toContain('== hidden-1: failed, 0 of 2.5 points');
  expect(junit).toContain('<property name="max_score" value="2.8"/>');
  expect(junit).toContain('<property name="score.easy" value="0.1"/>');
  expect(junit).toMatch(/name="hidden-1">\s*<failure /);
  expect(JSON.parse(gradescope).tests.map(({ score, max_score }) => [score, max_score])).toEqual([
    [0.1, 0.1],
    [0, 2.5],
    [0, 0.2],
  ]);
  expect(formatCsvRow({ submission: 'amal', results: uneven }, 7)).toMatch(/^amal,0.1,2.8,0.1,0,,7,"hard, seed 987654/);
});
