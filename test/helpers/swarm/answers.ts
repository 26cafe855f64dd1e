/** Asks the web UI, `status` and the replay of a saved history the same questions, at one moment of a console. */
import { expect } from 'vitest';
import { formatStatus, plain } from '../../../services/lab/terminal/table.ts';
import { describeFaults } from '../../../services/web/components/part-view/part-status.ts';
import { verdictLineOf } from '../../../services/web/data/analysis/summary-lines.ts';
import { Recording } from '../../../services/web/data/simulation/worker/recording.ts';
import { splitByStanding } from '../../../shared/checkers/standing.ts';
import { inTimeOrder, writeHistorySpan } from '../../../shared/histories/file/history.ts';
import { readHistory } from '../../../shared/histories/file/history-reader.ts';
import { findAlerts } from '../../../shared/monitor/sentences/alerts.ts';
import { describeLastElection } from '../../../shared/monitor/sentences/election-result.ts';
import { compareRounds } from './page.ts';

function eventsOf({ history }) {
  const events = [];
  for (let page = history.after(0, 1e6); page.events.length > 0; page = history.after(page.next, 1e6))
    events.push(...page.events);
  return inTimeOrder(events);
}

/** Saves the history up to `untilUs`, and opens the file as `replay` and as the web UI do. */
function replay(monitor, untilUs) {
  const events = eventsOf(monitor).filter((event) => event.trueUs <= untilUs);
  const { file } = readHistory(writeHistorySpan({ header: { run: monitor.runInfo }, events, untilUs }), 'saved');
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
  // Only a console knows what its screens have shown.
  const { wrongNow, wrongEarlier, undecided } = splitByStanding(verdicts.map(({ earlier, ...own }) => own));
  const list = (some) => some.map(({ rule, verdict }) => `${rule} ${verdict}`).toSorted();
  return { wrongNow: list(wrongNow), wrongEarlier: list(wrongEarlier), undecided: list(undecided) };
}

function electionIn({ elections: { last } }) {
  const counts = Object.entries(last?.messages ?? {}).map(([kind, one]) => [kind, one.attempted, one.delivered].join());
  return last && { leader: last.leader, term: last.term, durationUs: last.durationUs, late: last.late, counts };
}

function compareViews({ snapshot: { state }, nodes }, store, context) {
  const shown = store.snapshots.last.state;
  const election = store.journal.lastAt('election', Infinity);
  const status = formatStatus(state, { rows: 200, columns: 2_000, paint: plain }).join('\n');
  expect(status.split('\n')[0], context).toContain(state.leader === null ? 'leader none' : `${state.leader} (term`);
  for (const { name } of state.nodes.filter(({ up }) => !up)) {
    const [, word] = new RegExp(`^  ${name} +(\\w+)`, 'm').exec(status);
    expect(describeFaults(shown), context).toMatch(new RegExp(`${name}[^.]* (is|are) ${word}\\.`));
  }
  const { text } = verdictLineOf(shown);
  // The page has one line, which names two leaders or holders before any lesser violation.
  const [rivals] = /^[^.]* at the same time\. That [^.]*\./.exec(text) ?? [];
  const absence = findAlerts(shown).find((alert) => alert.isAboutAbsence && text.startsWith(alert.text));
  if (absence) expect(status, context).toContain(absence.rule ?? absence.text);
  else if (rivals) expect(status, context).toContain(rivals);
  else expect(/^(Expected|Possibly|A bug)/.test(text), context).toBe(status.includes('Does not hold'));

  const { last, next } = state.elections;
  for (const { attempted, delivered } of Object.values(last?.messages ?? {}))
    expect(delivered, context).toBeLessThanOrEqual(attempted);
  if (next || !election?.isOver) return;
  expect(status, context).toContain(describeLastElection(last));
  const winners = election.winners.map((id) => nodes.find((node) => node.id === id).name);
  expect(last, context).toMatchObject({ winners, sent: election.messageCount, delivered: election.delivered });
  const inTable = Object.values(last.messages).reduce((sum, counts) => sum + counts.delivered, 0);
  const arrows = election.messages.filter(({ outcome }) => outcome === 'received').length;
  expect([inTable, arrows], context).toEqual([last.delivered, last.delivered]);
}

export function compareAnswers(cluster, store, context) {
  const { monitor } = cluster;
  compareViews(monitor, store, context);
  compareRounds(cluster, store, context);
  const { atUs, state } = monitor.snapshot;
  const saved = replay(monitor, atUs);
  expect(nodesIn(saved.state), context).toEqual(nodesIn(state));
  expect(electionIn(saved.state), context).toEqual(electionIn(state));
  expect(verdictsIn(saved.verdicts), context).toEqual(verdictsIn(state.verdicts));
  expect(verdictsIn(saved.state.verdicts), context).toEqual(verdictsIn(state.verdicts));
  expect(splitByStanding(saved.verdicts).bugs, context).toEqual([]);
}
