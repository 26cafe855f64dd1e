/**
 * The worst case of the election that runs, on a ring that ascends by id: who has to call for it, and what it costs in closed form. What it did
 * cost is counted.
 */
import { elect } from '../components/operate/deeds.ts';
import { allowed, span } from '../format.ts';
import { leadsOn, named } from '../questions.ts';
import { at, type Cast, type Story } from './story.ts';

interface Worst {
  /** The lowest draws everybody in, or everybody calls at the same moment, or one who does not lead. */
  readonly calls: 'lowest' | 'all' | 'second';
  readonly form: string;
  readonly of: (n: number) => number;
}

export const worst: Readonly<Record<string, Worst>> = {
  bully: { calls: 'lowest', form: 'n² − 1', of: (n) => n * n - 1 },
  ring: { calls: 'all', form: '2n²', of: (n) => 2 * n * n },
  'chang-roberts': { calls: 'lowest', form: '3n − 1', of: (n) => 3 * n - 1 },
  timed: { calls: 'second', form: '2(n − 1)', of: (n) => 2 * (n - 1) },
  'hirschberg-sinclair': { calls: 'all', form: '8n(1 + ⌈log₂ n⌉) + n', of: (n) => 8 * n * (1 + Math.ceil(Math.log2(n))) + n },
};

function callers({ setup, lowest, second, members }: Cast): readonly string[] {
  const calls = worst[setup.election]?.calls;
  return calls === 'all' ? members : [calls === 'second' ? second : lowest];
}
const limit = ({ setup, members }: Cast): string => {
  const known = worst[setup.election];
  return known === undefined ? 'the messages of its closed form' : `${known.form} = ${known.of(members.length)} messages`;
};

export const worstCase: Story = {
  name: 'worst',
  title: 'The worst case of an election',
  minutes: 2,
  view: 'room',
  stations: [
    {
      ahead: (cast) =>
        `${callers(cast).length === 1 ? `${callers(cast)}${callers(cast)[0] === cast.lowest ? ', the lowest,' : ''} calls` : 'All call at once'} for an election: at most ${limit(cast)}.`,
      question: named('How many messages?'),
      deeds: (cast) => callers(cast).map(elect),
      reached: (seen) =>
        leadsOn(seen.cast.setup)
          ? at(
              seen.told.find(({ kind }) => kind === 'election.started'),
              (e) => `${seen.nameOf(e.node)} stands, although ${seen.cast.leader} leads.`,
            )
          : at(
              seen.told.find(({ kind, leader, node }) => kind === 'election.elected' && leader === node),
              (e) => `${seen.nameOf(e.node)} wins.`,
            ),
    },
    {
      ahead: () => 'All messages are counted.',
      reached({ now, told, cast, nowUs }) {
        const { last } = now.elections;
        const began = told.find(({ kind }) => kind === 'election.started')?.trueUs;
        if (last === null || began === undefined || last.beganUs + last.durationUs < began) return undefined;
        return {
          atUs: nowUs,
          says: `${last.delivered} messages arrived within ${span(last.durationUs)}. At worst there are ${limit(cast)}; of this one theory says ${allowed(last.expected)}.`,
        };
      },
    },
  ],
};
