/**
 * The elections on a ring. In `ring`, a message collects the ids of all running processes. In `chang-roberts`, it
 * carries only the highest id so far. In `hirschberg-sinclair`, the candidates probe further in each phase.
 */

import type { NodeId } from '../../core/protocol.ts';
import type { EventOf } from '../../runtime/history.ts';
import { formatRingSheet } from '../../scenarios/catalog/election/sheet.ts';
import type { SheetWording } from '../../scenarios/catalog/sheet-wording.ts';
import type { Run } from '../../scenarios/scenario.ts';
import { deliveriesOf, eventsOf } from './cluster.ts';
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
import { formatSum, pageColumns, toTable, toWorking, type WorkingLine } from './format.ts';
import { inBothWordings } from './lines.ts';
import { type Namer, processNamer } from './processes.ts';
import { readRing, ringAlgorithms } from './reader/election.ts';
import { readQuestion } from './reader/index.ts';
import { formatPhases, listPhases } from './ring-phases.ts';
import { restateElection } from './sentences/readings.ts';
import type { Exercise, Message } from './types.ts';

const title = 'The ring election';

const variants = {
  ring: {
    description: 'ELECTION collects the ids of all running processes',
    kinds: ['ring.election', 'ring.coordinator'],
    workingOf: listWorking,
    casesOf: (n: number, k: number) => [
      k === 1
        ? `With n = ${n} running processes, one initiator always takes 2n = ${2 * n}. If all start, it is 2n² = ${2 * n * n}.`
        : `With n = ${n} running processes, k = ${k} initiators always take 2nk = ${2 * n * k}.`,
    ],
  },
  'chang-roberts': {
    description: 'Chang and Roberts: ELECTION carries the highest id so far',
    kinds: ['chang-roberts.election', 'chang-roberts.elected'],
    workingOf: changRobertsWorking,
    casesOf: (n: number, k: number) =>
      k === 1
        ? [
            `With n = ${n} running processes and one initiator, the best case is 2n = ${2 * n}, if the highest starts.`,
            `The worst case is 3n - 1 = ${3 * n - 1}, if the process after the highest starts.`,
          ]
        : [
            `If all n = ${n} running processes start, the best case is 3n - 1 = ${3 * n - 1}, with ascending ids.`,
            `The worst case is n(n + 1) / 2 + n = ${(n * (n + 1)) / 2 + n}, with descending ids.`,
          ],
  },
  'hirschberg-sinclair': {
    description: 'Hirschberg and Sinclair: PROBE goes both ways, twice as far in each phase',
    kinds: ['hirschberg-sinclair.probe', 'hirschberg-sinclair.reply', 'hirschberg-sinclair.elected'],
    workingOf: formatPhases,
    casesOf: (n: number) => [
      `With n = ${n} running processes, no order takes more than 8n(1 + ⌈log₂ n⌉) + n = ${8 * n * (1 + (n - 1).toString(2).length) + n}.`,
    ],
  },
};

export const ring: Exercise = {
  name: 'ring',
  title,
  algorithms: ringAlgorithms,
  example: { order: '3,5,0,1,4', down: '5', initiator: '0' },
  difference: 'A message skips the crashed processes of the ring, and the highest running process wins.',
  assignment: 'ring',
  prepare(typed, isRealTime) {
    const { question, input, remarks } = readQuestion(readRing, typed, isRealTime);
    const election = addDelay(question, isRealTime);
    const nameOf = processNamer(question);
    const { description, kinds, workingOf, casesOf } = variants[question.algorithm];
    const names = election.ids.map(nameOf);
    return {
      input,
      remarks,
      readings: restateElection(question),
      given: [
        ...(input.algorithm === undefined ? [] : [['Algorithm', description] as const]),
        ['Ring', [...names, names[0]].join(' -> ')],
        ...describeElection(election),
      ],
      scenario: electionScenario(election, title, isRealTime),
      answer(run) {
        const outcome = outcomeOf(run, kinds);
        if (outcome === undefined) return undefined;
        const running = countRunning(election);
        const cases = running < 2 ? [] : casesOf(running, election.initiators.length);
        const phases = listPhases(election, outcome);
        return {
          summary: summaryOf(election, outcome),
          ...inBothWordings((wording) => linesOf(run, outcome, nameOf, wording)),
          ...toWorking([...workingOf(election, outcome), ...formatTotals(outcome), ...cases]),
          result: { ...resultOf(election, outcome), ...(election.algorithm === 'hirschberg-sinclair' && { phases }) },
          diagram: { ...diagramOf(election, outcome), labelOf: (message) => labelOf(message, nameOf) },
        };
      },
    };
  },
};

