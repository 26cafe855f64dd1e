/**
 * The elections on a ring. In `ring`, a message collects the ids of all running processes. In `chang-roberts`, it
 * carries only the highest id so far.
 */

import type { NodeId } from '../../core/protocol.ts';
import { didYouMean, listChoices, matchName } from '../../core/text/names.ts';
import { formatTable } from '../../core/text/table.ts';
import type { EventOf } from '../../runtime/history.ts';
import { formatRingSheet } from '../../simulation/scenario/catalog/election/sheet.ts';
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
import { formatSum, pageColumns } from './format.ts';
import { InputError, mismatch } from './input.ts';
import { describeIds, mentionsZero, parseIds, parseNodes, refuseConsoleId } from './process-input.ts';
import type { Exercise, Input, Message } from './types.ts';

const title = 'The ring election';

export const ringAlgorithms = ['ring', 'chang-roberts'] as const;
const variants = {
  ring: {
    description: 'ELECTION collects the ids of all running processes',
    kinds: ['ring.election', 'ring.coordinator'],
    linesOf: formatRingSheet,
    workingOf: listWorking,
  },
  'chang-roberts': {
    description: 'Chang and Roberts: ELECTION carries the highest id so far',
    kinds: ['chang-roberts.election', 'chang-roberts.elected'],
    linesOf: changRobertsLines,
    workingOf: changRobertsWorking,
  },
};

export const ring: Exercise = {
  title,
  algorithms: ringAlgorithms,
  example: { order: '3,5,0,1,4', down: '5', initiator: '0' },
  difference: 'Each process sends to the next running process of the ring, and the highest running process wins.',
  assignment: 'ring',
  prepare(input, isRealTime) {
    const { algorithm: typed = 'ring' } = input;
    const algorithm = matchName(typed, ringAlgorithms);
    if (algorithm === undefined)
      throw mismatch('algorithm', typed, `${listChoices(ringAlgorithms)}${didYouMean(typed, ringAlgorithms)}`);
    const ids = parseRing(input);
    if (isRealTime) refuseConsoleId(input.order === undefined ? 'nodes' : 'order', ids);
    const election = parseElection(algorithm, ids, input, isRealTime);
    const { description, kinds, linesOf, workingOf } = variants[algorithm];
    return {
      input: { order: ids.join(), ...electionInput(election), ...(input.algorithm !== undefined && { algorithm }) },
      given: [
        ...(input.algorithm === undefined ? [] : [['Algorithm', description] as const]),
        ['Ring', [...ids, ids[0]].join(' -> ')],
        ...describeElection(election),
      ],
      scenario: electionScenario(election, title, isRealTime),
      answer(run) {
        const outcome = outcomeOf(run, kinds);
        if (outcome === undefined) return undefined;
        return {
          summary: summaryOf(outcome),
          lines: linesOf(run, outcome),
          working: [...workingOf(election, outcome), ...formatTotals(outcome)],
          result: resultOf(outcome),
          diagram: { ...diagramOf(election, outcome), labelOf },
        };
      },
    };
  },
};

function parseRing({ nodes, order, down, initiator }: Input): readonly NodeId[] {
  if (nodes === undefined) return parseIds('order', order ?? '1-8', 2);
  const ids = parseNodes(nodes, mentionsZero(down, initiator));
  if (order === undefined) return ids;
  const ordered = parseIds('order', order, 2);
  if (Number(nodes) === ordered.length || ids.join() === ordered.toSorted((a, b) => a - b).join()) return ordered;
  throw new InputError(
    'order',
    `these are not the processes ${describeIds(ids)}: list each of them, or leave out --nodes`,
  );
}

const formatList = (ids: readonly number[]): string => `[${ids.join(', ')}]`;

function labelOf(message: Message): string | undefined {
  if (message.kind === 'chang-roberts.election') return `${message.candidate}`;
  return message.kind === 'ring.election' ? formatList(message.list) : undefined;
}

type Hop = EventOf<'message.received'>;

/** The rows for one message and its path. A long path continues in further rows. */
function pathRows(name: string, hops: readonly Hop[], ending = ''): readonly (readonly string[])[] {
  if (hops.length === 0) return [[name, '0', 'no other process is running']];
  const path = `${[hops[0]?.from, ...hops.map(({ node }) => node)].join(' -> ')}${ending}`;
  const lines = path.match(new RegExp(String.raw`\S.{0,${pageColumns - 28}}(?= ->|$)`, 'g')) ?? [];
  return lines.map((line, i) => (i === 0 ? [name, `${hops.length}`, line] : ['', '', line]));
}

function listWorking({ initiators }: Election, { history, winner }: Outcome): readonly string[] {
  const hopsOf = (kind: string, initiator: NodeId): readonly Hop[] =>
    deliveriesOf(history, kind).filter(({ message }) => 'initiator' in message && message.initiator === initiator);
  const lists = initiators.map((id) => {
    const returned = hopsOf('ring.election', id).at(-1)?.message;
    return formatList(returned?.kind === 'ring.election' ? returned.list : [id]);
  });
  const rows = ['ELECTION', 'COORDINATOR'].flatMap((name) =>
    initiators.flatMap((id) =>
      pathRows(initiators.length === 1 ? name : `${name} of ${id}`, hopsOf(`ring.${name.toLowerCase()}`, id)),
    ),
  );
  return [
    `Process ${winner} wins, because it is the highest in ${lists.join(' and in ')}.`,
    ...formatTable(rows, { leftColumns: 3 }),
  ];
}

const candidateOf = ({ message }: Hop): NodeId | undefined =>
  message.kind === 'chang-roberts.election' ? message.candidate : undefined;

/** Like the lines of `ring`, with a line for each ELECTION that is delivered. */
function changRobertsLines(run: Run, { history }: Outcome): readonly string[] {
  const lines = formatRingSheet(run);
  const hops = deliveriesOf(history, 'chang-roberts.election').map(
    (hop) => `Process ${hop.from} sends ELECTION(${candidateOf(hop)}) to ${hop.node}`,
  );
  return lines.toSpliced(-1, 0, ...hops);
}

function changRobertsWorking(_: Election, { history, winner }: Outcome): readonly string[] {
  const byCandidate = [...Map.groupBy(deliveriesOf(history, 'chang-roberts.election'), candidateOf)];
  const rows = [
    ...byCandidate.flatMap(([candidate, hops]) =>
      pathRows(`ELECTION(${candidate})`, hops, candidate === winner ? '' : ', which is higher'),
    ),
    ...pathRows(`ELECTED(${winner})`, deliveriesOf(history, 'chang-roberts.elected')),
  ];
  return [
    `Process ${winner} wins, because only its id goes all the way round. A higher process stops every other id.`,
    ...formatTable(rows, { leftColumns: 3 }),
    `ELECTION messages: ${formatSum(byCandidate.map(([, { length }]) => length))}`,
  ];
}
