/**
 * Lessons on elections: a paused leader, the worst case, split brain, and the majority votes that prevent
 * it.
 */

import type { Bar } from '../../../shared/diagrams/types.ts';
import type { ConsoleEvent, ConsoleEventOf, StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { arrivalOf } from '../../../shared/monitor/journal/messages.ts';
import { describeRule, findAlgorithm, purposeOf, titleOf } from '../../../shared/monitor/sentences/algorithms.ts';
import { sumMessages } from '../../../shared/monitor/sentences/election.ts';
import { formatTermNumber, formatTimeSpan } from '../../../shared/monitor/sentences/format.ts';
import { arrowsOf } from '../../../shared/monitor/steps/arrows.ts';
import {
  barOf,
  diagramOf,
  type Layer,
  type LessonNode,
  markAt,
  messageName,
  type Picture,
  withoutNames,
} from '../../../shared/monitor/steps/pictures.ts';
import { nameLesson } from '../../../shared/teaching/lesson-titles.ts';
import { electCommand, partitionCommand, pauseCommand, switchCommand } from '../data/control/commands.ts';
import type { Message } from '../data/history/messages.ts';
import { electionCluster } from './clusters.ts';
import {
  type Context,
  findEvent,
  findState,
  formatWait,
  immediately,
  isDelivered,
  type Lesson,
  type LessonStep,
  labelsOf,
  messagesOf,
  type Part,
  type Roles,
} from './lesson.ts';

export const electionLesson = {
  minutes: 4,
  topic: 'election',
  experiment: electionCluster,
  startUs: 2_000_000,
} as const;

type Win = ConsoleEventOf<'election.elected'>;

const isWin = (event: ConsoleEvent): event is Win => event.kind === 'election.elected' && event.leader === event.node;

/** Returns the first event in which a node other than `except` becomes the leader. */
export const findWin = ({ events }: Context, except?: LessonNode): Win | undefined =>
  events.filter(isWin).find((e) => e.node !== except?.id);

export const countMessages = (messages: readonly Pick<Message, 'kind'>[]): string =>
  sumMessages(messages.map(messageName));

export const successorQuestion = ({ leader, members }: Roles, fault: string): LessonStep => ({
  text: `Suppose that the leader, ${leader.label}, ${fault}. Which node leads next?`,
  options: members.map(({ label }) => label),
});

/** Describes how a member comes to suspect the leader. The default is the first member that does. */
export function suspicionOf(
  context: Context,
  member?: LessonNode,
): { readonly text: string; readonly layer: Layer } | undefined {
  const suspected = findEvent(context, 'heartbeat.suspected', member, (e) => e.peer === context.leader.id);
  if (suspected === undefined) return undefined;
  const { node, trueUs, silent } = suspected;
  const reason = `no heartbeat for ${formatWait(silent)}`;
  return {
    text: `${context.node(node).label} suspects it because there is ${reason}.`,
    layer: { marks: [markAt(node, trueUs, reason, 'wait'), markAt(node, trueUs, 'suspects')] },
  };
}

/** The periods in which a node led, from the lesson's last commands until `untilUs`. */
function leadersUntil({ before, events }: Context, untilUs: number): readonly (Bar & { readonly term: number })[] {
  const earlier = (before?.nodes ?? []).filter(({ name, leader, up }) => up && name === leader);
  const past = events.filter(({ trueUs }) => trueUs <= untilUs);
  return [
    ...earlier.map(({ id, term }) => ({ node: id, trueUs: 0, seq: 0, term: Number(formatTermNumber(term)) })),
    ...past.filter(isWin).map((e) => ({ ...e, term: e.term.number })),
  ].map(({ node, trueUs, seq, term }) => {
    const end = past.find((e) => e.node === node && e.seq > seq && (e.kind === 'election.stepped-down' || isWin(e)));
    return { ...barOf('leads', node, `leader, term ${term}`, trueUs, end?.trueUs), term };
  });
}

/** The messages with which the winner of an election announces itself arrive within this time. */
const announcementUs = 200_000;

const announcementsOf = (context: Context, { trueUs }: ConsoleEvent): readonly Message[] =>
  messagesOf(context, context.setup.election, 'announcement').filter(
    ({ sentUs }) => Math.abs(sentUs - trueUs) < announcementUs,
  );

const termStep = (context: Context): LessonStep => ({
  rule: 'Each leader has a term. A new leader takes a higher term number than any it has seen.',
  text: `All ${context.members.length} nodes follow ${context.leader.label}. The participant with the highest id wins. Each line is one node, and time runs from left to right.`,
  picture: diagramOf(context.members, { bars: leadersUntil(context, 0) }),
});

const runningMembers = ({ nodes }: StateView) => nodes.filter(({ role, up }) => role === 'member' && up);
const allFollowOneLeader = (state: StateView, { members }: Roles): boolean =>
  state.leader !== null &&
  runningMembers(state).filter(({ leader, term }) => leader === state.leader && term === state.term).length >=
    members.length;

/**
 * Finds when all members follow the first leader again after `afterUs`, and compares its term with that of the leader before
 * it.
 */
function findReunion(
  context: Context,
  afterUs: number,
  cause: string,
  rule = 'If two nodes claim to lead, the newer term wins: the one with the higher number or, if the numbers are equal, the higher id.',
): { readonly atUs: number; readonly step: LessonStep } | undefined {
  const { leader, members, node } = context;
  const settled = findState(
    context,
    (state, atUs) => atUs > afterUs && allFollowOneLeader(state, context) && state.leader === leader.name,
  );
  if (settled === undefined) return undefined;
  const bars = leadersUntil(context, settled.atUs);
  const winner = bars.findLast((bar) => bar.node === leader.id);
  const loser = bars.findLast((bar) => bar.node !== winner?.node);
  const win = context.events.filter(isWin).find((e) => e.trueUs === winner?.fromUs);
  if (winner === undefined || loser === undefined || win === undefined) return undefined;
  const announcements = announcementsOf(context, win).filter(
    (m) => m.to === loser.node && m.sentUs >= win.trueUs && isDelivered(m),
  );
  const winnerLabel = node(winner.node).label;
  const loserLabel = node(loser.node).label;
  const isTie = winner.term === loser.term;
  const election = isTie
    ? `${winnerLabel} has not seen the other term ${loser.term}, so it takes the same number.`
    : `${winnerLabel} holds a new election, in term ${winner.term}.`;
  const step = {
    rule,
    text: `${cause} ${election} ${loserLabel} steps down, and all follow ${winnerLabel}.`,
    picture: diagramOf(members, {
      bars: [{ ...loser, text: '' }, winner],
      marks: loser.untilUs === undefined ? [] : [markAt(loser.node, loser.untilUs, 'steps down')],
      arrows: arrowsOf(announcements, (m) => `${messageName(m)} (term ${winner.term})`),
    }),
    working: [
      `${node(winner.node).name}’s term ${winner.term} is newer than ${node(loser.node).name}’s term ${loser.term}${isTie ? `, because id ${winner.node} > id ${loser.node}` : ''}`,
    ],
  };
  return { atUs: settled.atUs, step };
}

export const leaderPauseLesson: Lesson = {
  ...electionLesson,
  ...nameLesson('pause'),
  summary: 'Timeouts, terms, and a leader that comes back.',
  assignment: 'election',
  parts: [
    immediately(2, (context) => [
      termStep(context),
      {
        ...successorQuestion(context, 'is paused for five seconds, which is longer than the timeout'),
        rule: 'If the leader’s heartbeats stop, a node suspects it and starts an election. A timeout cannot tell a pause from a crash.',
      },
    ]),
    {
      commands: ({ leader }) => [pauseCommand(leader.name, '5s', true)],
      stepCount: 2,
      explain(context) {
        const { leader, members, node } = context;
        const suspicion = suspicionOf(context);
        const win = findWin(context, leader);
        if (suspicion === undefined || win === undefined) return undefined;
        const paused = { bars: [barOf('down', leader.id, 'paused', 0)] };
        const announcements = announcementsOf(context, win).filter(({ to }) => to !== leader.id);
        const steps = [
          {
            text: `${leader.label} is alive but sends nothing. ${suspicion.text}`,
            picture: diagramOf(members, paused, suspicion.layer),
          },
          {
            rule: 'The other nodes elect a new leader, with a higher term.',
            text: `${node(win.node).label} wins. ${leader.label} is still paused and does not know this.`,
            picture: diagramOf(members, paused, {
              bars: leadersUntil(context, win.trueUs).slice(-1),
              arrows: arrowsOf(announcements, (m) => `${messageName(m)} (term ${win.term.number})`),
            }),
            answer: node(win.node).label,
          },
        ];
        return { atUs: win.trueUs, steps };
      },
    },
    {
      stepCount: 2,
      explain(context) {
        const { leader, members } = context;
        const resumed = findEvent(context, 'heartbeat.stalled', leader);
        const reunion = resumed && findReunion(context, resumed.trueUs, 'The pause is over.');
        if (resumed === undefined || reunion === undefined) return undefined;
        const pause = formatTimeSpan(resumed.gap);
        const step = {
          rule: 'A leader that finds it was paused steps down, because it may have been replaced.',
          text: `${leader.label} resumes. Its own timer is late, which shows that it has missed ${pause}.`,
          picture: diagramOf(members, {
            bars: [
              barOf('down', leader.id, '', 0, resumed.trueUs),
              ...leadersUntil(context, resumed.trueUs - 1e6).filter(({ node }) => node !== leader.id),
            ],
            marks: [
              markAt(leader.id, resumed.trueUs, `paused for ${pause}`, 'wait'),
              markAt(leader.id, resumed.trueUs, 'steps down'),
            ],
          }),
        };
        return { atUs: reunion.atUs, steps: [step, reunion.step] };
      },
    },
  ],
};

/** The worst cases assume a ring in ascending order of id. */
function initiatorsOf({ setup, second, members }: Roles): readonly LessonNode[] {
  const calls = findAlgorithm(setup.election)?.worst?.calls;
  if (calls === 'all') return members;
  if (calls === 'second') return [second];
  return members.slice(0, 1);
}
const describeStart = (roles: Roles): string =>
  `${initiatorsOf(roles).length === 1 ? `${labelsOf(initiatorsOf(roles))} starts` : 'every node starts'} an election`;

const messageRanges = [
  [6, 'up to 6'],
  [12, '7 to 12'],
  [24, '13 to 24'],
  [Number.POSITIVE_INFINITY, 'more than 24'],
] as const;

/** Every election has ended after this time. */
const electionUs = 2_000_000;

export const worstCaseLesson: Lesson = {
  ...electionLesson,
  ...nameLesson('worst'),
  summary: 'How many messages an election can cost.',
  minutes: 2,
  assignment: 'election',
  keeps: 'election',
  parts: [
    immediately(1, (context) => [
      {
        rule: describeRule(context.setup.election),
        text: `Suppose that ${describeStart(context)}: the worst case for ${titleOf(context.setup.election)} with ${context.members.length} nodes. ${context.setup.election === 'bully' ? 'Each node that gets ELECTION answers OK, and starts one election of its own.' : `With n nodes, it needs at most ${findAlgorithm(context.setup.election)?.worst?.form} messages.`} How many messages are delivered?`,
        options: messageRanges.map(([, label]) => label),
        picture: diagramOf(context.members, { bars: [barOf('leads', context.leader.id, 'leader', 0)] }),
      },
    ]),
    {
      commands: (roles) => initiatorsOf(roles).map(({ name }) => electCommand(name)),
      stepCount: 3,
      explain(context) {
        const { setup, members } = context;
        const started = findEvent(context, 'election.started');
        const algorithm = findAlgorithm(setup.election);
        if (started === undefined || algorithm?.worst === undefined) return undefined;
        const { calls, form, messages: worstCounts } = algorithm.worst;
        const all = messagesOf(context, setup.election).filter(
          (message) => isDelivered(message) && message.sentUs < started.trueUs + electionUs,
        );
        const requests = all.filter(({ kind }) => purposeOf(kind) === 'request');
        const rest = all.filter((message) => !requests.includes(message));
        const counts = members.map(({ id }) => requests.filter(({ from }) => from === id).length);
        const starters = {
          all: 'all nodes start',
          lowest: 'the lowest node starts',
          second: 'the second highest node starts',
        }[calls];
        const steps = [
          {
            rule: `The cost of an election is its number of messages. ${algorithm.title} costs the most when ${starters}.`,
            text: `Here ${describeStart(context)}. The sum counts the requests that each node sends, from the lowest id to the highest.`,
            picture: diagramOf(members, { arrows: arrowsOf(requests) }),
            working: [`${counts.join(' + ')} = ${requests.length} messages`],
          },
          {
            text: 'The replies and the winner’s announcement count too.',
            picture: diagramOf(members, withoutNames({ arrows: arrowsOf(requests) }), { arrows: arrowsOf(rest) }),
            working: [countMessages(rest)],
          },
          {
            rule: `With n nodes, ${algorithm.title} needs at most ${form} messages.`,
            text: `For n = ${members.length}, that is ${worstCounts[members.length - 1]}. This run took ${all.length}. The number depends on the order in which the messages arrive.`,
            picture: diagramOf(members, { arrows: arrowsOf(all) }),
            working: [countMessages(all)],
            answer: messageRanges.find(([max]) => all.length <= max)?.[1] ?? '',
          },
        ];
        return { atUs: started.trueUs + electionUs, steps };
      },
    },
  ],
};

/** The smaller side of the partition. */
const minorityOf = ({ leader, second }: Roles): readonly LessonNode[] => [second, leader];
const isInMinority = (roles: Roles, node: number): boolean => minorityOf(roles).some(({ id }) => id === node);

/** Draws the two sides of the partition, and a broken line between them. */
function sidesDiagram(roles: Roles, ...layers: readonly Layer[]): Picture {
  const cut = { id: -1, name: '', label: '', hue: 0 };
  const lanes = [...roles.members.filter(({ id }) => !isInMinority(roles, id)), cut, ...minorityOf(roles)];
  return diagramOf(lanes, { bars: [barOf('down', cut.id, 'partition', 0)] }, ...layers);
}

const leaderCounts = ['none', 'one', 'two'];
const partitionQuestion = (roles: Roles): LessonStep => ({
  text: `Suppose that a partition cuts ${labelsOf(minorityOf(roles))} off from the other nodes. How many leaders are there a few seconds later?`,
  options: leaderCounts,
});

/**
 * Creates the part that cuts the network and waits for the leader of the larger side. `answer` is the number of leaders
 * then.
 */
const partitionPart = (
  stepCount: number,
  describe: (context: Context, win: Win, answer: string) => readonly LessonStep[] | undefined,
): Part => ({
  commands(roles) {
    const minority = minorityOf(roles).map(({ name }) => name);
    const majority = roles.members.map(({ name }) => name).filter((name) => !minority.includes(name));
    return [partitionCommand([majority, minority], '10min', false)];
  },
  stepCount,
  explain(context) {
    const win = context.events.filter(isWin).find((e) => !isInMinority(context, e.node));
    if (win === undefined) return undefined;
    const leaders = leadersUntil(context, win.trueUs).filter(({ untilUs }) => untilUs === undefined);
    const steps = describe(context, win, leaderCounts[leaders.length] ?? 'more');
    return steps && { atUs: win.trueUs, steps };
  },
});

const healPart = (rule?: string): Part => ({
  commands: () => [{ verb: 'heal', args: [], summary: 'The partition was healed' }],
  stepCount: 1,
  explain(context) {
    const reunion = findReunion(context, context.sinceUs, 'The partition heals.', rule);
    return reunion && { atUs: reunion.atUs, steps: [reunion.step] };
  },
});

export const splitBrainLesson: Lesson = {
  ...electionLesson,
  ...nameLesson('split'),
  summary: 'An election in a network that is split in two.',
  assignment: 'bully',
  parts: [
    immediately(2, (context) => [
      termStep(context),
      {
        ...partitionQuestion(context),
        rule: 'If the leader’s heartbeats stop, a node suspects it and starts an election among the nodes it can reach. A timeout cannot tell a partition from a crash.',
      },
    ]),
    partitionPart(2, (context, win, answer) => {
      const { leader, node, setup } = context;
      const suspicion = suspicionOf(context);
      const winner = node(win.node);
      const requests = messagesOf(context, setup.election, 'request').filter(
        ({ from, sentUs }) => from === winner.id && sentUs < win.trueUs,
      );
      return (
        suspicion && [
          {
            text: `No message crosses the partition. ${leader.label} is still running. ${suspicion.text}`,
            picture: sidesDiagram(context, { ...suspicion.layer, bars: leadersUntil(context, 0) }),
          },
          {
            rule: 'An election without a majority vote counts only the nodes that answer. So each side has its own leader: a split brain.',
            text: `${winner.label} hears nothing from the other side and wins. ${leader.label} still leads its own side.`,
            picture: sidesDiagram(context, {
              bars: leadersUntil(context, win.trueUs),
              arrows: arrowsOf([...requests, ...announcementsOf(context, win)]),
            }),
            answer,
          },
        ]
      );
    }),
    healPart(),
  ],
};

const majorityOf = ({ members }: Roles): number => Math.floor(members.length / 2) + 1;

/** The winner's last request to each node, which is its proposal, and the votes for it. */
function votesFor(context: Context, win: Win): readonly Message[] {
  const { election } = context.setup;
  const requests = messagesOf(context, election, 'request').filter(
    ({ from, sentUs }) => from === win.node && sentUs < win.trueUs,
  );
  const proposals = requests.filter((request) => requests.findLast(({ to }) => to === request.to) === request);
  const replies = messagesOf(context, election, 'reply').filter(({ to }) => to === win.node);
  return [
    ...proposals,
    ...proposals.flatMap(({ to, sentUs }) => replies.find((reply) => reply.from === to && reply.sentUs > sentUs) ?? []),
  ];
}

/** Counts the votes that the winner had when it won. */
function countVotes(context: Context, win: Win): readonly string[] {
  const accepts = votesFor(context, win).filter(
    (m) => m.to === win.node && isDelivered(m) && arrivalOf(m) <= win.trueUs,
  ).length;
  return [`its own vote + ${accepts} ACCEPT ≥ ${majorityOf(context)} votes`];
}

export const majorityLesson: Lesson = {
  ...electionLesson,
  ...nameLesson('majority'),
  summary: 'The same split, with majority voting.',
  minutes: 5,
  assignment: 'majority-election',
  parts: [
    immediately(1, (context) => [termStep(context)]),
    {
      commands: (roles) => [switchCommand({ mode: 'safe' }, roles)],
      stepCount: 2,
      explain(context) {
        const { leader, members } = context;
        const win = findWin(context);
        const ready =
          win && findState(context, (state, atUs) => atUs > win.trueUs && allFollowOneLeader(state, context));
        if (win === undefined || ready === undefined) return undefined;
        const step = {
          rule: 'In safe mode, a candidate sends PROPOSE to all nodes. It leads only if a majority votes for it with ACCEPT.',
          text: `A majority is more than half of the nodes: here ${majorityOf(context)}. ${leader.label} also votes for itself.`,
          picture: diagramOf(members, {
            arrows: arrowsOf(votesFor(context, win)),
            bars: leadersUntil(context, ready.atUs).slice(-1),
          }),
          working: countVotes(context, win),
        };
        return {
          atUs: ready.atUs,
          steps: [
            step,
            {
              ...partitionQuestion(context),
              rule: 'The votes are a lease: they expire. A leader steps down unless a majority keeps renewing them.',
            },
          ],
        };
      },
    },
    partitionPart(2, (context, win, answer) => {
      const { leader, node } = context;
      const deposed = findEvent(context, 'election.stepped-down', leader);
      if (deposed === undefined) return undefined;
      const votes = votesFor(context, win);
      const majority = majorityOf(context);
      const stepsDown = {
        marks: [markAt(leader.id, deposed.trueUs, 'lease ends')],
        bars: leadersUntil(context, deposed.trueUs).slice(0, 1),
      };
      return [
        {
          text: `No message crosses the partition. ${leader.label} can get votes only from its own side, so it steps down.`,
          picture: sidesDiagram(context, stepsDown),
          working: [`${minorityOf(context).length} < ${majority} votes`],
        },
        {
          rule: 'Only one side of a partition can have a majority. So there are never two leaders.',
          text: `${node(win.node).label} gets enough votes on the larger side. The smaller side has no leader.`,
          picture: sidesDiagram(context, stepsDown, {
            arrows: arrowsOf(votes),
            bars: leadersUntil(context, win.trueUs).slice(-1),
          }),
          working: countVotes(context, win),
          answer,
        },
      ];
    }),
    healPart('A higher node that returns needs a majority too, and a newer term. The old leader steps down first.'),
  ],
};
