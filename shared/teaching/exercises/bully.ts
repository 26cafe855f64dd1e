/** The Bully election. */

import type { NodeId } from '../../core/protocol.ts';
import { formatTable } from '../../core/text/table.ts';
import { formatBullySheet } from '../../simulation/scenario/catalog/election/sheet.ts';
import type { Run } from '../../simulation/scenario/scenario.ts';
import { deliveriesOf } from './cluster.ts';
import {
  describeElection,
  diagramOf,
  type Election,
  electionInput,
  electionScenario,
  formatTotals,
  type Outcome,
  outcomeOf,
  parseElection,
  resultOf,
  summaryOf,
} from './election.ts';
import { fitsPage, formatSum, formatTotal } from './format.ts';
import { describeIds, formatNodes, mentionsZero, parseNodes, refuseConsoleId } from './process-input.ts';
import { addRecoveries, formatRecovery, parseRecoveries, splitRun } from './recovery.ts';
import type { Answer, Exercise } from './types.ts';

const title = 'The Bully election';

export const bully: Exercise = {
  title,
  example: { nodes: '10', down: '8,10', initiator: '3' },
  difference: 'Every process that answers OK then asks all higher processes itself. NIL means that no answer came.',
  assignment: 'bully',
  prepare(input, isRealTime) {
    const ids = parseNodes(input.nodes ?? '10', mentionsZero(input.down, input.initiator));
    if (isRealTime) refuseConsoleId('nodes', ids);
    const election = parseElection('bully', ids, input, isRealTime);
    const recovering = parseRecoveries(input.recover, election);
    const hasRecovery = recovering.length > 0;
    return {
      input: {
        nodes: formatNodes(ids),
        ...electionInput(election),
        ...(hasRecovery && { recover: recovering.join() }),
      },
      given: [
        ['Processes', describeIds(ids)],
        ...describeElection(election),
        ...(hasRecovery ? [['Recovers afterwards', recovering.join(', then ')] as const] : []),
      ],
      scenario: addRecoveries(electionScenario(election, title, isRealTime), recovering, election, isRealTime),
      ...(hasRecovery && { programError: 'your program is run in one election only: leave out --recover' }),
      answer: (run) => (hasRecovery ? answerWithRecoveries(election, recovering, run) : answerOf(election, run)),
    };
  },
};

const kinds = ['bully.election', 'bully.ok', 'bully.coordinator'];

function answerOf(election: Election, run: Run): Answer | undefined {
  const outcome = outcomeOf(run, kinds);
  return (
    outcome && {
      summary: summaryOf(outcome),
      lines: formatBullySheet(run),
      working: workingOf(election, outcome),
      result: resultOf(outcome),
      diagram: diagramOf(election, outcome),
    }
  );
}

function answerWithRecoveries(election: Election, recovering: readonly NodeId[], run: Run): Answer | undefined {
  const parts = splitRun(run).flatMap((part, i) => {
    const [outcome, id] = [outcomeOf(part, kinds), recovering[i - 1]];
    if (outcome === undefined) return [];
    return {
      id,
      outcome,
      heading: id === undefined ? 'First election:' : `After process ${id} recovers:`,
      lines: id === undefined ? formatBullySheet(part) : formatRecovery(id, outcome),
      marks: diagramOf(id === undefined ? election : { ...election, initiators: [id] }, outcome).marks,
    };
  });
  const whole = outcomeOf(run, kinds);
  if (whole === undefined || parts.length <= recovering.length) return undefined;
  const { lanes, events } = diagramOf(election, whole);
  return {
    summary: [
      `Process ${parts.map(({ outcome }) => `${outcome.winner} wins`).join(', and then ')}.`,
      ...parts.map(({ heading, outcome }) => `${heading} ${summaryOf(outcome)[1]}`),
    ],
    lines: parts.flatMap(({ lines }) => lines),
    working: [
      ...parts.flatMap(({ heading, outcome }) => [heading, ...workingOf(election, outcome), '']),
      `Delivered in all elections: ${formatTotal(parts.map(({ outcome }) => outcome.total))}`,
    ],
    result: { ...resultOf(whole), elections: parts.map(({ outcome }) => resultOf(outcome)) },
    diagram: {
      lanes: lanes.map((lane) => ({
        ...lane,
        recoversUs: parts.find(({ id }) => id === lane.id)?.outcome.history[0]?.trueUs,
      })),
      events,
      marks: parts.flatMap(({ marks }) => marks),
    },
  };
}

function workingOf(election: Election, outcome: Outcome): readonly string[] {
  const { history, winner, counts } = outcome;
  /** Counts how often each process occurs in `ends`. Returns the counts above zero, in the order of the ids. */
  const perProcess = (ends: readonly number[]): readonly number[] =>
    election.ids.map((id) => ends.filter((end) => end === id).length).filter((count) => count > 0);
  const askers = deliveriesOf(history, 'bully.election').map(({ from }) => from);
  const asked = deliveriesOf(history, 'bully.ok').map(({ node }) => node);
  const askerIds = election.ids.filter((id) => askers.includes(id)).join(', ');
  const rows = [
    [
      'ELECTION',
      formatSum(perProcess(askers)),
      askers.length === 0 ? 'no higher process is running' : `from ${askerIds} to every higher running process`,
    ],
    ['OK', formatSum(perProcess(asked)), 'one answer to each ELECTION'],
    ['COORDINATOR', `${counts['bully.coordinator']}`, `from ${winner} to the other running processes`],
  ];
  const table = formatTable(rows, { leftColumns: 3 });
  return [
    `Process ${winner} wins, because no higher process answers it.`,
    ...(fitsPage(table) ? table : rows.map(([name, count, text]) => `${name}: ${count} (${text})`)),
    ...formatTotals(outcome),
  ];
}
