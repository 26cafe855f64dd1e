/**
 * The worst case of the election that runs, on a ring that ascends by id: who has to call for it, and what it costs in closed form. What it did
 * cost is counted.
 */

import { leadsOn, named } from '../analysis/questions.ts';
import { elect } from '../control/deeds.ts';
import { algorithm } from '../text/algorithms.ts';
import { allowed, span } from '../text/format.ts';
import { at, type Cast, type Story } from './story.ts';

function callers({ setup, lowest, second, members }: Cast): readonly string[] {
  const calls = algorithm(setup.election)?.worst?.calls;
  return calls === 'all' ? members : [calls === 'second' ? second : lowest];
}
const limit = ({ setup, members }: Cast): string => {
  const worst = algorithm(setup.election)?.worst;
  return `${worst?.form} = ${worst?.messages[members.length - 1]} messages`;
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
