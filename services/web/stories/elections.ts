/** Stories of leaders: one that dies, one that only stands still, two at once, and a majority that keeps that from happening. */

import { leadsOn, named } from '../analysis/questions.ts';
import { change, kill, partition, pause, restart } from '../control/deeds.ts';
import { algorithm } from '../text/algorithms.ts';
import { span } from '../text/format.ts';
import { withNames } from '../text/words.ts';
import { asItIs, at, type Cast, first, type Seen, type Station, type Story, termNumber } from './story.ts';

/** Who has won, where it is not `but`. */
const won = (seen: Seen, but?: string) => first(seen, 'election.elected', undefined, (e) => e.leader === e.node && seen.nameOf(e.node) !== but);

const since = (seen: Seen, of: string): string => {
  const silent = first(seen, 'node.silent', of);
  const next = won(seen, of);
  return silent === undefined || next === undefined ? '' : `, ${span(next.trueUs - silent.trueUs)} after ${of} was last heard`;
};

const anotherLeads: Station = {
  ahead: () => 'Somebody else wins.',
  reached: (seen) => at(won(seen, seen.cast.leader), (e) => `${seen.nameOf(e.node)} leads in term ${termNumber(e)}${since(seen, seen.cast.leader)}.`),
};

/** When this one, which led, followed somebody else. */
const follower = (seen: Seen, of: string) => first(seen, 'election.elected', of, (e) => e.leader !== e.node);

const takesOver: Station = {
  ahead: ({ leader, setup }) => (leadsOn(setup) ? `${leader} is back.` : `${leader} leads again.`),
  reached: (seen) => {
    const { leader, setup } = seen.cast;
    if (leadsOn(setup)) return at(follower(seen, leader), (e) => `${leader} follows ${seen.nameOf(e.leader)}, which leads on, higher or not.`);
    const again = seen.told.findLast((e) => e.kind === 'election.elected' && e.leader === e.node && seen.nameOf(e.node) === leader);
    return seen.now.leader === leader
      ? at(again, (e) => `${leader} is the highest who lives, and takes over again: term ${termNumber(e)}.`)
      : undefined;
  },
};

export const dies: Story = {
  name: 'leader',
  title: 'The leader dies',
  minutes: 4,
  view: 'room',
  stations: [
    asItIs(
      'Somebody leads.',
      ({ cast: { leader, members } }) => `${leader} leads. All that the ${members.length - 1} other members hear of that are its heartbeats.`,
    ),
    {
      ahead: ({ leader }) => `${leader} is killed.`,
      question: named('Who leads next?'),
      deeds: ({ leader }) => [kill(leader)],
      reached: (seen) =>
        at(first(seen, 'node.silent', seen.cast.leader), () => `${seen.cast.leader} is gone. It could not say so: there is only silence.`),
    },
    {
      ahead: () => 'Somebody notices.',
      reached: (seen) => {
        const { leader } = seen.cast;
        const suspected = first(seen, 'heartbeat.suspected', undefined, (e) => seen.nameOf(e.peer) === leader);
        return at(suspected, (e) => {
          const why = e.why === 'unreachable' ? 'it cannot be reached' : `nothing was heard for ${span(Number(e.silent))}`;
          return `${seen.nameOf(e.node)} is the first to suspect ${leader}: ${why}.`;
        });
      },
    },
    {
      ahead: () => 'Somebody calls for an election.',
      reached: (seen) =>
        at(first(seen, 'election.started'), (e) => `${seen.nameOf(e.node)} calls for an election: ${withNames(`${e.why}`, seen.nameOf)}.`),
    },
    anotherLeads,
    {
      ahead: ({ leader }) => `${leader} is started again.`,
      deeds: ({ leader }) => [restart(leader)],
      reached: (seen) =>
        at(
          first(seen, 'node.started', seen.cast.leader),
          () => `${seen.cast.leader} is back. It remembers in which terms it has led, and nothing else.`,
        ),
    },
    takesOver,
  ],
};

