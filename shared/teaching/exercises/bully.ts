/** The Bully election. */

import { decodeReason } from '../../core/reasons.ts';
import { formatAll, pluralise } from '../../core/text/plural.ts';
import { formatBullySheet } from '../../scenarios/catalog/election/sheet.ts';
import type { SheetWording } from '../../scenarios/catalog/sheet-wording.ts';
import type { Run } from '../../scenarios/scenario.ts';
import { deliveriesOf, eventsOf, messageEventsOf } from './cluster.ts';
import {
  addDelay,
  countRunning,
  describeElection,
  diagramOf,
  type Election,
  electionScenario,
  formatTotals,
  type Outcome,
  outcomeOf,
  resultOf,
  summaryOf,
} from './election.ts';
import { fitsPage, formatSum, formatTotal, toTable, toWorking, type WorkingLine } from './format.ts';
import { inBothWordings } from './lines.ts';
import { describeIds, processNamer } from './processes.ts';
import { readBully } from './reader/election.ts';
import { readQuestion } from './reader/index.ts';
import { addRecoveries, formatAnswers, formatRecovery, splitRun } from './recovery.ts';
import { restateElection } from './sentences/readings.ts';
import type { Answer, Exercise } from './types.ts';

const title = 'The Bully election';

export const bully: Exercise = {
  name: 'bully',
  title,
  example: { nodes: '10', down: '8,10', initiator: '3' },
  difference: 'Every process that answers OK then asks all higher processes itself. NIL means that no answer came.',
  assignment: 'bully',
  prepare(typed, isRealTime) {
    const { question, input, remarks } = readQuestion(readBully, typed, isRealTime);
    const election = addDelay(question, isRealTime);
    const recovering = election.recovering.map(processNamer(election));
    const hasRecovery = recovering.length > 0;
    return {
      input,
      remarks,
      readings: restateElection(question),
      given: [
        ['Processes', describeIds(election)],
        ...describeElection(election),
        ...(hasRecovery ? [['Recovers afterwards', recovering.join(', then ')] as const] : []),
      ],
      scenario: addRecoveries(electionScenario(election, title, isRealTime), election, isRealTime),
      answer: (run) => (hasRecovery ? answerWithRecoveries(election, run) : answerOf(election, run)),
    };
  },
};

const kinds = ['bully.election', 'bully.ok', 'bully.coordinator'];

function answerOf(election: Election, run: Run): Answer | undefined {
  const outcome = outcomeOf(run, kinds);
  return (
    outcome && {
      summary: summaryOf(election, outcome),
      ...inBothWordings((wording) => linesOf(election, outcome, run, wording)),
      ...toWorking([
        ...explainCrash(election, outcome),
        ...workingOf(election, outcome),
        ...formatCases(election),
        ...formatLowerOnly([outcome]),
      ]),
      result: resultOf(election, outcome),
      diagram: { ...diagramOf(election, outcome), prefersGroups: true },
    }
  );
}

function answerWithRecoveries(election: Election, run: Run): Answer | undefined {
  const { recovering } = election;
  const nameOf = processNamer(election);
  const parts = splitRun(run).flatMap((part, i) => {
    const outcome = outcomeOf(part, kinds);
    const id = recovering[i - 1];
    if (outcome === undefined) return [];
    return {
      id,
      outcome,
      heading: id === undefined ? 'First election:' : `After process ${nameOf(id)} recovers:`,
      write: (wording: SheetWording) =>
        id === undefined ? linesOf(election, outcome, part, wording) : formatRecovery(id, outcome, nameOf, wording),
      marks: diagramOf(id === undefined ? election : { ...election, initiators: [id] }, outcome).marks,
    };
  });
  const whole = outcomeOf(run, kinds);
  if (whole === undefined || parts.length <= recovering.length) return undefined;
  const { lanes, events } = diagramOf(election, whole);
  return {
    summary: [
      `Process ${parts.map(({ outcome }) => `${nameOf(outcome.winner)} wins`).join(', and then ')}.`,
      ...parts.map(({ heading, outcome }) => `${heading} ${summaryOf(election, outcome)[1]}`),
    ],
    ...inBothWordings((wording) => parts.flatMap(({ write }) => write(wording))),
    ...toWorking([
      ...parts.flatMap(({ heading, outcome }) => [
        heading,
        ...explainCrash(election, outcome),
        ...workingOf(election, outcome),
        '',
      ]),
      `Delivered in all elections: ${formatTotal(parts.map(({ outcome }) => outcome.total))}`,
      ...formatLowerOnly(parts.map(({ outcome }) => outcome)),
    ]),
    result: { ...resultOf(election, whole), elections: parts.map(({ outcome }) => resultOf(election, outcome)) },
    diagram: {
      kind: 'run',
      lanes: lanes.map((lane) => ({
        ...lane,
        recoversUs: parts.find(({ id }) => id === lane.id)?.outcome.history[0]?.trueUs,
      })),
      events,
      prefersGroups: true,
      marks: parts.flatMap(({ marks }) => marks),
    },
  };
}

