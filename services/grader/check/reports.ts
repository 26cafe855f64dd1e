/**
 * The reports of a check for graders: JUnit XML, Gradescope's `results.json`, and plain text. Each stage of the
 * assignment is one test. Students read these reports, so they show only the points of a hidden stage.
 */

import { pluralise } from '../../../shared/core/text/plural.ts';
import { printable, printableLines } from '../../../shared/core/text/printable.ts';
import { formatFinding } from '../../../shared/teaching/assignments/result-lines.ts';
import { hasPoints } from '../../../shared/teaching/assignments/text.ts';
import type { Explanation, Failure } from '../../../shared/teaching/assignments/types.ts';
import { countPassed, pointsOf, type StageResult, scoreOf } from './stages.ts';
import { formatDetails, formatStep, formatSummary } from './text.ts';

export interface Report {
  readonly assignment: string;
  readonly results: readonly StageResult[];
  /** Why the remaining stages have not been run. */
  readonly stopReason: string;
  /** What was done to the submission before the check, as clauses without a full stop. */
  readonly remarks?: readonly string[];
  readonly buildOutput?: string;
  /** Leaves out what the build and the first start printed. Neither knows a seed, but either may have read a file. */
  readonly hidesOutput?: boolean;
  /** Set if the build or the first start failed. `description` is shown in place of an output that is left out. */
  readonly startError?: { readonly description: string | undefined } | undefined;
  /** If the student gets no mark, the report has this clause in place of the points. */
  readonly whyNoMark?: string | undefined;
  /**
   * Returns the command that replays a failure. If this function is `undefined`, the seeds are secret, and a report
   * shows no seed, no trace, and nothing that the program chose in a run.
   */
  readonly replayCommandOf: ((failure: Failure) => string) | undefined;
}

export const formatOutput = (heading: string, output = ''): readonly string[] =>
  output === '' ? [] : [heading, ...printableLines(output).map((line) => `  ${line}`.trimEnd())];

const hiddenDescription = 'This stage is hidden, so the report shows only its result.';

/** Removes the name, the description and the failure of each hidden stage. The first start belongs to no stage. */
function concealHiddenStages(report: Report): Report {
  let count = 0;
  const results = report.results.map((result): StageResult => {
    const { stage, seeds, status, startOutput } = result;
    if (!stage.isHidden) return result;
    count += 1;
    const concealed = { ...stage, name: `hidden-${count}`, description: hiddenDescription };
    return { stage: concealed, seeds, status, ...(startOutput !== undefined && { startOutput }) };
  });
  return { ...report, results };
}

/** The paragraphs about the whole submission. None of them depends on a seed. */
function describeSubmission(report: Report): readonly string[] {
  const { remarks = [], buildOutput, results, replayCommandOf, hidesOutput, startError } = report;
  // With public seeds, each stage shows the output of the program.
  const startOutput =
    replayCommandOf === undefined ? results.find((result) => result.startOutput !== undefined)?.startOutput : undefined;
  return [
    formatOutput('About the submission:', remarks.join('\n')),
    formatOutput('The output of the build:', hidesOutput ? '' : buildOutput),
    formatOutput('The output of the program at its start:', hidesOutput ? '' : startOutput),
    formatOutput('The error:', hidesOutput ? startError?.description : ''),
  ].flatMap((lines) => (lines.length === 0 ? [] : [lines.join('\n')]));
}

function formatOpening(report: Report, findings: readonly string[] = []): string {
  const { assignment, results, whyNoMark } = report;
  const summary =
    whyNoMark === undefined
      ? formatSummary(assignment, results)
      : `${assignment}: no mark, because ${printable(whyNoMark)}`;
  return [summary, ...findings, ...describeSubmission(report)].join('\n\n');
}

const explain = (failure: Failure, { replayCommandOf }: Report): Explanation =>
  replayCommandOf === undefined ? failure.secret : failure;

function describeStage({ stage, seeds, status, failure, startOutput, crash }: StageResult, report: Report): string {
  const { stopReason, replayCommandOf } = report;
  if (stage.isHidden && status !== 'not-run') return stage.description;
  if (failure === undefined)
    return `${stage.description}\n${status === 'passed' ? `Seeds passed: ${seeds}.` : `Not run: ${printable(stopReason)}`}`;
  const advice =
    crash ??
    'The seeds are secret, so the run is not shown. To find a similar run, check your program with more seeds, as in --seeds 200.';
  const startAdvice = report.hidesOutput
    ? ['', 'To see the error, run lockstep check on the files that you submitted.']
    : [];
  const secretDetails = startOutput === undefined ? ['', advice] : startAdvice;
  const details =
    replayCommandOf === undefined
      ? secretDetails
      : [...formatDetails(failure), '', ...formatStep('Replay it', replayCommandOf(failure))];
  return [
    failure.trial.description,
    '',
    ...formatFinding({ ...explain(failure, report), invariant: failure.invariant }),
    ...details,
  ].join('\n');
}

