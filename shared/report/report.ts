/** Formats the report of a run: its transcript, the final clocks, a legend, the verdicts, the expectations, and the lab sheet's output. */
import { type CheckResult, finalClocks, namesOf, type Run } from '../scenario/scenario.ts';
import { formatTable } from '../table.ts';
import { type Duration, formatOffset as format, formatBound } from '../time.ts';
import { formatTranscript, nameOf, nameWidth, printable } from './transcript.ts';

export interface ReportOptions {
  /** Whether to include the transcript of all messages and events. */
  readonly withTranscript: boolean;
  /** Whether to add logical timestamps to each line of the transcript. */
  readonly stamps?: boolean;
}

const legend: readonly string[] = [
  "error          the node's clock minus true time",
  "offset         the node's estimate of the leader's clock minus its own clock",
  '±              the error bound: the true offset should be at most this far from the estimate',
  "true offset    the real value of the leader's clock minus the node's clock",
  'clock segment  a period in which a clock runs at a constant rate',
  "term A.B.C     the election number, the leader's id, and the leader's incarnation (which grows at each restart)",
];

export function formatRunReport(run: Run, result: CheckResult, { withTranscript, stamps = false }: ReportOptions): readonly string[] {
  const { scenario, history, from, jitter } = run;
  const names = namesOf(scenario);
  const verdicts = result.verdicts.map(({ verdict, rule, detail }) => [verdict, `${rule}: ${detail}`]);
  const expected = [
    ...result.expectations.map(({ met, says, instead }) => `${met ? 'met    ' : 'NOT MET'} ${says}${instead ? `; instead, ${instead}` : ''}`),
    ...result.unexpected.map((message) => `NOT MET ${message}`),
  ];
  return [
    `# ${scenario.name}: ${scenario.title}`,
    ...(withTranscript ? formatSection('Transcript', formatTranscript(history, names, from, { stamps })) : []),
    ...formatSection('Clocks at the end', formatClocks(run)),
    ...formatSection('Legend', legend),
    ...formatSection('Verdicts', formatLabelled(verdicts, 'expected-violation'.length)),
    ...(expected.length === 0 ? [] : formatSection('Expectations', expected)),
    ...(jitter === 0
      ? []
      : [
          '',
          `Messages took up to ${format(jitter).slice(1)} longer than their link delay, so results may differ from calculated values by that much.`,
        ]),
    ...(scenario.labSheet === undefined ? [] : formatSection('As on the lab sheet', scenario.labSheet(run))),
  ].map(printable);
}

const formatSection = (heading: string, lines: readonly string[]): readonly string[] => ['', `## ${heading}`, '', ...lines];

const formatLabelled = (rows: readonly (readonly string[])[], labelWidth: number): readonly string[] =>
  formatTable(rows, { leftColumns: 2, gap: ' ', minWidths: [labelWidth] });

function formatClocks(run: Run): readonly string[] {
  const names = namesOf(run.scenario);
  const rows = [...finalClocks(run)].map(([id, { errorUs, offsetUs, trueOffsetUs, boundUs }]) => {
    const estimate =
      boundUs === null ? 'no error bound' : `offset ${formatOffset(offsetUs)} ${formatBound(boundUs)}, true offset ${formatOffset(trueOffsetUs)}`;
    return [printable(nameOf(names, id)), `error ${format(errorUs)}, ${estimate}`];
  });
  return formatLabelled(rows, nameWidth(names));
}

const formatOffset = (us: Duration | null): string => (us === null ? 'unknown' : format(us));
