/** The state of the cluster as a table of text, one line per node. */

import { styleText } from 'node:util';
import { pluralise } from '../../../shared/checkers/plural.ts';
import { toOffset } from '../../../shared/offset.ts';
import { absenceOf, shownStatusOf, syncStatusWords } from '../../../shared/report/sync-status.ts';
import { formatTable } from '../../../shared/table.ts';
import type { Duration } from '../../../shared/time.ts';
import { formatBound, formatOffset } from '../../../shared/time.ts';
import { caveatsOf } from '../../console/protocol/caveats.ts';
import { describeSplitBrain, leadersOf } from '../../console/protocol/leaders.ts';
import type { NodeView, StateView, VerdictName, VerdictView } from '../../console/protocol/live-frames.ts';

type Style = Parameters<typeof styleText>[0];
/** Applies a style to text, or returns it unchanged if colours are off. */
export type Paint = (style: Style, text: string) => string;
export const plain: Paint = (_, text) => text;
/** `styleText` checks the stream, NO_COLOR and FORCE_COLOR itself. */
export const coloured: Paint = (style, text) => styleText(style, text, { stream: process.stdout });

interface Column {
  readonly title: string;
  readonly cell: (node: NodeView, state: StateView) => string;
}

const formatOptional = (us: number | null, formatter: (d: Duration) => string): string =>
  us === null ? '-' : formatter(us as Duration);

const columns: readonly Column[] = [
  { title: 'node', cell: ({ name }) => name },
  // The ledger's clock is never synchronised.
  {
    title: 'status',
    cell: (node, state) =>
      node.failure !== undefined
        ? 'program failed'
        : !node.up
          ? absenceOf(state, node.name)
          : node.role === 'ledger'
            ? 'ledger'
            : syncStatusWords[shownStatusOf(node, state)],
  },
  { title: 'follows', cell: ({ name, leader }) => (leader === name ? 'itself' : (leader ?? '-')) },
  { title: 'error', cell: ({ clock }) => formatOptional(clock.errorUs, formatOffset) },
  { title: 'offset', cell: ({ clock }) => formatOptional(toOffset(clock.offsetUs), formatOffset) },
  { title: 'bound', cell: ({ clock }) => formatOptional(clock.boundUs, formatBound) },
  {
    title: 'drift',
    cell: ({ clock }) =>
      clock.driftPpm === null ? '-' : `${clock.driftPpm > 0 ? '+' : ''}${Math.round(clock.driftPpm)} ppm`,
  },
];

/**
 * The leader and any problems come first. If the table needs more than `rows` lines, the invariants that hold are
 * summarised in one line, and long lists are truncated.
 */
export function formatStatusTable(
  state: StateView,
  paint: Paint,
  rows: number = Number.POSITIVE_INFINITY,
): readonly string[] {
  const { verdicts } = state;
  const caveats = caveatsOf(state).map((text) => `  ${paint('yellow', text)}`);
  const failing = verdicts.filter(({ verdict }) => verdict !== 'holds').map((verdict) => verdictLine(verdict, paint));
  const holding = verdicts.filter(({ verdict }) => verdict === 'holds').map((verdict) => verdictLine(verdict, paint));
  const footer = [...electionLine(state, paint), ...criticalSectionLine(state)];
  const spread = state.spreadUs === null ? '-' : formatOffset(state.spreadUs as Duration).slice(1);
  const leader = `  ${formatLeaders(state, paint)}   spread ${spread}`;
  const fullTable = [
    leader,
    ...caveats,
    ...failing,
    '',
    ...nodeLines(state, state.nodes, paint),
    '',
    ...footer,
    ...holding,
  ];
  if (fullTable.length <= rows) return fullTable;

  const summary = holding.length === 0 ? [] : [`  ${holding.length} invariants hold`];
  // Four lines are always present: the leader, two empty lines and the column titles.
  const freeRows = rows - 4 - caveats.length - footer.length - summary.length;
  const shownNodes = Math.max(1, Math.min(state.nodes.length, freeRows - Math.min(failing.length, minFindings)));
  const nodes = shownNodes < state.nodes.length ? sortByImportance(state) : state.nodes;
  return [
    leader,
    ...caveats,
    ...truncateList(failing, freeRows - shownNodes, 'findings'),
    '',
    ...truncateList(nodeLines(state, nodes, paint), shownNodes + 1, 'nodes'),
    '',
    ...footer,
    ...summary,
  ];
}

function formatLeaders(state: StateView, paint: Paint): string {
  const splitBrain = describeSplitBrain(state);
  if (splitBrain !== undefined) return paint('red', splitBrain);
  const [leader] = leadersOf(state);
  return leader === undefined ? 'leader none' : `leader ${leader.name} (term ${leader.term?.split('.')[0] ?? '-'})`;
}

/** This many findings (verdicts other than `holds`) stay visible, however many nodes there are. */
const minFindings = 3;

/** Truncates a list to `max` lines. The last line gives the number of omitted lines. */
const truncateList = (lines: readonly string[], max: number, noun: string): readonly string[] =>
  lines.length <= max
    ? lines
    : [...lines.slice(0, Math.max(0, max - 1)), `  ... and ${lines.length - Math.max(0, max - 1)} more ${noun}`];

/** Sorts the leaders first, then the nodes that are down or not synchronised. */
function sortByImportance(state: StateView): readonly NodeView[] {
  const isInSync = (node: NodeView): boolean => node.role === 'ledger' || shownStatusOf(node, state) === 'synchronized';
  const rank = (node: NodeView): number => (node.name === node.leader ? 0 : node.up && isInSync(node) ? 2 : 1);
  return state.nodes.toSorted((a, b) => rank(a) - rank(b));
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

const verdictLine = ({ rule: invariant, verdict, detail }: VerdictView, paint: Paint): string =>
  `  ${invariant} ${paint(styleOfVerdict[verdict], verdict)}${detail === '' ? '' : `: ${detail}`}`;

/** Describes the last election and its message cost, if there was one. */
function electionLine({ elections: { last } }: StateView, paint: Paint): readonly string[] {
  if (last === null) return [];
  const { verdict, detail } = last.verdict;
  const summary = `started by ${last.initiators.join(', ')}, ${last.leader ?? 'no node'} leads (term ${last.term?.split('.')[0] ?? '-'})`;
  return [`  last election: ${summary}, ${paint(styleOfVerdict[verdict], verdict)}: ${detail}`];
}

function criticalSectionLine({ mutex, ledger }: StateView): readonly string[] {
  if (mutex === null) return [];
  const inside = mutex.holders.length === 0 ? 'free' : `${mutex.holders.join(', ')} inside`;
  const ledgerText =
    ledger === null
      ? ''
      : `; the ledger holds ${ledger.value ?? 'nothing yet'}, ${ledger.refused} refused, ${ledger.overlaps} overlaps`;
  return [
    `  critical section (${mutex.algorithm}): ${inside}, ${pluralise(mutex.entries, 'entry', 'entries')}${ledgerText}`,
  ];
}

const styleOf = (node: NodeView, state: StateView): Style => {
  const status = shownStatusOf(node, state);
  if (!node.up || status === 'disrupted') return 'red';
  return status === 'synchronized' ? 'green' : 'yellow';
};

const styleOfVerdict: Readonly<Record<VerdictName, Style>> = {
  holds: 'green',
  'at-risk': 'yellow',
  'expected-violation': 'yellow',
  inconclusive: 'yellow',
  bug: 'red',
};