export function formatTextReport(whole: Report): string {
  const report = concealHiddenStages(whole);
  const noStart = describeNoStart(report);
  if (noStart !== undefined) return `${formatOpening(report, [noStart])}\n`;
  const showsPoints = report.whyNoMark === undefined && hasPoints(report.results.map(({ stage }) => stage));
  const formatPoints = (result: StageResult): string =>
    showsPoints ? `, ${pointsOf(result)} of ${pluralise(result.stage.points, 'point')}` : '';
  const stages = report.results.map(
    (result) =>
      `\n== ${result.stage.name}: ${result.status.replace('-', ' ')}${formatPoints(result)}\n${describeStage(result, report)}\n`,
  );
  return `${formatOpening(report)}\n${stages.join('')}`;
}

/** If the program has never answered, all stages would say the same. */
function describeNoStart(report: Report): string | undefined {
  const { results, stopReason, whyNoMark, startError, replayCommandOf } = report;
  if (results.every(({ status }) => status === 'not-run'))
    return whyNoMark === stopReason ? 'No stage was run.' : `No stage was run: ${printable(stopReason)}`;
  if (startError === undefined || replayCommandOf !== undefined) return undefined;
  const failure = results.find((result) => result.failure !== undefined)?.failure;
  const finding = failure === undefined ? [] : formatFinding({ ...failure.secret, invariant: failure.invariant });
  return ['The program failed at its start, so it passed no stage.', ...finding].join('\n');
}

interface GradescopeResults {
  readonly output: string;
  readonly output_format: 'text';
  readonly stdout_visibility: 'hidden';
  readonly tests: readonly object[];
}

/**
 * Gradescope adds up the scores of the tests. The check's standard output shows the seeds, so Gradescope is told to
 * hide it from students. Unless it is told otherwise, it reads the first output as HTML.
 */
export function toGradescopeResults(whole: Report): GradescopeResults {
  const report = concealHiddenStages(whole);
  const tests = report.results.map((result) => ({
    name: result.stage.name,
    score: pointsOf(result),
    max_score: result.stage.points,
    output: describeStage(result, report),
  }));
  return { output: formatOpening(report), output_format: 'text', stdout_visibility: 'hidden', tests };
}

export const formatGradescope = (report: Report): string =>
  `${JSON.stringify(toGradescopeResults(report), undefined, 2)}\n`;

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  '\n': '&#10;',
};
const escapeXml = (text: string, special: RegExp): string =>
  printableLines(text)
    .join('\n')
    .replaceAll(special, (character) => entities[character] ?? character);
const xmlText = (text: string): string => escapeXml(text, /[&<>]/g);
const xmlAttributes = (values: Readonly<Record<string, string | number>>): string =>
  Object.entries(values)
    .map(([name, value]) => `${name}="${escapeXml(`${value}`, /[&<>"\n]/g)}"`)
    .join(' ');

/**
 * A stage that has not been run is an error and not a skipped test, so that a check that was killed does not count as
 * passed.
 */
export function formatJunit(whole: Report): string {
  const report = concealHiddenStages(whole);
  const { assignment, results, stopReason } = report;
  const failures = results.filter(({ status }) => status === 'failed').length;
  const counts = { tests: results.length, failures, errors: results.length - failures - countPassed(results) };
  const output = describeSubmission(report).join('\n\n');
  const { score, maxScore } = scoreOf(results);
  // The schemas of JUnit XML allow properties only for a whole suite.
  const properties = [
    ['score', score],
    ['max_score', maxScore],
    ...results.flatMap((result) => [
      [`score.${result.stage.name}`, pointsOf(result)] as const,
      [`max_score.${result.stage.name}`, result.stage.points] as const,
    ]),
  ] as const;
  const cases = results.flatMap((result) => {
    const { stage, status, failure } = result;
    const start = `    <testcase ${xmlAttributes({ classname: assignment, name: stage.name })}`;
    if (status === 'passed') return [`${start}/>`];
    const element = status === 'failed' ? 'failure' : 'error';
    const withoutFailure = status === 'failed' ? hiddenDescription : stopReason;
    const attributes = xmlAttributes({
      type: failure?.invariant ?? status,
      message: failure === undefined ? withoutFailure : explain(failure, report).message,
    });
    return [
      `${start}>`,
      `      <${element} ${attributes}>${xmlText(describeStage(result, report))}</${element}>`,
      '    </testcase>',
    ];
  });
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites ${xmlAttributes({ name: 'lockstep', ...counts })}>`,
    `  <testsuite ${xmlAttributes({ name: assignment, ...counts })}>`,
    '    <properties>',
    ...properties.map(([name, value]) => `      <property ${xmlAttributes({ name, value })}/>`),
    '    </properties>',
    ...cases,
    ...(output === '' ? [] : [`    <system-out>${xmlText(output)}</system-out>`]),
    '  </testsuite>',
    '</testsuites>\n',
  ].join('\n');
}
