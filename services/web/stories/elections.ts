/** Stories about leader election: a crashed leader, a paused leader, split brain, and the majority votes that prevent it. */

import { allowsAnyLeader, questionByTitle } from '../analysis/questions.ts';
import { killCommand, partitionCommand, pauseCommand, restartCommand, switchCommand } from '../control/commands.ts';
import { findAlgorithm } from '../text/algorithms.ts';
import { withNames } from '../text/event-sentences.ts';
import { formatTimeSpan } from '../text/format.ts';
import { findFirstEvent, immediateStep, resultAt, type StepContext, type Story, type StoryRoles, type StoryStep, termNumber } from './story.ts';

/** Returns the first event in which a node other than `except` becomes leader. */
const findWin = (context: StepContext, except?: string) =>
  findFirstEvent(context, 'election.elected', undefined, (e) => e.leader === e.node && context.nameOf(e.node) !== except);

const formatFailoverTime = (context: StepContext, name: string): string => {
  const silent = findFirstEvent(context, 'node.silent', name);
  const next = findWin(context, name);
  return silent === undefined || next === undefined ? '' : `, ${formatTimeSpan(next.trueUs - silent.trueUs)} after ${name} went silent`;
};

const newLeaderStep: StoryStep = {
  preview: () => 'Another node wins the election.',
  findResult: (context) =>
    resultAt(
      findWin(context, context.roles.leader),
      (e) => `${context.nameOf(e.node)} leads in term ${termNumber(e)}${formatFailoverTime(context, context.roles.leader)}.`,
    ),
};

/** Returns the first event in which the node `name` accepts another node as leader. */
const findFollowEvent = (context: StepContext, name: string) => findFirstEvent(context, 'election.elected', name, (e) => e.leader !== e.node);

const leaderReturnsStep: StoryStep = {
  preview: ({ leader, setup }) => (allowsAnyLeader(setup) ? `${leader} is back.` : `${leader} leads again.`),
  findResult: (context) => {
    const { leader, setup } = context.roles;
    if (allowsAnyLeader(setup))
      return resultAt(
        findFollowEvent(context, leader),
        (e) => `${leader} follows ${context.nameOf(e.leader)}, which stays leader regardless of ids.`,
      );
    const again = context.events.findLast((e) => e.kind === 'election.elected' && e.leader === e.node && context.nameOf(e.node) === leader);
    return context.now.leader === leader
      ? resultAt(again, (e) => `${leader} has the highest id of the running nodes, so it takes over again in term ${termNumber(e)}.`)
      : undefined;
  },
};

export const leaderCrashStory: Story = {
  name: 'leader',
  title: 'The leader crashes',
  minutes: 4,
  view: 'room',
  steps: [
    immediateStep(
      'The cluster has a leader.',
      ({ roles: { leader, members } }) =>
        `${leader} is the leader. The ${members.length - 1} other members know that it is alive only from its heartbeats.`,
    ),
    {
      preview: ({ leader }) => `${leader} is killed.`,
      question: questionByTitle('Who leads next?'),
      commands: ({ leader }) => [killCommand(leader)],
      findResult: (context) =>
        resultAt(
          findFirstEvent(context, 'node.silent', context.roles.leader),
          () => `${context.roles.leader} has crashed. It sends no warning: its messages just stop.`,
        ),
    },
    {
      preview: () => 'A node detects the failure.',
      findResult: (context) => {
        const { leader } = context.roles;
        const suspected = findFirstEvent(context, 'heartbeat.suspected', undefined, (e) => context.nameOf(e.peer) === leader);
        return resultAt(suspected, (e) => {
          const why = e.why === 'unreachable' ? 'it cannot be reached' : `no message arrived for ${formatTimeSpan(Number(e.silent))}`;
          return `${context.nameOf(e.node)} is the first to suspect ${leader}: ${why}.`;
        });
      },
    },
    {
      preview: () => 'A node starts an election.',
      findResult: (context) =>
        resultAt(
          findFirstEvent(context, 'election.started'),
          (e) => `${context.nameOf(e.node)} starts an election: ${withNames(`${e.why}`, context.nameOf)}.`,
        ),
    },
    newLeaderStep,
    {
      preview: ({ leader }) => `${leader} is restarted.`,
      commands: ({ leader }) => [restartCommand(leader)],
      findResult: (context) =>
        resultAt(
          findFirstEvent(context, 'node.started', context.roles.leader),
          () => `${context.roles.leader} is back. It remembers only the terms in which it was leader.`,
        ),
    },
    leaderReturnsStep,
  ],
};

