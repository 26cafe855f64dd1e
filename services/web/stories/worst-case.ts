/**
 * A story that runs the worst case of the current election algorithm, and compares the measured message count with the formula. The worst cases
 * assume a ring in ascending order of id.
 */

import { allowsAnyLeader, questionByTitle } from '../analysis/questions.ts';
import { electCommand } from '../control/commands.ts';
import { findAlgorithm } from '../text/algorithms.ts';
import { formatLimits, formatTimeSpan } from '../text/format.ts';
import { resultAt, type Story, type StoryRoles } from './story.ts';

function initiatorsOf({ setup, lowest, second, members }: StoryRoles): readonly string[] {
  const calls = findAlgorithm(setup.election)?.worst?.calls;
  return calls === 'all' ? members : [calls === 'second' ? second : lowest];
}
const formatWorstCase = ({ setup, members }: StoryRoles): string => {
  const worst = findAlgorithm(setup.election)?.worst;
  return `${worst?.form} = ${worst?.messages[members.length - 1]} messages`;
};

export const worstCaseStory: Story = {
  name: 'worst',
  title: 'The worst case of an election',
  minutes: 2,
  view: 'room',
  steps: [
    {
      preview: (roles) =>
        `${initiatorsOf(roles).length === 1 ? `${initiatorsOf(roles)}${initiatorsOf(roles)[0] === roles.lowest ? ', the lowest id,' : ''} starts` : 'All members start'} an election: at most ${formatWorstCase(roles)}.`,
      question: questionByTitle('How many messages?'),
      commands: (roles) => initiatorsOf(roles).map(electCommand),
      findResult: (context) =>
        allowsAnyLeader(context.roles.setup)
          ? resultAt(
              context.events.find(({ kind }) => kind === 'election.started'),
              (e) => `${context.nameOf(e.node)} becomes a candidate, although ${context.roles.leader} is the leader.`,
            )
          : resultAt(
              context.events.find(({ kind, leader, node }) => kind === 'election.elected' && leader === node),
              (e) => `${context.nameOf(e.node)} wins.`,
            ),
    },
    {
      preview: () => 'All messages are counted.',
      findResult({ now, events, roles, nowUs }) {
        const { last } = now.elections;
        const startedUs = events.find(({ kind }) => kind === 'election.started')?.trueUs;
        if (last === null || startedUs === undefined || last.beganUs + last.durationUs < startedUs) return undefined;
        return {
          atUs: nowUs,
          text: `${last.delivered} messages arrived within ${formatTimeSpan(last.durationUs)}. The worst case is ${formatWorstCase(roles)}. For this election, theory predicts ${formatLimits(last.expected)}.`,
        };
      },
    },
  ],
};