function linesOf(election: Election, outcome: Outcome, run: Run, wording: SheetWording): readonly string[] {
  const { down, crashing, initiators } = election;
  const nameOf = processNamer(election);
  if (crashing.length === 0) return formatBullySheet(run, nameOf, wording);
  const crash = outcome.history.findLastIndex(({ kind }) => kind === 'node.stopped');
  const second = outcome.history.slice(crash);
  const lost = listLostAnswers(outcome);
  const isLost = (event: Outcome['history'][number]): boolean =>
    event.kind === 'message.sent' && lost.some(({ node, to }) => node === event.to && to === event.node);
  const formatPart = (history: Outcome['history']): readonly string[] =>
    formatAnswers({ ...outcome, history: history.filter((event) => !isLost(event)) }, nameOf);
  const answers = formatPart(outcome.history);
  const before = formatPart(outcome.history.slice(0, crash)).length;
  return [
    ...down.map((id) => `Process ${nameOf(id)} is crashed`),
    ...initiators.map((id) => `Process ${nameOf(id)} is initiating the election`),
    ...answers.slice(0, before),
    ...crashing.map((id) => `Process ${nameOf(id)} is crashed`),
    ...lost.map(
      ({ node, to }) => `Message from process ${nameOf(node)} to ${nameOf(to)} is OK, but ${nameOf(to)} is crashed`,
    ),
    ...listRestarts(second).map((id) => `Process ${nameOf(id)} is initiating the election`),
    ...answers.slice(before),
    `Process ${nameOf(outcome.winner)} ${wording.coordinator}`,
  ];
}

/** The answers to a process that has crashed since it asked. */
const listLostAnswers = ({ history }: Outcome) =>
  eventsOf(messageEventsOf(history, ['bully.ok']), 'message.unanswered');

/** The processes that start again because no COORDINATOR has come. */
const listRestarts = (history: Outcome['history']): readonly number[] =>
  eventsOf(history, 'election.started').flatMap(({ node, why }) =>
    decodeReason(why).kind === 'no-coordinator' ? node : [],
  );

function explainCrash(election: Election, { history }: Outcome): readonly string[] {
  const nameOf = processNamer(election);
  const crashed = eventsOf(history, 'node.stopped').map(({ node }) => node);
  const waiting = listRestarts(history);
  if (crashed.length === 0) return [];
  const crashes = crashed.map((id) => `Process ${nameOf(id)} answers OK, and then crashes.`);
  if (waiting.length === 0) return [...crashes, 'A higher process is still running, so the election goes on.'];
  const verb = waiting.length === 1 ? 'starts' : 'start';
  return [
    ...crashes,
    `No COORDINATOR arrives, so ${formatAll(waiting.map(nameOf))} ${verb} again after a timeout. The counts include both elections.`,
  ];
}

/** In some courses the winner sends no COORDINATOR to the higher processes, which it has found to be crashed. */
function formatLowerOnly(outcomes: readonly Outcome[]): readonly string[] {
  const sent = outcomes.flatMap(({ history }) => eventsOf(messageEventsOf(history, kinds), 'message.sent'));
  const upwards = sent.filter(({ message, node, to }) => message.kind === 'bully.coordinator' && to > node).length;
  if (upwards === 0) return [];
  const rest = pluralise(sent.length - upwards, 'message is', 'messages are');
  return [`If the winner tells only the lower processes, ${sent.length} - ${upwards} = ${rest} sent in all.`];
}

function formatCases(election: Election): readonly string[] {
  const n = countRunning(election);
  if (n < 2 || election.crashing.length > 0) return [];
  return [
    `With n = ${n} running processes, the best case is n - 1 = ${n - 1}, if the highest starts.`,
    `The worst case is n² - 1 = ${n * n - 1}, if the lowest starts.`,
  ];
}

function workingOf(election: Election, outcome: Outcome): readonly WorkingLine[] {
  const { history, counts } = outcome;
  const nameOf = processNamer(election);
  const winner = nameOf(outcome.winner);
  /** Counts how often each process occurs in `ends`. Returns the counts above zero, in the order of the ids. */
  const perProcess = (ends: readonly number[]): readonly number[] =>
    election.ids.map((id) => ends.filter((end) => end === id).length).filter((count) => count > 0);
  const askers = deliveriesOf(history, 'bully.election').map(({ from }) => from);
  const asked = deliveriesOf(history, 'bully.ok').map(({ node }) => node);
  const askerIds = election.ids
    .filter((id) => askers.includes(id))
    .map(nameOf)
    .join(', ');
  const lost = listLostAnswers(outcome).length;
  const exception = lost === 0 ? '' : `; ${pluralise(lost, 'is', 'are')} not delivered`;
  const rows = [
    [
      'ELECTION',
      formatSum(perProcess(askers)),
      askers.length === 0 ? 'no higher process is running' : `from ${askerIds} to every higher running process`,
    ],
    ['OK', formatSum(perProcess(asked)), `one answer to each ELECTION${exception}`],
    ['COORDINATOR', `${counts['bully.coordinator']}`, `from ${winner} to the other running processes`],
  ];
  const table = toTable(rows, 3);
  return [
    `Process ${winner} wins, because no higher process answers it.`,
    ...(fitsPage(table) ? table : rows.map(([name, count, text]) => `${name}: ${count} (${text})`)),
    ...formatTotals(outcome),
  ];
}
