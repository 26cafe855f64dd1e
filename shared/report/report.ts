/** A whole run, printed: its course, how the clocks ended, what the checkers found, and the lab sheet's words for it. */
import { finalClocks, type Judgement, namesOf, type Run } from '../scenario/scenario.ts';
import { formatTable } from '../table.ts';
import { type Duration, format, formatBound } from '../time.ts';
import { nameOf, nameWidth, printable, transcript } from './transcript.ts';

export interface Detail {
  /** Every message and event, not only the findings. */
  readonly course: boolean;
  /** Each line of it with its logical time. */
  readonly stamps?: boolean;
}

export function report(run: Run, judgement: Judgement, { course, stamps = false }: Detail): readonly string[] {
  const { scenario, history, from, jitter } = run;
  const names = namesOf(scenario);
  const verdicts = judgement.verdicts.map(({ verdict, rule, detail }) => [verdict, `${rule}: ${detail}`]);
  const expected = [
    ...judgement.expectations.map(({ met, says }) => `${met ? 'met    ' : 'NOT MET'} ${says}`),
    ...judgement.unexpected.map((says) => `NOT MET ${says}`),
  ];
  return [
    `# ${scenario.name}: ${scenario.title}`,
    ...(course ? section('Course', transcript(history, names, from, { stamps })) : []),
    ...section('Clocks at the end', clocks(run)),
    ...section('Verdicts', labelled(verdicts, 'expected-violation'.length)),
    ...(expected.length === 0 ? [] : section('Expectations', expected)),
    ...(jitter === 0
      ? []
      : ['', `Messages took up to ${format(jitter).slice(1)} longer than their links: numbers worked out by hand may be off by as much.`]),
    ...(scenario.labSheet === undefined ? [] : section('As on the lab sheet', scenario.labSheet(run))),
  ].map(printable);
}

const section = (heading: string, lines: readonly string[]): readonly string[] => ['', `## ${heading}`, '', ...lines];

const labelled = (rows: readonly (readonly string[])[], labelWidth: number): readonly string[] =>
  formatTable(rows, { leftColumns: 2, gap: ' ', minWidths: [labelWidth] });

function clocks(run: Run): readonly string[] {
  const names = namesOf(run.scenario);
  const rows = [...finalClocks(run)].map(([id, { errorUs, offsetUs, trueOffsetUs, boundUs }]) => {
    const claim = boundUs === null ? 'claims nothing' : `offset ${signed(offsetUs)} ${formatBound(boundUs)}, truly ${signed(trueOffsetUs)}`;
    return [printable(nameOf(names, id)), `error ${format(errorUs)}, ${claim}`];
  });
  return labelled(rows, nameWidth(names));
}

const signed = (us: Duration | null): string => (us === null ? 'unknown' : format(us));
