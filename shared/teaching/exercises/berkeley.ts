/** Berkeley's algorithm: the master reads every clock once, takes the mean, and sends each client its adjustment. */

import { type NodeId, nodeId } from '../../core/protocol.ts';
import { type Duration, half, microseconds, minus, none, ppm, seconds } from '../../core/time.ts';
import { formatBerkeleySheet } from '../../scenarios/catalog/lab-sheet.ts';
import type { Run, Scenario, ScenarioNode, TimelineEntry } from '../../scenarios/scenario.ts';
import { agreeingClocks, explainLimit, type Limit } from './clock-limit.ts';
import { baseScenario, eventsOf, limitOffset, maxRealOffset, messageEventsOf, never } from './cluster.ts';
import { countDecimals, dayUs, fitsPage, formatClock, toTable, toWorking, type WorkingLine } from './format.ts';
import { inBothWordings, withTypedDate } from './lines.ts';
import { type BerkeleyQuestion, type Clock, readBerkeley } from './reader/berkeley.ts';
import { readQuestion } from './reader/index.ts';
import { restateBerkeley } from './sentences/readings.ts';
import type { Answer, Exercise } from './types.ts';
import { formatMean, formatReading, type Units, unitsOf } from './units.ts';

const title = "Berkeley's algorithm";

/** The node with the highest id leads, so the master gets the highest id. The clients keep their order. */
const idOf = (index: number, { clocks }: BerkeleyQuestion): NodeId => nodeId(index === 0 ? clocks.length : index);

const describeLimit = ({ between, fromMaster }: Limit, units: Units): string =>
  fromMaster === undefined
    ? `${units.length(between)} between two clocks`
    : `${units.length(fromMaster)} from the master's clock`;

/**
 * Whether the question has round trips or a unit of its own. The run then starts from the estimates of the clocks, and
 * the times that its messages take are not shown.
 */
const hasOwnTimes = ({ clocks, isPlain }: BerkeleyQuestion): boolean => isPlain || clocks[1]?.roundTrip !== undefined;

export const berkeley: Exercise = {
  name: 'berkeley',
  title,
  example: { clocks: '3:00,3:25,2:50,9:10', limit: '1h' },
  difference:
    'The master counts its own clock like any other. It sends each client an adjustment instead of a time, because a time would be out of date when it arrives.',
  assignment: 'berkeley',
  prepare(typed, isRealTime) {
    const { question, input, remarks } = readQuestion(readBerkeley, typed, isRealTime);
    const { clocks, limit } = question;
    const units = unitsOf(question);
    const roundTrips = clocks.flatMap(({ name, roundTrip }) =>
      roundTrip === undefined ? [] : `${name} ${units.length(roundTrip)}`,
    );
    const offsets = clocks.map(({ offset }) => offset);
    // True time is set midway between the clocks, so that a real node needs the smallest offset from it.
    const middle = Math.round((Math.min(...offsets) + Math.max(...offsets)) / 2);
    const nodes = clocks.map(
      ({ name, offset }, i): ScenarioNode => ({
        id: idOf(i, question),
        name: name.toLowerCase(),
        role: 'member',
        offset: microseconds(offset - middle),
        drift: ppm(0),
      }),
    );
    // The rule `historical` averages the largest set within gamma, even if that set is not a majority.
    const rule =
      limit === undefined ? ({ average: 'mean' } as const) : ({ average: 'historical', gamma: limit.between } as const);
    const scenario: Scenario = {
      ...baseScenario('berkeley', title),
      nodes,
      tuning: { berkeley: { discipline: 'offset', ...rule, probes: 1, period: never, gather: seconds(2) } },
      span: seconds(isRealTime ? 3 : 1),
    };
    return {
      input,
      remarks,
      readings: restateBerkeley(question),
      given: [
        ...clocks.map((clock, i) => [i === 0 ? `${clock.name} (master)` : clock.name, clock.text] as const),
        ...(limit === undefined ? [] : [['Limit', describeLimit(limit, units)] as const]),
        ...(roundTrips.length === 0 ? [] : [['Round trips', roundTrips.join(', ')] as const]),
        ...(hasOwnTimes(question) ? [] : [['Network', 'a message takes 10 ms'] as const]),
      ],
      scenario: isRealTime ? withStepsToOffsets(scenario) : scenario,
      answer: (run) => answerOf(question, run),
    };
  },
};

