/** The state of the cluster as text: its leader, a table of the nodes, what happened last, and the verdicts. */

import { splitByStanding } from '../../../shared/checkers/standing.ts';
import type { Verdict } from '../../../shared/checkers/verdict.ts';
import { termNumberOf } from '../../../shared/core/protocol.ts';
import { describeAge, describeBound, describeDuration, describeSigned } from '../../../shared/core/text/duration.ts';
import { pluralise } from '../../../shared/core/text/plural.ts';
import { formatTable } from '../../../shared/core/text/table.ts';
import type { Duration } from '../../../shared/core/time.ts';
import { parseDuration } from '../../../shared/core/time.ts';
import { leadersOf } from '../../../shared/monitor/frames/leaders.ts';
import type { NodeView, StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { describeSplitBrain, findAlerts, withoutOutdated } from '../../../shared/monitor/sentences/alerts.ts';
import { caveatsOf, describeCheckDelay, summarisedVerdictsOf } from '../../../shared/monitor/sentences/caveats.ts';
import { describeLastElection } from '../../../shared/monitor/sentences/election-result.ts';
import { explainWaits } from '../../../shared/monitor/sentences/waits.ts';
import { judgeClocks } from '../../../shared/runtime/clock-agreement.ts';
import { describeInFull, stoppedTitle } from '../../../shared/runtime/sentences/clock-agreement.ts';
import { shownStatusOf, syncStatusWords } from '../../../shared/runtime/sentences/sync-status.ts';
import { type Layout, type Paint, type Style, wrapLine } from '../../common/cli/text.ts';
import { formatProblems, styleOfVerdict, summariseHeld } from './verdicts.ts';

export const plain: Paint = (_, text) => text;

interface Column {
  readonly title: string;
  readonly cell: (node: NodeView, state: StateView) => string;
}

const formatOptional = (us: number | null, formatter: (d: Duration) => string): string =>
  us === null ? '-' : formatter(us as Duration);

function statusCellOf(node: NodeView, state: StateView): string {
  if (node.failure !== undefined) return 'program failed';
  if (!node.up) return node.state;
  // The ledger's clock is never synchronised, so it has no status to show.
  if (node.role === 'ledger') return 'ledger';
  return syncStatusWords[shownStatusOf(node, state)];
}

const columns: readonly Column[] = [
  { title: 'node', cell: ({ name }) => name },
  { title: 'status', cell: statusCellOf },
  { title: 'follows', cell: ({ name, leader }) => (leader === name ? 'itself' : (leader ?? '-')) },
  { title: 'error', cell: ({ clock }) => formatOptional(clock.errorUs, describeSigned) },
  { title: 'estimate', cell: ({ clock }) => formatOptional(clock.offsetFromLeaderUs, describeSigned) },
  { title: 'bound', cell: ({ clock }) => formatOptional(clock.boundUs, describeBound) },
  {
    title: 'drift',
    cell: ({ clock }) =>
      clock.driftPpm === null ? '-' : `${clock.driftPpm > 0 ? '+' : ''}${Math.round(clock.driftPpm)} ppm`,
  },
];

const tableKey = 'error: clock - true time. estimate: clock - leader, as far as the node knows.';

/** A leader's offset is zero, so its row does not show why it is catching up. */
const explainLeaders = (state: StateView): readonly string[] =>
  leadersOf(state)
    .filter((node) => shownStatusOf(node, state) === 'catching-up')
    .map(({ name }) => `${name} is catching up with the group. Its followers are compared with it.`);

/** Two leaders or holders come in place of what holds, until a verdict lists them. */
function describeHeld(state: StateView): string {
  const isListed = (rule?: string): boolean => state.verdicts.some((one) => one.rule === rule && one.ongoing);
  return findAlerts(state).find(({ rule }) => !isListed(rule))?.text ?? summariseHeld(state.verdicts);
}

/** Every line is indented by two spaces, because the table's first column marks the leaders. */
const indent = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`);

/**
 * Fits the state into the layout. First the verdicts get shorter. Then the recent events go, the lines around the table,
 * the rows of the devices, and the verdicts. `hint` ends the last line.
 */
export function formatStatus(state: StateView, layout: Layout, hint = ''): readonly string[] {
  const { rows, paint } = layout;
  const width = layout.columns - 2;
  const wrap = (text: string): readonly string[] => indent(wrapLine(text, width));
  const head = formatHead(state, width, paint);
  const recent = [...explainLeaders(state), ...describeRecent(state), ...criticalSectionLine(state)].flatMap(wrap);
  const agreement = judgeClocks(state);
  const held = [
    state.setup?.sync === 'off' ? `${stoppedTitle}. To resume it: switch --sync on` : '',
    'node' in agreement ? describeInFull(agreement, undefined, state.spreadUs) : '',
    [describeHeld(state), describeCheckDelay(state), hint].filter(Boolean).join(' '),
  ]
    .filter((line) => line !== '')
    .map(wrap);
  const key = tableKey.length <= width ? paint('dim', `  ${tableKey}`) : '';
  const top = [...head, '', ...nodeLines(state, state.nodes, paint), key];
  const problems = problemLines(state, { ...layout, rows: rows - top.length - recent.length - held.flat().length });
  const verdicts = [...problems, ...held.flat()];
  if (top.length + recent.length + verdicts.length <= rows) return [...top, ...recent, ...verdicts];
  if (top.length + verdicts.length <= rows) return [...top, ...verdicts];

  const room = rows - head.length;
  const tableRows = Math.min(room, Math.max(countEssentialTableRows(state), room - verdicts.length));
  const lines = [...head, ...formatShortTable(state, { ...layout, rows: tableRows }), ...problems];
  for (const sentence of held) if (lines.length + sentence.length <= rows) lines.push(...sentence);
  return lines.slice(0, rows);
}

/** The rows that `formatStatus` needs for the leader, the members, and the names of the invariants that do not hold. */
export const countEssentialRows = (state: StateView, windowColumns: number): number =>
  formatHead(state, windowColumns - 2, plain).length +
  countEssentialTableRows(state) +
  problemLines(state, { rows: 0, columns: windowColumns, paint: plain }).length;

function problemLines(state: StateView, layout: Layout): readonly string[] {
  const now = state.checkDelayUs > 0 ? 'at the last check' : 'now';
  return indent(
    formatProblems(summarisedVerdictsOf(state), { ...layout, columns: layout.columns - 2 }, now, timeOf(state)),
  );
}

/** The state with every verdict in full. Each is on one line, however long. */
export function formatStatusTable(state: StateView, paint: Paint): readonly string[] {
  const current = withoutOutdated(state);
  // The verdicts of these invariants hold again, but showed a violation.
  const earlier = splitByStanding(state.verdicts).wrongEarlier.filter((one) => !state.verdicts.includes(one));
  // An alert contradicts a verdict that still says `holds`, so that is not green.
  const linesOf = (holds: boolean): readonly string[] =>
    state.verdicts
      .filter(({ verdict }) => (verdict === 'holds') === holds)
      .map((one) => verdictLine(one, current.includes(one) ? paint : plain));
  return [
    ...formatHead(state, Number.POSITIVE_INFINITY, paint),
    ...findAlerts(state).flatMap(({ part, text }) => (part === 'all' ? `  ${text}` : [])),
    ...linesOf(false),
    ...earlier.map((one) => verdictLine(one, paint, ' earlier')),
    '',
    ...nodeLines(state, state.nodes, paint),
    '',
    ...state.faults.map((fault) => `  fault: ${formatFault(fault)}`),
    ...electionLine(state, current.length < state.verdicts.length ? plain : paint),
    ...criticalSectionLine(state, true).map((line) => `  ${line}`),
    ...linesOf(true),
  ];
}

function formatHead(state: StateView, width: number, paint: Paint): readonly string[] {
  const leaders = wrapLine(
    `${formatLeaders(state)}   spread ${formatOptional(state.spreadUs, (us) => `${describeDuration(us)} (members only)`)}`,
    width,
  );
  return [
    ...leaders.map((line) => (leadersOf(state).length > 1 ? paint('red', line) : line)),
    ...caveatsOf(state).flatMap((text) => wrapLine(text, width).map((line) => paint('yellow', line))),
  ].map((line) => `  ${line}`);
}

function formatLeaders(state: StateView): string {
  const splitBrain = describeSplitBrain(state);
  if (splitBrain !== undefined) return splitBrain;
  const [leader] = leadersOf(state);
  return leader === undefined ? 'leader none' : `leader ${leader.name} (term ${termNumberOf(leader.term) ?? '-'})`;
}

const maxFaults = 3;
/** More rows would push the verdicts out of a standard terminal. */
const maxEssentialMembers = 10;
/** The titles, and the line that counts the nodes without a row. */
const otherTableRows = 2;

const countEssentialTableRows = ({ nodes }: StateView): number =>
  otherTableRows + Math.min(maxEssentialMembers, nodes.filter(({ role, up }) => role === 'member' || !up).length);

/** The most important nodes, in their usual order. The nodes that do not run are named even if they get no row. */
function formatShortTable(state: StateView, layout: Layout): readonly string[] {
  const { rows, paint } = layout;
  if (state.nodes.length < rows) return nodeLines(state, state.nodes, paint);
  const hiddenAt = (room: number): readonly NodeView[] =>
    sortByImportance(state).slice(Math.max(0, room - otherTableRows));
  const stopped = hiddenAt(rows).every(({ up }) => up) ? [] : wrapLine(`  ${nameStoppedNodes(state)}`, layout.columns);
  const hidden = hiddenAt(rows - stopped.length);
  const shown = state.nodes.filter((node) => !hidden.includes(node));
  const table = [...nodeLines(state, shown, paint), `  ... and ${hidden.length} more nodes`];
  return [...stopped.map((line) => paint('red', line)), ...(shown.length > 0 ? table : [])];
}

/** For example `down: kmc, master   paused: mit`. */
function nameStoppedNodes({ nodes }: StateView): string {
  const stopped = nodes.filter(({ up }) => !up);
  return [...Map.groupBy(stopped, ({ state }) => state)]
    .map(([state, group]) => `${state}: ${group.map(({ name }) => name).join(', ')}`)
    .join('   ');
}

/** The leaders come first, then the nodes that do not run, the members and the others. Clocks in sync come last in each group. */
function sortByImportance(state: StateView): readonly NodeView[] {
  const isInSync = (node: NodeView): boolean => node.role === 'ledger' || shownStatusOf(node, state) === 'synchronized';
  const rank = ({ name, leader, up, role }: NodeView): number =>
    [name === leader, !up, role === 'member', true].indexOf(true);
  return state.nodes.toSorted((a, b) => rank(a) - rank(b) || Number(isInSync(a)) - Number(isInSync(b)));
}

/** Returns the column titles and one line per node. */
function nodeLines(state: StateView, nodes: readonly NodeView[], paint: Paint): readonly string[] {
  const rows = [
    columns.map(({ title }) => title),
    ...nodes.map((node) => columns.map((column) => column.cell(node, state))),
  ];
  const style = (cell: string, row: number, column: number): string => {
    const node = nodes[row - 1];
    if (node === undefined) return paint('dim', cell);
    return columns[column]?.title === 'status' ? paint(styleOf(node, state), cell) : cell;
  };
  const marks = [' ', ...nodes.map(({ name, leader }) => (name === leader ? paint('yellow', '*') : ' '))];
  return formatTable(rows, { leftColumns: 3, style }).map((line, row) => `${marks[row]} ${line}`);
}

const verdictLine = ({ rule: invariant, verdict, detail }: Verdict, paint: Paint, when = ''): string =>
  `  ${invariant} ${paint(styleOfVerdict[verdict], verdict)}${when}${detail === '' ? '' : `: ${detail}`}`;

const formatFault = ({ verb, args }: StateView['faults'][number]): string => [verb, ...args].join(' ');

/** The web UI gives a jump in milliseconds, however large it is. */
function describeArgument(argument: string | number): string | number {
  const us = parseDuration(`${argument}`) ?? 0;
  return Math.abs(us) < 10e6 ? argument : `${us < 0 ? '-' : ''}${describeDuration(us)}`;
}

/** A state has no time of its own, but a clock minus its error is true time. */
const timeOf = ({ nodes }: StateView): number | undefined =>
  nodes.flatMap(({ clock: { clockUs, errorUs } }) =>
    clockUs === null || errorUs === null ? [] : clockUs - errorUs,
  )[0];

/** The newest active faults and the last election, oldest first. */
function describeRecent(state: StateView): readonly string[] {
  const { faults } = state;
  const { last, next } = state.elections;
  const nowUs = timeOf(state);
  const shown = faults.slice(faults.length > maxFaults ? 1 - maxFaults : 0);
  const events = shown.map((fault) => ({
    atUs: fault.sinceUs,
    text: formatFault({ ...fault, args: fault.args.map(describeArgument) }),
  }));
  if (last !== null && !next) events.push({ atUs: last.beganUs + last.durationUs, text: describeLastElection(last) });
  return [
    ...(shown.length < faults.length ? [`${faults.length - shown.length} older faults are still active`] : []),
    ...events
      .toSorted((a, b) => a.atUs - b.atUs)
      .map(({ atUs, text }) => (nowUs === undefined ? text : `${describeAge(nowUs - atUs)} ago: ${text}`)),
    ...(next ? ['an election has just been started, and is not counted yet'] : []),
  ];
}

/** Describes the last election and its message cost, if there was one. */
function electionLine({ elections: { last } }: StateView, paint: Paint): readonly string[] {
  if (last === null) return [];
  const { verdict, detail } = last.verdict;
  return [`  last election: ${describeLastElection(last)}; ${paint(styleOfVerdict[verdict], verdict)}: ${detail}`];
}

function criticalSectionLine({ nodes, mutex, ledger }: StateView, withCounts = false): readonly string[] {
  if (mutex === null) return [];
  const why = explainWaits(mutex).join(' ');
  const isFree = mutex.holders.length === 0 && why === '' && nodes.every((node) => node.mutex?.state !== 'wanted');
  const inside = isFree ? 'free' : `${mutex.holders.join(', ') || 'nobody'} inside`;
  const entries = withCounts ? `, ${pluralise(mutex.entries, 'entry', 'entries')}` : '';
  const incidents = withCounts ? `, ${ledger?.refused} refused, ${ledger?.overlaps} overlaps` : '';
  const ledgerText = ledger === null ? '' : `; the ledger holds ${ledger.value ?? 'nothing yet'}${incidents}`;
  return [`critical section (${mutex.algorithm}): ${inside}${entries}${ledgerText}`, ...(why === '' ? [] : [why])];
}

const styleOf = (node: NodeView, state: StateView): Style => {
  const status = shownStatusOf(node, state);
  if (!node.up) return 'red';
  return status === 'synchronized' ? 'green' : 'yellow';
};
