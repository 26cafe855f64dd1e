/** Berkeley's algorithm: the master reads every clock once, takes the mean, and sends each client its adjustment. */
import { type NodeId, nodeId } from '../../core/protocol.ts';
import { formatTable } from '../../core/text/table.ts';
import { type Duration, microseconds, minus, none, ppm, seconds } from '../../core/time.ts';
import { formatBerkeleySheet } from '../../simulation/scenario/catalog/lab-sheet.ts';
import type { Run, Scenario, ScenarioNode, TimelineEntry } from '../../simulation/scenario/scenario.ts';
import { type Clock, type Clocks, parseClocks } from './clock-input.ts';
import { agreeingClocks, explainLimit, type Limit, parseLimit } from './clock-limit.ts';
import { baseScenario, eventsOf, limitOffset, messageEventsOf, never } from './cluster.ts';
import {
  dayUs,
  fitsPage,
  formatClock,
  formatLength,
  formatMean,
  formatOperand,
  formatSigned,
  formatTwelveHourClock,
} from './format.ts';
import { maxRealOffset, withoutSpaces } from './input.ts';
import type { Answer, Exercise } from './types.ts';

const title = "Berkeley's algorithm";

/** The node with the highest id leads, so the master gets the highest id. The clients keep their order. */
const idOf = (index: number, { clocks }: Clocks): NodeId => nodeId(index === 0 ? clocks.length : index);

const describeLimit = ({ between, fromMaster }: Limit): string =>
  fromMaster === undefined
    ? `${formatLength(between)} between two clocks`
    : `${formatLength(fromMaster)} from the master's clock`;

export const berkeley: Exercise = {
  title,
  flags: ['clocks', 'limit'],
  example: { clocks: '3:00,3:25,2:50,9:10', limit: '1h' },
  difference:
    'The master counts its own clock like any other. It sends each client an adjustment instead of a time, because a time would be out of date when it arrives.',
  assignment: 'berkeley',
  prepare({ clocks: text = 'MASTER=3:00,KMC=3:15,MIT=3:25,TAPMI=2:50,SOLS=2:55', limit: limitText }, isRealTime) {
    const parsed = parseClocks(text, limitText !== undefined);
    const { clocks } = parsed;
    const limit = limitText === undefined ? undefined : parseLimit(limitText, clocks, isRealTime);
    const offsets = clocks.map(({ offset }) => offset);
    // True time is set midway between the clocks, so that a real node needs the smallest offset from it.
    const middle = Math.round((Math.min(...offsets) + Math.max(...offsets)) / 2);
    const nodes = clocks.map(
      ({ name, offset }, i): ScenarioNode => ({
        id: idOf(i, parsed),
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
      input: {
        clocks: clocks.map((clock) => `${clock.name}=${withoutSpaces(clock.text)}`).join(),
        ...(limitText !== undefined && { limit: withoutSpaces(limitText) }),
      },
      given: [
        ...clocks.map((clock, i) => [i === 0 ? `${clock.name} (master)` : clock.name, clock.text] as const),
        ...(limit === undefined ? [] : [['Limit', describeLimit(limit)] as const]),
        ['Network', 'a message takes 10 ms'],
      ],
      scenario: isRealTime ? withStepsToOffsets(scenario) : scenario,
      ...(limit !== undefined && { programError: 'your program cannot be given a limit: leave out --limit' }),
      answer: (run) => answerOf(parsed, limit, run),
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

function answerOf(input: Clocks, limit: Limit | undefined, run: Run): Answer | undefined {
  const { clocks, masterUs, midnightUs, isTimeOfDay, isTwelveHour, remarks } = input;
  const history = run.history.slice(run.history.findLastIndex(({ kind }) => kind === 'berkeley.round-started'));
  const [[started], [finished]] = [
    eventsOf(history, 'berkeley.round-started'),
    eventsOf(history, 'berkeley.round-finished'),
  ];
  const rows = clocks.flatMap((clock, i): readonly Row[] => {
    const id = idOf(i, input);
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
  const formatTime = isTwelveHour ? formatTwelveHourClock : formatClock;
  const reading = (offset: number): string => (isTimeOfDay ? formatTime : formatSigned)(masterUs + offset);
  const { before = [], after = [] } = limit === undefined ? {} : explainLimit(readings, limit, reading);
  return {
    lines: formatBerkeleySheet({ ...run, history, epoch }),
    working: [
      ...remarks,
      ...(rows.some(({ offset, measured }) => offset !== measured) ? [measurementNote] : []),
      signNote,
      sheetNote,
      '',
      ...tablesOf(rows, finished.average, reading),
      '',
      ...before,
      `Average offset: ${formatMean(
        averaged.map(({ offset }) => offset),
        finished.average,
      )}`,
      `Every clock ends at ${reading(finished.average)}.`,
      ...after,
    ],
    result: {
      averageUs: finished.average,
      endsAt: (isTimeOfDay ? formatClock : formatSigned)(masterUs + finished.average),
      clocks: rows.map(({ name, measured, by }) => ({ name, offsetUs: measured, adjustmentUs: by })),
      ...(limit !== undefined && { leftOut }),
    },
    diagram: {
      lanes: rows.map(({ id, name }, i) => ({ id, name, note: i === 0 ? `master, ${reading(0)}` : undefined })),
      events: messageEventsOf(history, ['berkeley.poll', 'berkeley.report', 'berkeley.adjust']),
      labelOf: (message, from) => {
        if (message.kind === 'berkeley.report') return reading(rows.find(({ id }) => id === from)?.measured ?? 0);
        // A minus sign at the start of a label would look like a dash of its arrow.
        return message.kind === 'berkeley.adjust' ? `by ${formatSigned(message.by)}` : undefined;
      },
      marks: rows.map(({ id, measured, by, adjustedUs }, i) => ({
        node: id,
        text: i === 0 ? `${formatSigned(by)} gives ${reading(by)}` : reading(measured + by),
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
function tablesOf(rows: readonly Row[], average: number, reading: (offset: number) => string): readonly string[] {
  const table = rows.map(({ name, measured, by }, i) => [
    i === 0 ? `${name} (master)` : name,
    reading(measured),
    formatSigned(measured),
    `${formatOperand(average)} - ${formatOperand(measured)} = ${formatSigned(by)}`,
    reading(measured + by),
  ]);
  const cells = [['Clock', 'Reads', 'Offset from master', 'Adjustment = average - offset', 'Ends at'], ...table];
  const whole = formatTable(cells, { leftColumns: 5 });
  if (fitsPage(whole)) return whole;
  const part = (from: number): readonly string[] =>
    formatTable(
      cells.map((row) => [...row.slice(0, 1), ...row.slice(from, from + 2)]),
      { leftColumns: 3 },
    );
  return [...part(1), '', ...part(3)];
}