/**
 * A real node starts at most an hour from true time, and one step moves its clock by at most an hour. So a clock that
 * is further off gets the rest of its offset from steps. The master polls before they are done, so the polls of its
 * first round are lost, and the second round is the exercise.
 */
function withStepsToOffsets(scenario: Scenario): Scenario {
  const limit = (offset: Duration): Duration => limitOffset(offset, maxRealOffset);
  const timeline = scenario.nodes.flatMap(({ name, offset }) => {
    const steps: TimelineEntry[] = [];
    for (let rest = minus(offset, limit(offset)); rest !== 0; rest = minus(rest, limit(rest)))
      steps.push({ at: none, verb: 'clock', node: name, fault: { fault: 'step', by: limit(rest) } });
    return steps;
  });
  if (timeline.length === 0) return scenario;
  return {
    ...scenario,
    nodes: scenario.nodes.map((node) => ({ ...node, offset: limit(node.offset) })),
    timeline,
    links: [{ verb: 'lose', links: {}, probability: 1, message: 'berkeley.poll', nth: 1 }],
    tuning: { berkeley: { ...scenario.tuning?.berkeley, period: seconds(5) } },
    span: seconds(8),
  };
}

/** On a busy machine, a real node's clock may be read before it has reached its offset. */
const isMisread = ({ offset, measured }: Row): boolean => Math.abs(measured - offset) > seconds(2);

/** A clock's part in the round. `measured` is the offset that the master read, and `by` is the adjustment. */
interface Row extends Clock {
  readonly id: NodeId;
  readonly measured: Duration;
  readonly by: number;
  readonly adjustedUs: number;
}

const reportedOffsetOf = ({ measured, roundTrip = none }: Row): number => measured - half(roundTrip);

/** Times to which round trips are added all get the same number of decimals. */
function decimalsOf(rows: readonly Row[], masterUs: number): number | undefined {
  if (rows[1]?.roundTrip === undefined) return undefined;
  const times = [masterUs, ...rows.flatMap((row) => [row.measured, row.by, reportedOffsetOf(row)])];
  return countDecimals(times);
}

