/**
 * Formats the full report of a run: its transcript, the final clocks, a legend, the verdicts, the expectations, and the lab
 * sheet's output.
 */

import type { NodeId } from '../../core/protocol.ts';
import { describeBound, describeExactly } from '../../core/text/duration.ts';
import { printable } from '../../core/text/printable.ts';
import { formatTable } from '../../core/text/table.ts';
import type { Duration } from '../../core/time.ts';
import { formatOffset, type Names, nameOf, nameWidth } from '../../formats/transcript.ts';
import type { ClockAt } from '../../runtime/oracle.ts';
import { type CheckResult, namesOf, type RunContext, type Scenario } from '../../scenarios/scenario.ts';

export interface ReportOptions {
  /** Whether to include the transcript of all messages and events. */
  readonly withTranscript: boolean;
  /** Whether to add logical timestamps to each line of the transcript. */
  readonly stamps?: boolean;
}

const legend: readonly string[] = [
  "error          the node's clock minus true time",
  "offset         the node's clock minus the leader's, as the node estimates it; positive: the node is ahead",
  '±              the error bound: the true offset should be at most this far from the estimate',
  "true offset    the real value of the node's clock minus the leader's",
  'clock segment  a period in which a clock runs at a constant rate',
  "term A.B.C     the election number, the leader's id, and the leader's incarnation (which grows at each restart)",
];

/** The parts of a report that come from the history. */
export interface ReportParts {
  /** Its lines must be printable, as those of `createLineFormatter` are. */
  readonly transcript: Iterable<string> | undefined;
  readonly clocks: ReadonlyMap<NodeId, ClockAt>;
  readonly labSheet: readonly string[] | undefined;
  readonly declinedSwitches?: readonly { readonly at: Duration; readonly why: string }[];
}

export function* reportLines(run: RunContext, result: CheckResult, parts: ReportParts): Generator<string> {
  yield printable(`# ${run.scenario.name}: ${run.scenario.title}`);
  if (parts.transcript !== undefined) {
    yield* formatSection('Transcript', []);
    yield* parts.transcript;
  }
  yield* formatFindings(run, result, parts);
}

function formatFindings(
  { scenario, jitter }: RunContext,
  result: CheckResult,
  { clocks, labSheet, declinedSwitches = [] }: ReportParts,
): readonly string[] {
  const verdicts = result.verdicts.map(({ verdict, rule, detail }) => [verdict, `${rule}: ${detail}`]);
  const expected = listExpectations(scenario, result).map(({ met, text }) => `${met ? 'met    ' : 'NOT MET'} ${text}`);
  return [
    ...formatSection('Clocks at the end', formatClocks(clocks, namesOf(scenario))),
    ...formatSection('Legend', legend),
    ...formatSection('Verdicts', formatLabelled(verdicts, 'expected-violation'.length)),
    ...(expected.length === 0 ? [] : formatSection('Expectations', expected)),
    ...(declinedSwitches.length === 0 ? [] : ['', ...declinedSwitches.map(describeDeclinedSwitch)]),
    ...(jitter === 0 ? [] : ['', describeJitter(jitter)]),
    ...(labSheet === undefined ? [] : formatSection('As on the lab sheet', labSheet)),
  ].map(printable);
}

/** Everything that the scenario expects, including the verdicts that it names. */
export function listExpectations(
  { expectedVerdicts = {} }: Scenario,
  { verdicts, expectations, unexpected }: CheckResult,
): readonly { readonly met: boolean; readonly text: string }[] {
  return [
    ...expectations.map(({ met, says, instead }) => ({ met, text: instead ? `${says}; instead, ${instead}` : says })),
    ...verdicts
      .filter(({ rule, verdict }) => expectedVerdicts[rule] === verdict)
      .map(({ rule, verdict }) => ({ met: true, text: `the verdict on ${rule} is ${verdict}` })),
    ...unexpected.map((text) => ({ met: false, text })),
  ];
}

export const describeDeclinedSwitch = ({ at, why }: NonNullable<ReportParts['declinedSwitches']>[number]): string =>
  `At ${describeExactly(at)} nothing was switched: ${why}.`;

export const describeJitter = (jitter: Duration): string =>
  `Messages took up to ${describeExactly(jitter)} longer than their link delay, so results may differ from calculated values by that much.`;

const formatSection = (heading: string, lines: readonly string[]): readonly string[] => [
  '',
  `## ${heading}`,
  '',
  ...lines,
];

const formatLabelled = (rows: readonly (readonly string[])[], labelWidth: number): readonly string[] =>
  formatTable(rows, { leftColumns: 2, gap: ' ', minWidths: [labelWidth] });

function formatClocks(clocks: ReportParts['clocks'], names: Names): readonly string[] {
  const rows = [...clocks].map(([id, { errorUs, offsetFromLeaderUs, trueOffsetFromLeaderUs, boundUs }]) => {
    const estimate =
      boundUs === null
        ? 'no error bound'
        : `offset ${formatOffset(offsetFromLeaderUs)} ${describeBound(boundUs, true)}, true offset ${formatOffset(trueOffsetFromLeaderUs)}`;
    return [printable(nameOf(names, id)), `error ${formatOffset(errorUs)}, ${estimate}`];
  });
  return formatLabelled(rows, nameWidth(names));
}
