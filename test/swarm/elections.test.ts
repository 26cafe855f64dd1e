/**
 * Random clusters through random misfortunes: loss, delay, pauses, partitions, crashes, lost disks. The safe variant never
 * has two acting leaders, and no variant obeys a leader of an older term; once it is quiet, all follow the highest. So
 * they do where what runs is changed meanwhile, by whoever leads then, and all run the same in the end. A failure names
 * its seed, which is all that is needed to see it again.
 */
import { describe, expect, it } from 'vitest';
import { ClockChecker } from '../../shared/checkers/clock.ts';
import type { Algorithm, Mode } from '../../shared/elections/config.ts';
import { electionNames } from '../../shared/elections/index.ts';
import { uniformDelay } from '../../shared/faults/delay.ts';
import { type LinkRule, partitionRulesOf } from '../../shared/faults/link-rules.ts';
import type { ClockAlgorithmName, MemberState } from '../../shared/node.ts';
import { nodeId } from '../../shared/protocol.ts';
import { between, pick, type Random, stream } from '../../shared/random.ts';
import { type Duration, microseconds, milliseconds, ppm, seconds, sum } from '../../shared/time.ts';
import { algorithms, Electorate } from '../sim/electorate.ts';
import { isReplay, swarm } from './swarm.ts';

const trouble = seconds(40);
const quiet = seconds(30);

const whole = (random: Random, low: number, high: number): number => Math.floor(between(random, low, high + 1));
const within = (random: Random, most: Duration): Duration => microseconds(between(random, 0, most));

function play(seed: number, algorithm: Algorithm, mode: Mode): Electorate {
  const random = stream(seed, 'plan');
  const size = whole(random, 3, 7);
  const delay: LinkRule = { does: 'delay', delay: uniformDelay(milliseconds(2), milliseconds(random() < 0.5 ? 8 : 25)) };
  const lossy: readonly LinkRule[] = [{ does: 'lose', probability: random() < 0.5 ? 0 : between(random, 0, 0.1) }, delay];
  const drifts = new Map(Array.from({ length: size }, (_, i) => [i + 1, between(random, -200, 200)]));
  const cluster = new Electorate({ seed, size, election: { algorithm, mode }, rules: lossy, driftOf: (id) => drifts.get(id) ?? 0 });
  for (let at = seconds(3); at < trouble; at = sum(at, within(random, seconds(3)))) misfortune(cluster, random, at, lossy);
  return mended(cluster, delay).run(sum(trouble, quiet));
}

/** Some time after the last misfortune everybody runs, and the links lose nothing any more. */
const mended = (cluster: Electorate, delay: LinkRule): Electorate =>
  cluster.at(sum(trouble, seconds(5)), () => {
    cluster.sim.setLinkRules([delay]);
    for (const id of cluster.ids) {
      cluster.process(id).resume();
      cluster.process(id).start();
    }
  });

function misfortune(cluster: Electorate, random: Random, at: Duration, usual: readonly LinkRule[]): void {
  const id = whole(random, 1, cluster.ids.length);
  const process = cluster.process(id);
  const over = sum(at, within(random, seconds(4)));
  switch (whole(random, 1, 5)) {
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
      const cut = random() < 0.3 ? [{ from: side, to: rest, does: 'cut' } as const] : partitionRulesOf([side, rest]);
      cluster.at(at, () => cluster.sim.setLinkRules([...cut, ...usual])).at(over, () => cluster.sim.setLinkRules(usual));
      break;
    }
    default:
      cluster.at(at, () => cluster.call(id));
  }
}

const rules = ['berkeley', 'cristian'] as const satisfies readonly ClockAlgorithmName[];
const device = nodeId(101);

/** Through misfortunes, and orders to whoever leads, on both sides of a partition; and what is wrong once all that is over. */
function switching(seed: number): readonly string[] {
  const random = stream(seed, 'switching');
  const size = whole(random, 2, 6);
  const algorithm = pick(random, algorithms);
  const mode: Mode = algorithm === 'bully' && random() < 0.5 ? 'safe' : 'classic';
  const delay: LinkRule = { does: 'delay', delay: uniformDelay(milliseconds(2), milliseconds(random() < 0.5 ? 8 : 25)) };
  const lossy: readonly LinkRule[] = [{ does: 'lose', probability: random() < 0.5 ? 0 : between(random, 0, 0.3) }, delay];
  const crystals = new Map([...Array.from({ length: size }, (_, i) => i + 1), device].map((id) => [id, between(random, -1, 1)]));
  const judge = new ClockChecker({ rho: ppm(200), average: 'gamma' });
  const cluster = new Electorate({
    seed,
    size,
    election: { algorithm, mode },
    clock: pick(random, rules),
    devices: [device],
    rules: lossy,
    driftOf: (id) => 90 * (crystals.get(id) ?? 0),
    offsetOf: (id) => milliseconds(400 * (crystals.get(id) ?? 0)),
    observe: (event) => judge.observe(event),
  });
  for (let at = seconds(3); at < trouble; at = sum(at, within(random, seconds(2)))) {
    if (random() < 0.7) misfortune(cluster, random, at, lossy);
    else orders(cluster, random, at);
  }
  mended(cluster, delay).run(sum(trouble, quiet));
  return [...amiss(cluster), ...judge.verdicts().flatMap((v) => (v.verdict === 'bug' ? [`${v.rule}: ${v.detail}`] : []))];
}