function answerOf(question: BerkeleyQuestion, run: Run): Answer | undefined {
  const { clocks, masterUs, midnightUs, notation, limit } = question;
  const units = unitsOf(question);
  const isTimeOfDay = notation !== 'duration';
  const history = run.history.slice(run.history.findLastIndex(({ kind }) => kind === 'berkeley.round-started'));
  const [started] = eventsOf(history, 'berkeley.round-started');
  const [finished] = eventsOf(history, 'berkeley.round-finished');
  const rows = clocks.flatMap((clock, i): readonly Row[] => {
    const id = idOf(i, question);
    const measured = i === 0 ? none : eventsOf(history, 'berkeley.sampled').find(({ of }) => of === id)?.offset;
    const adjusted = eventsOf(history, 'berkeley.adjusted').find(({ node }) => node === id);
    return measured === undefined || adjusted === undefined
      ? []
      : [{ ...clock, id, measured, by: adjusted.by, adjustedUs: adjusted.trueUs }];
  });
  if (started === undefined || finished === undefined || rows.length < clocks.length || rows.some(isMisread))
    return undefined;
  const readings = rows.map(({ name, measured }) => ({ name, offset: measured }));
  const averaged = limit === undefined ? readings : agreeingClocks(readings, limit.between);
  if (averaged.length !== finished.agreeing) return undefined;
  const leftOut = readings.filter((clock) => !averaged.includes(clock)).map(({ name }) => name);
  // The master's clock shows the given time when the round starts.
  const startedAt = run.epoch + started.trueUs;
  const origin = midnightUs ?? (isTimeOfDay ? startedAt - (startedAt % dayUs) : startedAt);
  const epoch = origin + masterUs - started.clockUs;
  const decimals = decimalsOf(rows, masterUs);
  const reading = (offset: number): string => formatReading(question, masterUs + offset, decimals);
  const ending = `Every clock ends at ${reading(finished.average)}.`;
  const summary = [ending, `Adjustments: ${rows.map(({ name, by }) => `${name} ${units.signed(by)}`).join(', ')}`];
  const { before = [], after = [] } = limit === undefined ? {} : explainLimit(readings, limit, reading, units);
  return {
    summary,
    ...inBothWordings((wording) =>
      hasOwnTimes(question)
        ? summary
        : formatBerkeleySheet({ ...run, history, epoch }, withTypedDate(wording, midnightUs)),
    ),
    ...toWorking([
      ...(rows.some(({ offset, measured }) => offset !== measured) ? [measurementNote] : []),
      signNote,
      ...(hasOwnTimes(question) ? [] : [sheetNote]),
      '',
      ...tablesOf(rows, finished.average, reading, units),
      '',
      ...before,
      `Average offset: ${formatMean(
        averaged.map(({ offset }) => offset),
        finished.average,
        units,
      )}`,
      ending,
      ...after,
    ]),
    result: {
      averageUs: finished.average,
      endsAt: isTimeOfDay ? formatClock(masterUs + finished.average, decimals) : reading(finished.average),
      clocks: rows.map(({ name, measured, by }) => ({ name, offsetUs: measured, adjustmentUs: by })),
      ...(limit !== undefined && { leftOut }),
    },
    diagram: {
      kind: 'run',
      lanes: rows.map(({ id, name }, i) => ({ id, name, note: i === 0 ? `master, ${reading(0)}` : undefined })),
      events: messageEventsOf(history, ['berkeley.poll', 'berkeley.report', 'berkeley.adjust']),
      hidesTimeAxis: hasOwnTimes(question),
      showsEveryLabel: true,
      labelOf: (message, from) => {
        const sender = rows.find(({ id }) => id === from);
        return message.kind === 'berkeley.report' && sender ? reading(reportedOffsetOf(sender)) : undefined;
      },
      // An adjustment stands where it arrives, because the arrows of many clocks are too close for their labels.
      marks: rows.map(({ id, by, adjustedUs }, i) => ({
        node: id,
        text: `by ${units.signed(by)}${i === 0 ? ` to ${reading(by)}` : ''}`,
        fromUs: adjustedUs,
      })),
    },
  };
}

const signNote = "A positive offset means that the clock is ahead of the master's.";
const sheetNote =
  'The clocks run on while the messages travel, so the output shows slightly later times than the table.';
const measurementNote = 'The master reads each clock over the network, so its readings differ a little from the input.';

/** One table, or two if one would be too wide for a page. */
function tablesOf(
  rows: readonly Row[],
  average: number,
  reading: (offset: number) => string,
  units: Units,
): readonly WorkingLine[] {
  const hasRoundTrips = rows[1]?.roundTrip !== undefined;
  const table = rows.map(({ name, measured, by, roundTrip = none }, i) => [
    i === 0 ? `${name} (master)` : name,
    ...(hasRoundTrips ? [reading(measured - half(roundTrip)), units.length(roundTrip)] : []),
    reading(measured),
    units.signed(measured),
    `${units.operand(average)} - ${units.operand(measured)} = ${units.signed(by)}`,
    reading(measured + by),
  ]);
  const estimate = hasRoundTrips ? ['Round trip', 'Estimate = reads + RTT / 2'] : [];
  const header = ['Clock', 'Reads', ...estimate, 'Offset from master', 'Adjustment = average - offset', 'Ends at'];
  const part = (from: number, until?: number): readonly WorkingLine[] =>
    toTable(
      [header, ...table].map((row) => [...row.slice(0, 1), ...row.slice(from, until)]),
      header.length,
    );
  return fitsPage(part(1)) ? part(1) : [...part(1, -2), '', ...part(-2)];
}