export const stands: Story = {
  name: 'pause',
  title: 'A pause is not a death',
  minutes: 3,
  view: 'room',
  stations: [
    {
      ahead: ({ leader }) => `${leader} stands still for five seconds.`,
      question: named('Who leads next?'),
      deeds: ({ leader }) => [pause(leader, '5s', true)],
      reached: (seen) =>
        at(first(seen, 'node.silent', seen.cast.leader), () => `${seen.cast.leader} stands still, and lives. To all others that looks like a crash.`),
    },
    anotherLeads,
    {
      ahead: ({ leader }) => `${leader} goes on.`,
      reached: (seen) =>
        at(
          first(seen, 'heartbeat.stalled', seen.cast.leader),
          (e) => `${seen.cast.leader} goes on, and has missed ${span(Number(e.gap))}. Until it hears of the others, it believes that it leads.`,
        ),
    },
    takesOver,
  ],
};

/** The leader with one other member, apart from the rest: the smaller side, where there are enough. */
const apart = ({ leader, second, members, others }: Cast): readonly [readonly string[], readonly string[]] => {
  const few = members.length > 3 ? [leader, second] : [leader];
  return [[...members.filter((name) => !few.includes(name)), ...others], few];
};
const cut: Station = {
  ahead: ({ leader }) => `The network is cut, with ${leader} on the smaller side.`,
  question: named('How many lead?'),
  deeds: (cast) => [partition(apart(cast), '2min', false)],
  reached: (seen) => {
    const few = apart(seen.cast)[1].join(' and ');
    return at(
      first(seen, 'link.shaped', undefined, (e) => e.verb === 'partition'),
      () => `${few} cannot hear the others any more, and everybody lives.`,
    );
  },
};
const healed: Station = {
  ahead: () => 'The network is whole again.',
  deeds: () => [{ verb: 'heal', args: [], says: 'The network is whole again' }],
  reached(seen) {
    const { nodes, leader } = seen.now;
    const follow = new Set(nodes.filter(({ role, up }) => role === 'member' && up).map((node) => node.leader));
    const last = seen.told.findLast(({ kind }) => kind === 'election.elected');
    return follow.size === 1 && leader !== null
      ? at(last, (e) => `All follow ${leader}, in term ${termNumber(e)}. Nobody obeys a lower term than the newest that it has heard of.`)
      : undefined;
  },
};

export const split: Story = {
  name: 'split',
  title: 'Two leaders, and nobody is to blame',
  minutes: 4,
  view: 'room',
  unfit: ({ setup }) => (setup?.mode === 'safe' ? 'in safe mode there are never two: see “A majority, or nobody”' : undefined),
  stations: [
    cut,
    {
      ahead: () => 'The others elect a leader of their own.',
      reached: (seen) =>
        at(
          won(seen, seen.cast.leader),
          (e) =>
            `${seen.nameOf(e.node)} leads there, in term ${termNumber(e)}, and ${seen.cast.leader} still leads here. Each is right, by all that it can hear.`,
        ),
    },
    healed,
  ],
};

export const majority: Story = {
  name: 'majority',
  title: 'A majority, or nobody',
  minutes: 5,
  view: 'room',
  unfit: ({ setup, nodes }) =>
    !algorithm(setup?.election)?.safe
      ? 'this election cannot ask for votes'
      : nodes.filter(({ role }) => role === 'member').length < 4
        ? 'it needs four members'
        : undefined,
  stations: [
    {
      ahead: () => 'From now on a winner needs the votes of a majority.',
      deeds: (_, now) => [change({ mode: 'safe' }, now)],
      reached: ({ now, nowUs, cast }) =>
        now.setup?.mode === 'safe' && now.leader !== null
          ? {
              atUs: nowUs,
              says: `Who leads now has the votes of at least ${Math.floor(cast.members.length / 2) + 1} of ${cast.members.length}, and only for a while: a lease.`,
            }
          : undefined,
    },
    cut,
    {
      ahead: ({ leader }) => `${leader} gives up.`,
      reached: (seen) => at(first(seen, 'election.stepped-down', seen.cast.leader), (e) => `${seen.cast.leader} steps down by itself: ${e.why}.`),
    },
    anotherLeads,
    healed,
    {
      ahead: ({ setup }) => `Everything is ${setup.mode} again.`,
      deeds: ({ setup }, now) => [change({ mode: setup.mode }, now)],
      reached: ({ now, nowUs, cast }) =>
        now.setup?.mode === cast.setup.mode
          ? { atUs: nowUs, says: 'Two leaders at once cost nothing here. With votes there are never two, and without a majority there is none.' }
          : undefined,
    },
  ],
};