/** Everybody is told to change what runs, each to something else. */
function orders(cluster: Electorate, random: Random, at: Duration): void {
  for (const id of cluster.ids) {
    const election = pick(random, algorithms);
    const mode: Mode = election === 'bully' && random() < 0.5 ? 'safe' : 'classic';
    const choice = { election, mode, ...(random() < 0.4 ? { clock: pick(random, rules) } : {}) };
    cluster.at(at, () => cluster.order(id, choice));
  }
}

/** What is not as it should be at the end: whom they follow, what they run, and how they keep the time. */
function amiss(cluster: Electorate): readonly string[] {
  const states = cluster.ids.map((id) => cluster.process(id).state as MemberState);
  const highest = Math.max(...cluster.ids);
  const followers = cluster.ids.filter((id) => id !== highest);
  const setups = new Set(states.map((s) => JSON.stringify(s.setup)));
  const terms = new Set(states.map((s) => JSON.stringify(s.election.leadership.term)));
  const since = cluster.sim.now() - seconds(8);
  const lately = (kind: 'berkeley.adjusted' | 'cristian.read', of: number): boolean => (cluster.events(kind, of).at(-1)?.trueUs ?? 0) > since;
  const kept = states[0]?.setup.clock === 'berkeley' ? 'berkeley.adjusted' : 'cristian.read';
  const unsure = cluster.ids.filter((_, i) => states[i]?.clock.state.sync.status !== 'synchronized');
  return [
    ...cluster.ids.filter((id) => cluster.follows(id) !== highest).map((id) => `${id} follows ${cluster.follows(id) ?? 'nobody'}`),
    ...(terms.size > 1 ? [`terms: ${[...terms].join(' ')}`] : []),
    ...(setups.size > 1 ? [`set-ups: ${[...setups].join(' ')}`] : []),
    ...followers.filter((id) => !lately(kept, id)).map((id) => `${id} has no ${kept} of late`),
    ...unsure.map((id) => `${id} is not synchronized`),
    ...(lately('cristian.read', device) ? [] : ['the device reads no clock']),
  ];
}

/** What was found that may not be. */
const bugs = (cluster: Electorate): readonly string[] =>
  cluster
    .verdicts()
    .filter((v) => v.verdict === 'bug' || (v.verdict !== 'holds' && unconditional.includes(v.rule)))
    .map((v) => `${v.verdict} ${v.rule}: ${v.detail}`);

/** Whatever happens, these hold. */
const unconditional = ['election.one-lease', 'election.agreement', 'election.term-order', 'election.one-per-term', 'election.no-stale-command'];

describe('a swarm', () => {
  it('of the safe variant never has two acting leaders, and agrees in the end', () => {
    swarm(12, (seed) => expect(bugs(play(seed, 'bully', 'safe'))).toEqual([]));
  });

  it('has a leader with a slow clock that sends in the last microseconds of its lease (seed 76)', () => {
    expect(bugs(play(76, 'bully', 'safe'))).toEqual([]);
  });

  it('has a leader that stood still, and goes on under what is left of its lease (seed 19)', () =>
    expect(bugs(play(19, 'bully', 'safe'))).toEqual([]));

  it.each(electionNames)('of %s never obeys an older leader, and agrees in the end', (algorithm) => {
    swarm(5, (seed) => expect(bugs(play(seed, algorithm, 'classic'))).toEqual([]));
  });

  it('of the classic variant does have two leaders in some runs: the misfortunes are real', () => {
    const found = swarm(5, (seed) => play(seed, 'bully', 'classic').verdict('election.one-leader').verdict);
    if (!isReplay) expect(found).toContain('expected-violation');
  });

  it('of clusters that are told to run something else ends as one, all of whose clocks are led', () => {
    swarm(20, (seed) => expect(switching(seed)).toEqual([]));
  });

  it('gives the same bytes for the same seed', () => {
    const bytes = (seed: number): string => JSON.stringify(play(seed, 'bully', 'safe').history);
    expect(bytes(7)).toBe(bytes(7));
  });
});
