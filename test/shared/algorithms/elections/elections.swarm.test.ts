/**
 * Random clusters under random faults: loss, delay, pauses, partitions, crashes and lost disks. The safe variant never
 * has two acting leaders, and no variant accepts a command from an older term. After the faults end, all nodes follow
 * the highest one. This also holds if leaders switch algorithms meanwhile, and all nodes then end with the same setup.
 * A failure reports the seed that reproduces it.
 */

import { describe, expect, it } from 'vitest';
import type { Algorithm, Mode } from '../../../../shared/algorithms/elections/config.ts';
import { electionNames } from '../../../../shared/algorithms/elections/index.ts';
import { ClockChecker } from '../../../../shared/checkers/clock/clock.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { between, pick, type Random, stream } from '../../../../shared/core/random.ts';
import { type Duration, microseconds, milliseconds, ppm, seconds, sum } from '../../../../shared/core/time.ts';
import { uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import type { LinkRule } from '../../../../shared/runtime/faults/link-rules.ts';
import { rulesOfFault } from '../../../../shared/runtime/faults/types.ts';
import type { ClockAlgorithmName, MemberState } from '../../../../shared/runtime/node/node.ts';
import { algorithms, ElectionCluster } from '../../../helpers/sim/election-cluster.ts';
import { isReplay, swarm } from '../../../helpers/swarm/swarm.ts';

const faultPeriod = seconds(40);
const quietPeriod = seconds(30);

const randomInt = (random: Random, low: number, high: number): number => Math.floor(between(random, low, high + 1));
const randomDuration = (random: Random, max: Duration): Duration => microseconds(between(random, 0, max));

function runWithFaults(seed: number, algorithm: Algorithm, mode: Mode): ElectionCluster {
  const random = stream(seed, 'plan');
  const size = randomInt(random, 3, 7);
  const delay: LinkRule = {
    does: 'delay',
    delay: uniformDelay(milliseconds(2), milliseconds(random() < 0.5 ? 8 : 25)),
  };
  const lossy: readonly LinkRule[] = [
    { does: 'lose', probability: random() < 0.5 ? 0 : between(random, 0, 0.1) },
    delay,
  ];
  const drifts = new Map(Array.from({ length: size }, (_, i) => [i + 1, between(random, -200, 200)]));
  const cluster = new ElectionCluster({
    seed,
    size,
    election: { algorithm, mode },
    rules: lossy,
    driftOf: (id) => drifts.get(id) ?? 0,
  });
  for (let at = seconds(3); at < faultPeriod; at = sum(at, randomDuration(random, seconds(3))))
    injectFault(cluster, random, at, lossy);
  return scheduleRecovery(cluster, delay).run(sum(faultPeriod, quietPeriod));
}

/** Some time after the last fault, starts and resumes every node and stops the message loss. */
const scheduleRecovery = (cluster: ElectionCluster, delay: LinkRule): ElectionCluster =>
  cluster.at(sum(faultPeriod, seconds(5)), () => {
    cluster.sim.setLinkRules([delay]);
    for (const id of cluster.ids) {
      cluster.process(id).resume();
      cluster.process(id).start();
    }
  });

function injectFault(cluster: ElectionCluster, random: Random, at: Duration, usual: readonly LinkRule[]): void {
  const id = randomInt(random, 1, cluster.ids.length);
  const process = cluster.process(id);
  const over = sum(at, randomDuration(random, seconds(4)));
  switch (randomInt(random, 1, 5)) {
    case 1:
      cluster.at(at, () => process.crash()).at(over, () => process.start());
      break;
    case 2:
      cluster
        .at(at, () => {
          process.crash();
          process.wipe();
        })
        .at(over, () => process.start());
      break;
    case 3:
      cluster.at(at, () => process.pause()).at(over, () => process.resume());
      break;
    case 4: {
      const side = cluster.ids.filter(() => random() < 0.5);
      const rest = cluster.ids.filter((other) => !side.includes(other));
      const cut =
        random() < 0.3
          ? [{ from: side, to: rest, does: 'cut' } as const]
          : rulesOfFault({ verb: 'partition', sides: [side, rest] });
      cluster
        .at(at, () => cluster.sim.setLinkRules([...cut, ...usual]))
        .at(over, () => cluster.sim.setLinkRules(usual));
      break;
    }
    default:
      cluster.at(at, () => cluster.startElection(id));
  }
}

const rules = ['berkeley', 'cristian'] as const satisfies readonly ClockAlgorithmName[];
const device = nodeId(101);

/**
 * Runs a cluster through faults and switch commands, on both sides of a partition. Returns the problems that remain at
 * the end.
 */
function runWithSwitches(seed: number): readonly string[] {
  const random = stream(seed, 'switching');
  const size = randomInt(random, 2, 6);
  const algorithm = pick(random, algorithms);
  const mode: Mode = algorithm === 'bully' && random() < 0.5 ? 'safe' : 'classic';
  const delay: LinkRule = {
    does: 'delay',
    delay: uniformDelay(milliseconds(2), milliseconds(random() < 0.5 ? 8 : 25)),
  };
  const lossy: readonly LinkRule[] = [
    { does: 'lose', probability: random() < 0.5 ? 0 : between(random, 0, 0.3) },
    delay,
  ];
  const clockFactors = new Map(
    [...Array.from({ length: size }, (_, i) => i + 1), device].map((id) => [id, between(random, -1, 1)]),
  );
  const checker = new ClockChecker({ rho: ppm(200), average: 'gamma' });
  const cluster = new ElectionCluster({
    seed,
    size,
    election: { algorithm, mode },
    clock: pick(random, rules),
    devices: [device],
    rules: lossy,
    driftOf: (id) => 90 * (clockFactors.get(id) ?? 0),
    offsetOf: (id) => milliseconds(400 * (clockFactors.get(id) ?? 0)),
    observe: (event) => checker.observe(event),
  });
  for (let at = seconds(3); at < faultPeriod; at = sum(at, randomDuration(random, seconds(2)))) {
    if (random() < 0.7) injectFault(cluster, random, at, lossy);
    else scheduleSwitches(cluster, random, at);
  }
  scheduleRecovery(cluster, delay).run(sum(faultPeriod, quietPeriod));
  return [
    ...findProblems(cluster),
    ...checker.verdicts().flatMap((v) => (isFailure(v) ? [`${v.rule}: ${v.detail}`] : [])),
  ];
}

/** Sends every node a different switch command. */
function scheduleSwitches(cluster: ElectionCluster, random: Random, at: Duration): void {
  for (const id of cluster.ids) {
    const election = pick(random, algorithms);
    const mode: Mode = election === 'bully' && random() < 0.5 ? 'safe' : 'classic';
    const choice = { election, mode, ...(random() < 0.4 ? { clock: pick(random, rules) } : {}) };
    cluster.at(at, () => cluster.requestSwitch(id, choice));
  }
}

/** The problems at the end of a run, in leadership, setup and clock synchronisation. */
function findProblems(cluster: ElectionCluster): readonly string[] {
  const states = cluster.ids.map((id) => cluster.process(id).state as MemberState);
  const highest = Math.max(...cluster.ids);
  const followers = cluster.ids.filter((id) => id !== highest);
  const setups = new Set(states.map((s) => JSON.stringify(s.setup)));
  const terms = new Set(states.map((s) => JSON.stringify(s.election.leadership.term)));
  const since = cluster.sim.now() - seconds(8);
  const isRecent = (kind: 'berkeley.adjusted' | 'cristian.read', of: number): boolean =>
    (cluster.events(kind, of).at(-1)?.trueUs ?? 0) > since;
  const correctionKind = states[0]?.setup.clock === 'berkeley' ? 'berkeley.adjusted' : 'cristian.read';
  const unsynchronised = cluster.ids.filter((_, i) => states[i]?.clock.state.sync.status !== 'synchronized');
  return [
    ...cluster.ids
      .filter((id) => cluster.leaderOf(id) !== highest)
      .map((id) => `${id} follows ${cluster.leaderOf(id) ?? 'no leader'}`),
    ...(terms.size > 1 ? [`terms: ${[...terms].join(' ')}`] : []),
    ...(setups.size > 1 ? [`setups: ${[...setups].join(' ')}`] : []),
    ...followers.filter((id) => !isRecent(correctionKind, id)).map((id) => `${id} has no recent ${correctionKind}`),
    ...unsynchronised.map((id) => `${id} is not synchronized`),
    ...(isRecent('cristian.read', device) ? [] : ['the device reads no clock']),
  ];
}

/** The verdicts that fail the test. */
const bugs = (cluster: ElectionCluster): readonly string[] =>
  cluster
    .verdicts()
    .filter((v) => isFailure(v) || (v.verdict !== 'holds' && unconditional.includes(v.rule)))
    .map((v) => `${v.verdict} ${v.rule}: ${v.detail}`);

/** These invariants hold under any faults. */
const unconditional = [
  'election.one-lease',
  'election.agreement',
  'election.term-order',
  'election.one-per-term',
  'election.no-stale-command',
];

describe('a swarm', () => {
  it('of the safe variant never has two acting leaders, and agrees in the end', () => {
    swarm(12, (seed) => expect(bugs(runWithFaults(seed, 'bully', 'safe'))).toEqual([]), 'of-the-day');
  });

  it('has a leader with a slow clock that sends in the last microseconds of its lease (seed 76)', () => {
    expect(bugs(runWithFaults(76, 'bully', 'safe'))).toEqual([]);
  });

  it('has a leader that is paused and resumes within its lease (seed 19)', () =>
    expect(bugs(runWithFaults(19, 'bully', 'safe'))).toEqual([]));

  it('has copies of a reply that overtake each other at a crashed node (seed 41050010)', () =>
    expect(bugs(runWithFaults(41050010, 'hirschberg-sinclair', 'classic'))).toEqual([]));

  it.each(electionNames)('of %s never accepts a command from an older term, and agrees in the end', (algorithm) => {
    swarm(5, (seed) => expect(bugs(runWithFaults(seed, algorithm, 'classic'))).toEqual([]), 'of-the-day');
  });

  it('of the classic variant does have two leaders in some runs: the faults have an effect', () => {
    const found = swarm(5, (seed) => runWithFaults(seed, 'bully', 'classic').verdict('election.one-leader').verdict);
    if (!isReplay) expect(found).toContain('expected-violation');
  });

  it('of clusters that switch algorithms ends with one leader, one setup and synchronised clocks', () => {
    swarm(20, (seed) => expect(runWithSwitches(seed)).toEqual([]), 'of-the-day');
  });

  it('gives the same bytes for the same seed', () => {
    const bytes = (seed: number): string => JSON.stringify(runWithFaults(seed, 'bully', 'safe').history);
    expect(bytes(7)).toBe(bytes(7));
  });
});
