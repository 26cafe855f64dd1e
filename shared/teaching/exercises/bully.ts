/** The Bully election. */

import { formatTable } from '../../core/text/table.ts';
import { formatBullySheet } from '../../simulation/scenario/catalog/election/sheet.ts';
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
import { fitsPage, formatSum } from './format.ts';
import { describeIds, formatNodes, mentionsZero, parseNodes, refuseConsoleId } from './process-input.ts';
import type { Exercise } from './types.ts';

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
    return {
      input: { nodes: formatNodes(ids), ...electionInput(election) },
      given: [['Processes', describeIds(ids)], ...describeElection(election)],
      scenario: electionScenario(election, title, isRealTime),
      answer(run) {
        const outcome = outcomeOf(run, ['bully.election', 'bully.ok', 'bully.coordinator']);
        if (outcome === undefined) return undefined;
        return {
          summary: summaryOf(outcome),
          lines: formatBullySheet(run),
          working: workingOf(election, outcome),
          result: resultOf(outcome),
          diagram: diagramOf(election, outcome),
        };
      },
    };
  },
};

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