export const leaderPauseStory: Story = {
  name: 'pause',
  title: 'A pause is not a crash',
  minutes: 3,
  view: 'room',
  steps: [
    {
      preview: ({ leader }) => `${leader} is paused for five seconds.`,
      question: questionByTitle('Who leads next?'),
      commands: ({ leader }) => [pauseCommand(leader, '5s', true)],
      findResult: (context) =>
        resultAt(
          findFirstEvent(context, 'node.silent', context.roles.leader),
          () => `${context.roles.leader} is paused but alive. To the other nodes, this looks like a crash.`,
        ),
    },
    newLeaderStep,
    {
      preview: ({ leader }) => `${leader} resumes.`,
      findResult: (context) =>
        resultAt(
          findFirstEvent(context, 'heartbeat.stalled', context.roles.leader),
          (e) =>
            `${context.roles.leader} resumes after ${formatTimeSpan(Number(e.gap))}. Until it receives a message from the others, it still acts as the leader.`,
        ),
    },
    leaderReturnsStep,
  ],
};

/** Returns the two sides of the partition. The second is the minority: the leader, plus one member if there are more than three. */
const partitionSides = ({ leader, second, members, others }: StoryRoles): readonly [readonly string[], readonly string[]] => {
  const minority = members.length > 3 ? [leader, second] : [leader];
  return [[...members.filter((name) => !minority.includes(name)), ...others], minority];
};
const partitionStep: StoryStep = {
  preview: ({ leader }) => `The network is partitioned, with ${leader} on the smaller side.`,
  question: questionByTitle('How many lead?'),
  commands: (roles) => [partitionCommand(partitionSides(roles), '2min', false)],
  findResult: (context) => {
    const minority = partitionSides(context.roles)[1].join(' and ');
    return resultAt(
      findFirstEvent(context, 'link.shaped', undefined, (e) => e.verb === 'partition'),
      () => `${minority} can no longer reach the other nodes. No node has crashed.`,
    );
  },
};
const healStep: StoryStep = {
  preview: () => 'The partition heals.',
  commands: () => [{ verb: 'heal', args: [], summary: 'The partition was healed' }],
  findResult(context) {
    const { nodes, leader } = context.now;
    const leaders = new Set(nodes.filter(({ role, up }) => role === 'member' && up).map((node) => node.leader));
    const last = context.events.findLast(({ kind }) => kind === 'election.elected');
    return leaders.size === 1 && leader !== null
      ? resultAt(last, (e) => `All nodes follow ${leader} in term ${termNumber(e)}. A node rejects any term lower than the newest one it has seen.`)
      : undefined;
  },
};

export const splitBrainStory: Story = {
  name: 'split',
  title: 'Split brain: two leaders',
  minutes: 4,
  view: 'room',
  whyUnavailable: ({ setup }) => (setup?.mode === 'safe' ? 'safe mode never has two leaders: see “No majority, no leader”' : undefined),
  steps: [
    partitionStep,
    {
      preview: () => 'The other side elects its own leader.',
      findResult: (context) =>
        resultAt(
          findWin(context, context.roles.leader),
          (e) =>
            `${context.nameOf(e.node)} leads one side in term ${termNumber(e)}, and ${context.roles.leader} still leads the other. Both act correctly, given the messages they receive.`,
        ),
    },
    healStep,
  ],
};

export const majorityStory: Story = {
  name: 'majority',
  title: 'No majority, no leader',
  minutes: 5,
  view: 'room',
  whyUnavailable: ({ setup, nodes }) =>
    !findAlgorithm(setup?.election)?.safe
      ? 'this election algorithm has no safe mode'
      : nodes.filter(({ role }) => role === 'member').length < 4
        ? 'this story needs four members'
        : undefined,
  steps: [
    {
      preview: () => 'From now on a winner needs the votes of a majority.',
      commands: (_, now) => [switchCommand({ mode: 'safe' }, now)],
      findResult: ({ now, nowUs, roles }) =>
        now.setup?.mode === 'safe' && now.leader !== null
          ? {
              atUs: nowUs,
              text: `The leader now holds the votes of at least ${Math.floor(roles.members.length / 2) + 1} of ${roles.members.length} members. The votes are a lease: they expire.`,
            }
          : undefined,
    },
    partitionStep,
    {
      preview: ({ leader }) => `${leader} steps down.`,
      findResult: (context) =>
        resultAt(
          findFirstEvent(context, 'election.stepped-down', context.roles.leader),
          (e) => `${context.roles.leader} steps down by itself: ${e.why}.`,
        ),
    },
    newLeaderStep,
    healStep,
    {
      preview: ({ setup }) => `The cluster returns to ${setup.mode} mode.`,
      commands: ({ setup }, now) => [switchCommand({ mode: setup.mode }, now)],
      findResult: ({ now, nowUs, roles }) =>
        now.setup?.mode === roles.setup.mode
          ? {
              atUs: nowUs,
              text: 'Two leaders at once do no harm here. With majority votes there are never two, but without a majority there is no leader.',
            }
          : undefined,
    },
  ],
};
