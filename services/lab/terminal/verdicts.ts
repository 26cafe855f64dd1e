/** The verdicts in a few lines: what does not hold now, what was violated earlier, and one line for all the others. */

import { type Problem, problemsOf, splitByStanding } from '../../../shared/checkers/standing.ts';
import { describeVerdict, nameCauses, type Verdict, type VerdictKind } from '../../../shared/checkers/verdict.ts';
import { describeAge } from '../../../shared/core/text/duration.ts';
import { pluralise } from '../../../shared/core/text/plural.ts';
import { printable } from '../../../shared/core/text/printable.ts';
import { type Layout, type Style, wrapLine } from '../../common/cli/text.ts';

export const styleOfVerdict: Readonly<Record<VerdictKind, Style>> = {
  holds: 'green',
  'at-risk': 'yellow',
  'expected-violation': 'yellow',
  inconclusive: 'yellow',
  bug: 'red',
};

interface ListedProblem extends Problem {
  readonly heading: string;
  readonly rule: string;
  /** For a violation that is over, such as ` (9 s ago)`. */
  readonly age: string;
}

function formatAge(foundUs: number, lastUs: number): string {
  const found = describeAge(foundUs);
  const last = describeAge(lastUs);
  return found === last ? ` (${found} ago)` : ` (${found} ago, last seen ${last} ago)`;
}

function listProblems(verdicts: readonly Verdict[], now: string, nowUs: number | undefined): readonly ListedProblem[] {
  const headings = { now: `Does not hold ${now}`, earlier: 'Violated earlier', undecided: 'Not decided' };
  return problemsOf(verdicts).map((problem) => {
    const { when, verdict, of, atUs } = problem;
    const rule = of.under === undefined || when === 'now' ? of.rule : `${of.rule} under ${of.under}`;
    const isDated = when === 'earlier' && nowUs !== undefined && atUs !== undefined;
    const age = isDated ? formatAge(nowUs - atUs, nowUs - Math.max(atUs, of.lastUs ?? atUs)) : '';
    return { ...problem, rule, age, heading: `${headings[when]} (${verdict}):` };
  });
}

/**
 * The invariants that are violated or undecided. If the lines do not fit, they get shorter as `listDepths` says.
 * `now` is the word for the present, such as `at the end`.
 * With `nowUs`, an earlier violation has its age.
 */
export function formatProblems(
  verdicts: readonly Verdict[],
  layout: Layout,
  now = 'now',
  nowUs?: number,
): readonly string[] {
  const problems = listProblems(verdicts, now, nowUs);
  let lines: readonly string[] = [];
  for (const depths of listDepths(problems.length)) {
    lines = formatGroups(problems, depths, layout);
    if (lines.length <= layout.rows) break;
  }
  return lines;
}

/** How much of a verdict is shown. */
type Depth = 'everything' | 'causes' | 'no-finding';

/**
 * The depth of each problem, from the longest text to the shortest. A problem without a depth is only named, so no
 * violation is described without its causes.
 */
function* listDepths(count: number): Generator<readonly Depth[]> {
  const repeat = (depth: Depth, length: number): readonly Depth[] => Array.from({ length }, () => depth);
  yield repeat('everything', count);
  for (let explained = count; explained > 0; explained -= 1) yield repeat('causes', explained);
  yield ['no-finding'];
  yield [];
}

function describeProblem(problem: ListedProblem, depth: Depth | undefined): string {
  if (depth === 'everything') return describeVerdict(problem);
  const { verdict, finding, cause, when } = problem;
  if (when === 'undecided') return cause?.description ?? finding;
  if (verdict !== 'expected-violation' || cause === undefined) return finding;
  const causes = nameCauses(problem);
  return depth === 'no-finding' ? `${causes}.` : `${finding}. ${causes}.`;
}

function formatGroups(
  problems: readonly ListedProblem[],
  depths: readonly Depth[],
  { columns, paint }: Layout,
): readonly string[] {
  const wrap = (text: string): readonly string[] => wrapLine(printable(text), columns);
  const explain = (problem: ListedProblem): readonly string[] =>
    wrap(`  ${problem.rule}${problem.age}: ${describeProblem(problem, depths[problems.indexOf(problem)])}`);
  return [...Map.groupBy(problems, ({ heading }) => heading)].flatMap(([heading, group]) => {
    const highlight = (line: string): string => paint(styleOfVerdict[group[0]?.verdict ?? 'bug'], line);
    const shown = group.filter((problem) => problems.indexOf(problem) < depths.length);
    const names = group.slice(shown.length).map(({ rule }) => rule);
    if (shown.length === 0) return wrap(`${heading} ${names.join(', ')}`).map(highlight);
    return [
      highlight(heading),
      ...shown.flatMap(explain),
      ...(names.length === 0 ? [] : wrap(`  also: ${names.join(', ')}`)),
    ];
  });
}

/** For example `11 other invariants hold (2 are at risk).` It is empty if no invariant holds. */
export function summariseHeld(verdicts: readonly Verdict[]): string {
  const { held, atRisk } = splitByStanding(verdicts);
  const count = held.length + atRisk.length;
  if (count === 0) return '';
  const riskNote = atRisk.length === 0 ? '' : ` (${pluralise(atRisk.length, 'is', 'are')} at risk)`;
  if (count < verdicts.length)
    return `${pluralise(count, 'other invariant holds', 'other invariants hold')}${riskNote}.`;
  if (count === 1) return `1 invariant holds${riskNote}.`;
  return `All ${count} invariants hold${riskNote}.`;
}

/** For example `kmc is still 480 ms from the clock of master. The correction will take another 9.6 s.` */
export const listOutlooks = (verdicts: readonly Verdict[]): readonly string[] =>
  verdicts.flatMap(({ outlook }) => (outlook === undefined ? [] : [printable(`${outlook}.`)]));