const formatList = (ids: readonly number[], nameOf: Namer): string => `[${ids.map(nameOf).join(', ')}]`;

function labelOf(message: Message, nameOf: Namer): string | undefined {
  if (message.kind === 'chang-roberts.election' || message.kind === 'hirschberg-sinclair.probe')
    return nameOf(message.candidate);
  return message.kind === 'ring.election' ? formatList(message.list, nameOf) : undefined;
}

type Hop = EventOf<'message.received'>;

/** The rows for one message and its path. A long path continues in further rows. */
function pathRows(name: string, hops: readonly Hop[], nameOf: Namer, ending = ''): readonly (readonly string[])[] {
  if (hops.length === 0) return [[name, '0', 'no other process is running']];
  const path = `${hops
    .flatMap(({ from, node }, i) => (i === 0 ? [from, node] : node))
    .map(nameOf)
    .join(' -> ')}${ending}`;
  const lines = path.match(new RegExp(String.raw`\S.{0,${pageColumns - 28}}(?= ->|$)`, 'g')) ?? [];
  return lines.map((line, i) => (i === 0 ? [name, `${hops.length}`, line] : ['', '', line]));
}

function listWorking(election: Election, { history, winner }: Outcome): readonly WorkingLine[] {
  const { initiators } = election;
  const nameOf = processNamer(election);
  const hopsOf = (kind: string, initiator: NodeId): readonly Hop[] =>
    deliveriesOf(history, kind).filter(({ message }) => 'initiator' in message && message.initiator === initiator);
  const lists = initiators.map((id) => {
    const returned = hopsOf('ring.election', id).at(-1)?.message;
    return formatList(returned?.kind === 'ring.election' ? returned.list : [id], nameOf);
  });
  const rows = ['ELECTION', 'COORDINATOR'].flatMap((name) =>
    initiators.flatMap((id) =>
      pathRows(
        initiators.length === 1 ? name : `${name} of ${nameOf(id)}`,
        hopsOf(`ring.${name.toLowerCase()}`, id),
        nameOf,
      ),
    ),
  );
  return [
    `Process ${nameOf(winner)} wins, because it is the highest in ${lists.join(' and in ')}.`,
    ...toTable(rows, 3),
  ];
}

const listElections = ({ history }: Outcome): readonly (Hop & { readonly candidate: NodeId })[] =>
  eventsOf(history, 'message.received').flatMap((hop) =>
    hop.message.kind === 'chang-roberts.election' ? { ...hop, candidate: hop.message.candidate } : [],
  );

/** The lab sheet's lines, and in Chang and Roberts' algorithm a line for each ELECTION that is delivered. */
function linesOf(run: Run, outcome: Outcome, nameOf: Namer, wording: SheetWording): readonly string[] {
  const hops = listElections(outcome).map(
    ({ from, candidate, node }) => `Process ${nameOf(from)} sends ELECTION(${nameOf(candidate)}) to ${nameOf(node)}`,
  );
  return formatRingSheet(run, nameOf, wording).toSpliced(-1, 0, ...hops);
}

function changRobertsWorking(election: Election, outcome: Outcome): readonly WorkingLine[] {
  const { history, winner } = outcome;
  const nameOf = processNamer(election);
  const byCandidate = [...Map.groupBy(listElections(outcome), ({ candidate }) => candidate)];
  const rows = [
    ...byCandidate.flatMap(([candidate, hops]) =>
      pathRows(`ELECTION(${nameOf(candidate)})`, hops, nameOf, candidate === winner ? '' : ', which is higher'),
    ),
    ...pathRows(`ELECTED(${nameOf(winner)})`, deliveriesOf(history, 'chang-roberts.elected'), nameOf),
  ];
  return [
    `Process ${nameOf(winner)} wins, because only its id goes all the way round. A higher process stops every other id.`,
    ...toTable(rows, 3),
    `ELECTION messages: ${formatSum(byCandidate.map(([, { length }]) => length))}`,
  ];
}
