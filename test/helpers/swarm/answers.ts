/** Asks the web UI, `status` and the replay of a saved history the same questions, at one moment of a console. */
import { expect } from 'vitest';
import { formatStatus, plain } from '../../../services/lab/terminal/table.ts';
import { Recording } from '../../../services/web/data/simulation/worker/recording.ts';
import { describeOutcome } from '../../../services/web/views/overview/election-diagram.ts';
import { verdictLineOf } from '../../../services/web/views/overview/summary-lines.ts';
import { describeFaults } from '../../../services/web/views/part-view/part-status.ts';
import { splitByStanding } from '../../../shared/checkers/standing.ts';
import { isNote } from '../../../shared/runtime/history.ts';
import { headerOf, inTimeOrder, writeHistorySpan } from '../../../shared/simulation/formats/history.ts';
import { readHistory } from '../../../shared/simulation/formats/history-reader.ts';

function eventsOf({ history }) {
  const events = [];
  for (let page = history.after(0, 1e6); page.events.length > 0; page = history.after(page.next, 1e6))
    events.push(...page.events);
  return inTimeOrder(events);
}

/** Saves the history up to `untilUs`, and opens the file as `replay` and as the web UI do. */
function replay(monitor, untilUs, isLater = () => false) {
  const events = eventsOf(monitor).filter((event) => event.trueUs <= untilUs && !isLater(event));
  const { file } = readHistory(writeHistorySpan({ header: headerOf(monitor.runInfo), events, untilUs }), 'saved');
  const recording = new Recording(file);
  let state;
  while (!recording.isOver) state = recording.tick()[0].state;
  return { state, verdicts: recording.check().verdicts };
}

const nodesIn = ({ leader, nodes }) => ({
  leader,
  // A history records a start, but not that somebody expects one.
  nodes: nodes.map(({ name, state, up, leader }) => [name, state === 'starting' ? 'down' : state, up, leader].join()),
});

function verdictsIn(verdicts) {
  const { wrongNow, wrongEarlier, undecided } = splitByStanding(verdicts);
  const list = (some) => some.map(({ rule, verdict }) => `${rule} ${verdict}`).toSorted();
  return { wrongNow: list(wrongNow), wrongEarlier: list(wrongEarlier), undecided: list(undecided) };
}

function electionIn({ elections: { last } }) {
  const counts = Object.entries(last?.messages ?? {}).map(([kind, one]) => [kind, one.attempted, one.delivered].join());
  return last && { leader: last.leader, term: last.term, durationUs: last.durationUs, late: last.late, counts };
}

function compareViews({ snapshot: { state }, highlights: { election }, nodes }, context) {
  const status = formatStatus(state, { rows: 200, columns: 2_000, paint: plain }).join('\n');
  expect(status.split('\n')[0], context).toContain(state.leader === null ? 'leader none' : `${state.leader} (term`);
  for (const { name } of state.nodes.filter(({ up }) => !up)) {
    const [, word] = new RegExp(`^  ${name} +(\\w+)`, 'm').exec(status);
    expect(describeFaults(state), context).toMatch(new RegExp(`${name}[^.]* (is|are) ${word}\\.`));
  }
  expect(/not hold now|(is|are) violated/.test(verdictLineOf(state).text), context).toBe(
    status.includes('Does not hold now'),
  );

  const { last, next } = state.elections;
  for (const { attempted, delivered } of Object.values(last?.messages ?? {}))
    expect(delivered, context).toBeLessThanOrEqual(attempted);
  if (next || !election?.isOver) return;
  const title = describeOutcome(election, (id) => nodes.find((node) => node.id === id).name);
  const [, winners, delivered] = /^(.* won).*?(\d+)(?: messages?)? delivered/.exec(title);
  expect(status, context).toMatch(new RegExp(`${winners} the election.*\\(${delivered} message`));
  const inTable = Object.values(last.messages).reduce((sum, counts) => sum + counts.delivered, 0);
  const arrows = election.messages.filter(({ outcome }) => outcome === 'received').length;
  expect([inTable, arrows], context).toEqual([Number(delivered), Number(delivered)]);
}

/** `gone` are the nodes that the console knew to be gone at its last tick. */
export function compareAnswers(monitor, gone, context) {
  compareViews(monitor, context);
  const { atUs, state } = monitor.snapshot;
  const saved = replay(monitor, atUs);
  expect(nodesIn(saved.state), context).toEqual(nodesIn(state));
  expect(splitByStanding(saved.verdicts).bugs, context).toEqual([]);
  // While the console waits for a node, its verdicts describe an earlier instant, and the views say so.
  const { checkedUntilUs = atUs } = monitor;
  const later = eventsOf(monitor).filter(({ kind, trueUs }) => trueUs > checkedUntilUs && !isNote(kind));
  // The checks wait just before a silence, unless the node is known to be gone. A crash follows the node's last event.
  const isAwaited = ({ kind, state, node, incarnation, trueUs }) =>
    kind === 'node.silent' &&
    ((trueUs === checkedUntilUs && !gone.includes(node)) ||
      (state === undefined && later.some((event) => event.node === node && event.incarnation === incarnation)));
  const isCurrent = checkedUntilUs === atUs && state.nodes.every(({ up }) => up);
  const checked = isCurrent ? saved : replay(monitor, checkedUntilUs, isAwaited);
  expect(electionIn(checked.state), context).toEqual(electionIn(state));
  expect(verdictsIn(checked.verdicts), context).toEqual(verdictsIn(state.verdicts));
  expect(verdictsIn(checked.state.verdicts), context).toEqual(verdictsIn(state.verdicts));
}
