/** Gives a clock program the clocks and the round trips of a question. */

import { type NodeId, nodeId } from '../../../core/protocol.ts';
import { type Duration, half, microseconds, milliseconds, none } from '../../../core/time.ts';
import { constantDelay } from '../../../runtime/faults/delay.ts';
import type { Scenario } from '../../../scenarios/scenario.ts';
import { labSheetEpoch } from '../../../simulation/simulator/run-scenario.ts';
import { convergenceTime } from '../../assignments/checks/clock.ts';
import { agreeingClocks } from '../clock-limit.ts';
import { dayUs, formatLength } from '../format.ts';
import { splitMinDelays } from '../min-delays.ts';
import { readBerkeley } from '../reader/berkeley.ts';
import { type GivenTimes, readCristian } from '../reader/cristian.ts';
import { readQuestion } from '../reader/index.ts';
import type { Task } from '../types.ts';
import type { TimeStyle } from '../units.ts';
import type { AdaptedTask } from './types.ts';

/** The assignments promise that no message takes longer, so a correct program may have short timeouts. */
const maxDelay = milliseconds(24);
const serverId = nodeId(1);
const labSheetTimeUs = labSheetEpoch % dayUs;
const labSheetStyle: TimeStyle = { notation: '24-hour', isPlain: false, hasSeconds: true };
const assumedOffset = milliseconds(480);

/** Returns 1, 2, 5, 10, 20 and so on, because these divide a typed round trip without a remainder. */
function chooseSlowdown(roundTrips: readonly Duration[]): number {
  const least = Math.max(1, ...roundTrips.map((roundTrip) => half(roundTrip) / maxDelay));
  const power = Number(`1e${`${Math.floor(least)}`.length - 1}`);
  return power * ([1, 2, 5].find((digit) => digit * power >= least) ?? 10);
}

const delayOf = (roundTrip: Duration, slowdown: number): Scenario['delay'] =>
  constantDelay(microseconds(roundTrip / 2 / slowdown));

const describeSlowdown = (slowdown: number): string | false =>
  slowdown > 1 && `The round trips are longer than in a check, so the program's timers take ${slowdown} times as long.`;

/**
 * A clock program follows the node with the highest id, so the node `leader` comes last. Its clock starts at
 * `leaderUs`, so that the program reads the times that the student typed.
 */
function clockTask(given: Task['given'], scenario: Scenario, leader: NodeId, leaderUs: number, note?: string) {
  const { tuning: _, ...rest } = scenario;
  const shift = leaderUs - (scenario.nodes.find(({ id }) => id === leader)?.offset ?? 0);
  const nodes = scenario.nodes
    .toSorted((a, b) => Number(a.id === leader) - Number(b.id === leader))
    .map((node, i) => ({
      ...node,
      id: nodeId(i + 1),
      role: 'member' as const,
      offset: microseconds(node.offset + shift),
    }));
  const lanes = nodes.map(({ id, name }) => ({
    id,
    name: name.toUpperCase(),
    note: id === nodes.length ? note : undefined,
  }));
  return {
    workload: 'clock',
    given: [...given, ['Ids in the program', lanes.map(({ id, name }) => `${name} is ${id}`).join(', ')]],
    scenario: { ...rest, nodes, clock: 'program', span: convergenceTime },
    lanes: [...lanes.slice(-1), ...lanes.slice(0, -1)],
    from: none,
  } as const;
}

export function cristianTask(task: Task): AdaptedTask {
  const { question } = readQuestion(readCristian, task.input);
  if (question.form === 'times') return givenTimesTask(task, question);
  return {
    ...clockTask(task.given, task.scenario, serverId, labSheetTimeUs),
    assignment: 'cristian',
    clocks: { targetUs: labSheetTimeUs, target: "the server's time", ...labSheetStyle },
  };
}

function givenTimesTask({ given, scenario }: Task, question: GivenTimes): AdaptedTask {
  const { names, hasServerTime, minDelays } = question;
  const shortest = question.exchanges.reduce((a, b) => (b.roundTrip < a.roundTrip ? b : a));
  const exchanges = names === undefined ? [shortest] : question.exchanges;
  const slowdown = chooseSlowdown(exchanges.map(({ roundTrip }) => roundTrip));
  // Both clocks at the moment when the request is sent.
  const starts = exchanges.map(({ sentUs, roundTrip, serverUs }) => {
    const atServerUs = hasServerTime ? serverUs - half(roundTrip) : (sentUs ?? labSheetTimeUs) - assumedOffset;
    const offset = microseconds((sentUs ?? atServerUs) - atServerUs);
    // The protocol allows no adjustment of more than a day.
    const isGiven = hasServerTime && sentUs !== undefined && Math.abs(offset) < dayUs;
    return { atServerUs, offset: isGiven ? offset : assumedOffset, isGiven, roundTrip };
  });
  const targetUs = starts[0]?.atServerUs ?? 0;
  const nodes = scenario.nodes.map((node, i) => ({ ...node, offset: starts[i - 1]?.offset ?? none }));
  const hasTimes = hasServerTime || shortest.sentUs !== undefined;
  const { notation, isPlain, hasSeconds } = hasTimes ? question : labSheetStyle;
  return {
    ...clockTask(given, { ...scenario, nodes, links: [] }, serverId, targetUs),
    assignment: 'cristian',
    clocks: { targetUs, target: "the server's time", notation, isPlain, hasSeconds },
    slowdown,
    exchanges: starts.map(({ atServerUs, roundTrip }, i) => ({
      client: nodeId(i + 1),
      delay: delayOf(roundTrip, slowdown),
      shiftUs: atServerUs - targetUs,
    })),
    notes: [
      exchanges.length > 1 && 'Each client has its own run with the server.',
      exchanges.length < question.exchanges.length && 'The run has the request with the shortest round trip.',
      starts.some(({ isGiven }) => !isGiven) &&
        `A client starts ${formatLength(assumedOffset)} ahead if its offset is not known, or is more than a day.`,
      splitMinDelays(minDelays).shift !== 0 &&
        'The program is not told the minimum delays, so its new time differs from that of the worked answer.',
      describeSlowdown(slowdown),
    ].filter((note) => note !== false),
  };
}

export function berkeleyTask({ input, given, scenario }: Task): AdaptedTask {
  const { clocks, masterUs, notation, isPlain, hasSeconds, limit } = readQuestion(readBerkeley, input).question;
  const averageUs = Math.round(clocks.reduce((total, { offset }) => total + offset, 0) / clocks.length);
  const slowdown = chooseSlowdown(clocks.flatMap(({ roundTrip }) => roundTrip ?? []));
  const links = clocks.flatMap(({ name, roundTrip }) => {
    if (roundTrip === undefined) return [];
    const ends = { from: [name.toLowerCase()], both: true };
    return [{ verb: 'delay', links: ends, delay: delayOf(roundTrip, slowdown) } as const];
  });
  const leavesOut = limit !== undefined && agreeingClocks(clocks, limit.between).length < clocks.length;
  return {
    ...clockTask(given, { ...scenario, links }, nodeId(clocks.length), masterUs, 'master'),
    assignment: 'berkeley',
    clocks: { targetUs: masterUs + averageUs, target: 'the average', notation, isPlain, hasSeconds },
    slowdown,
    notes: [
      leavesOut && 'The program is not told the limit, so it may average other clocks than the worked answer.',
      describeSlowdown(slowdown),
    ].filter((note) => note !== false),
  };
}
