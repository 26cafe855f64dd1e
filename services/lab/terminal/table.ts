/** The state of the cluster as a table of text, one line per node. */
import { styleText } from 'node:util';
import { formatTable } from '../../../shared/table.ts';
import type { Duration } from '../../../shared/time.ts';
import { format, formatBound } from '../../../shared/time.ts';
import { caveatsOf } from '../../console/protocol/caveats.ts';
import type { NodeView, StateView, VerdictView, VerdictWord } from '../../console/protocol/live-frames.ts';

type Style = Parameters<typeof styleText>[0];
/** Colours, where they are wanted. */
export type Paint = (style: Style, text: string) => string;
export const plain: Paint = (_, text) => text;
/** `styleText` itself asks the stream, NO_COLOR and FORCE_COLOR. */
export const coloured: Paint = (style, text) => styleText(style, text, { stream: process.stdout });

interface Column {
  readonly title: string;
  readonly of: (node: NodeView) => string;
}

const shown = (us: number | null, as: (d: Duration) => string): string => (us === null ? '-' : as(us as Duration));

const columns: readonly Column[] = [
  { title: 'node', of: ({ name }) => name },
  // Nobody sets the ledger's clock.
  { title: 'status', of: ({ up, role, clock }) => (!up ? 'down' : role === 'ledger' ? 'ledger' : clock.status) },
  { title: 'error', of: ({ clock }) => shown(clock.errorUs, format) },
  { title: 'offset', of: ({ clock }) => shown(clock.offsetUs, format) },
  { title: 'bound', of: ({ clock }) => shown(clock.boundUs, formatBound) },
  {
    title: 'drift',
    of: ({ clock }) => (clock.driftPpm === null ? '-' : `${clock.driftPpm > 0 ? '+' : ''}${Math.round(clock.driftPpm)} ppm`),
  },
];

/**
 * Who leads and what is wrong stand first. With fewer `rows` than all this takes, rules that hold become one line, and of long lists
 * the end is only counted.
 */
export function tableOf(state: StateView, paint: Paint, rows: number = Number.POSITIVE_INFINITY): readonly string[] {
  const { verdicts } = state;
  const caveats = caveatsOf(state).map((text) => `  ${paint('yellow', text)}`);
  const failing = verdicts.filter(({ verdict }) => verdict !== 'holds').map((verdict) => verdictLine(verdict, paint));
  const holding = verdicts.filter(({ verdict }) => verdict === 'holds').map((verdict) => verdictLine(verdict, paint));
  const end = [...electionLine(state, paint), ...sectionOf(state)];
  const spread = state.spreadUs === null ? '-' : format(state.spreadUs as Duration).slice(1);
  const leader = `  leader ${state.leader ?? 'nobody'}${state.term === null ? '' : ` (term ${state.term.split('.')[0]})`}   spread ${spread}`;
  const whole = [leader, ...caveats, ...failing, '', ...nodeLines(state, state.nodes, paint), '', ...end, ...holding];
  if (whole.length <= rows) return whole;

  const summary = holding.length === 0 ? [] : [`  ${holding.length} rules hold`];
  // The leader, two empty lines and the titles are always there.
  const room = rows - 4 - caveats.length - end.length - summary.length;
  const shownNodes = Math.max(1, Math.min(state.nodes.length, room - Math.min(failing.length, fewestFindings)));
  const nodes = shownNodes < state.nodes.length ? byConcern(state) : state.nodes;
  return [
    leader,
    ...caveats,
    ...shortened(failing, room - shownNodes, 'findings'),
    '',
    ...shortened(nodeLines(state, nodes, paint), shownNodes + 1, 'nodes'),
    '',
    ...end,
    ...summary,
  ];
}

/** So many stay visible however many nodes there are. */
const fewestFindings = 3;

/** The last of them tells how many are left out. */
const shortened = (lines: readonly string[], most: number, what: string): readonly string[] =>
  lines.length <= most ? lines : [...lines.slice(0, Math.max(0, most - 1)), `  ... and ${lines.length - Math.max(0, most - 1)} more ${what}`];

/** The node that leads, then those with whom something is wrong. */
function byConcern({ nodes, leader }: StateView): readonly NodeView[] {
  const calm = ({ name, up, role, clock }: NodeView): number =>
    name === leader ? 0 : !up || (role !== 'ledger' && clock.status !== 'synchronized') ? 1 : 2;
  return nodes.toSorted((a, b) => calm(a) - calm(b));
}

/** The titles, and a line for each node. */
function nodeLines({ leader }: StateView, nodes: readonly NodeView[], paint: Paint): readonly string[] {
  const rows = [columns.map(({ title }) => title), ...nodes.map((node) => columns.map((column) => column.of(node)))];
  const style = (cell: string, row: number, column: number): string => {
    const node = nodes[row - 1];
    if (node === undefined) return paint('dim', cell);
    return columns[column]?.title === 'status' ? paint(styleOf(node), cell) : cell;
  };
  const marks = [' ', ...nodes.map(({ name, up }) => (name === leader && up ? paint('yellow', '*') : ' '))];
  return formatTable(rows, { leftColumns: 2, style }).map((line, row) => `${marks[row]} ${line}`);
}

const verdictLine = ({ rule, verdict, detail }: VerdictView, paint: Paint): string =>
  `  ${rule} ${paint(styleOfVerdict[verdict], verdict)}${detail === '' ? '' : `: ${detail}`}`;

/** What the last election cost, once there was one. */
function electionLine({ elections: { last } }: StateView, paint: Paint): readonly string[] {
  if (last === null) return [];
  const { verdict, detail } = last.verdict;
  const called = `${last.initiators.join(', ')} called, ${last.leader ?? 'nobody'} leads (term ${last.term?.split('.')[0] ?? '-'})`;
  return [`  last election: ${called}, ${paint(styleOfVerdict[verdict], verdict)}: ${detail}`];
}

function sectionOf({ mutex, ledger }: StateView): readonly string[] {
  if (mutex === null) return [];
  const inside = mutex.holders.length === 0 ? 'nobody inside' : `${mutex.holders.join(', ')} inside`;
  const held = ledger === null ? '' : `; the ledger holds ${ledger.value ?? 'nothing yet'}, ${ledger.refused} refused, ${ledger.overlaps} overlaps`;
  return [`  critical section by ${mutex.algorithm}: ${inside}, ${mutex.entries} entries${held}`];
}

const styleOf = ({ up, clock }: NodeView): Style => {
  if (!up || clock.status === 'disrupted') return 'red';
  return clock.status === 'synchronized' ? 'green' : 'yellow';
};

const styleOfVerdict: Readonly<Record<VerdictWord, Style>> = {
  holds: 'green',
  'at-risk': 'yellow',
  'expected-violation': 'yellow',
  inconclusive: 'yellow',
  bug: 'red',
};
