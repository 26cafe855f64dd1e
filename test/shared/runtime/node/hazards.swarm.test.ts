/**
 * Runs each hardening of an algorithm twice under the same fault: without it and with it. Without it, the invariant is
 * violated every time and the verdict names the cause. With it, the invariant holds. If no option disables a hardening,
 * a mutation removes it. If no fault explains the resulting violation, the case is a mutant instead
 * (`npm run mutants`).
 */

import { expect, it } from 'vitest';
import type { MutexConfig } from '../../../../shared/algorithms/locks/config.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { milliseconds, seconds } from '../../../../shared/core/time.ts';
import { constantDelay, uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { manualMutex, mutexNodes, requestsAt } from '../../../../shared/scenarios/catalog/mutex/cluster.ts';
import { checkRun, type Scenario, type TimelineEntry } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { singleElectionScenario } from '../../../../tools/mutants/clusters.ts';
import { mutants } from '../../../../tools/mutants/index.ts';
import { findAlarms, findBugs } from '../../../../tools/mutants/mutant.ts';
import {
  isTimer,
  type Mutation,
  mutateInputs,
  mutateState,
  updateMemberState,
} from '../../../../tools/mutants/mutations.ts';
import { swarm } from '../../../helpers/swarm/swarm.ts';

interface Hazard {
  readonly without: Scenario;
  readonly hardened: Scenario;
  readonly rule: string;
  /** Removes the hardening, if no option disables it. */
  readonly mutate?: Mutation;
  /** The cause that the verdict must name. */
  readonly cause: RegExp;
}

const scenarioNamed = (name: string): Scenario =>
  scenarios.find((scenario) => scenario.name === name) ?? expect.fail(`no scenario ${name}`);
const hazardOf = (without: string, hardened: string, rule: string, cause: RegExp): Hazard => ({
  without: scenarioNamed(without),
  hardened: scenarioNamed(hardened),
  rule,
  cause,
});

const fiveMembers = (timeline: readonly TimelineEntry[], overrides: Partial<Scenario>): Scenario => ({
  name: 'hazard',
  title: 'Five members, and one fault.',
  seed: 1,
  nodes: mutexNodes(),
  clock: 'berkeley',
  election: {},
  delay: uniformDelay(milliseconds(2), milliseconds(8)),
  loss: 0,
  span: seconds(14),
  timeline,
  expectations: [],
  ...overrides,
});
const pausedLeader: readonly TimelineEntry[] = [{ at: seconds(5), verb: 'pause', node: 'master', lasts: seconds(6) }];
const manualElection: readonly TimelineEntry[] = [
  { at: seconds(5), verb: 'kill', node: 'master' },
  { at: seconds(7), verb: 'elect', node: 'kmc' },
];
/** An answer takes 40 ms. A failure detector, if there is one, knows that a node that has not answered yet is up. */
const twentyEachWay = constantDelay(milliseconds(20));
const pausedHolder: readonly TimelineEntry[] = [
  ...requestsAt(3, 'kmc'),
  { at: seconds(3.2), verb: 'pause', node: 'kmc', lasts: seconds(5) },
  ...requestsAt(3.5, 'mit'),
];
/** The request of kmc takes as long as both critical sections, so every other message overtakes it. */
const overtaken: readonly TimelineEntry[] = [
  {
    at: seconds(2.9),
    verb: 'delay',
    links: { from: ['kmc'], to: ['mit'] },
    message: 'lamport.request',
    delay: constantDelay(milliseconds(400)),
    lasts: seconds(1),
  },
  ...requestsAt(3, 'kmc', 'mit'),
];
/** The leader's token is lost on its way to kmc. */
const lostToken: readonly TimelineEntry[] = [
  { at: seconds(2.9), verb: 'lose', links: {}, message: 'suzuki-kasami.token', nth: 1, probability: 1 },
  ...requestsAt(3, 'kmc'),
];
/** The second highest node answers the lower nodes, and crashes before it announces itself. */
const winnerCrashes: Scenario = {
  ...singleElectionScenario({ answerWithin: milliseconds(60), coordinatorWithin: milliseconds(130) }, 5),
  delay: uniformDelay(milliseconds(5), milliseconds(25)),
  timeline: [
    { at: seconds(2), verb: 'kill', node: 'p5' },
    { at: seconds(2.1), verb: 'elect', node: 'p1' },
    { at: seconds(2.158), verb: 'kill', node: 'p4' },
  ],
};
/** A node that receives nothing from the highest node elects another leader, and the highest node objects. */
const oneWayCut: Scenario = fiveMembers(
  [{ at: seconds(5), verb: 'partition', sides: [['master'], ['kmc']], oneWay: true, lasts: seconds(12) }],
  {
    span: seconds(18),
  },
);
const withLock = (timeline: readonly TimelineEntry[], mutex: Partial<MutexConfig>): Scenario =>
  fiveMembers(timeline, { mutex, span: seconds(20) });

const hazards: Readonly<Record<string, Hazard>> = {
  'a partition': hazardOf('split-classic', 'split-safe', 'election.one-leader', /was cut/),
  'a paused leader': {
    without: fiveMembers(pausedLeader, { election: { mode: 'classic' } }),
    hardened: fiveMembers(pausedLeader, { election: { mode: 'safe' } }),
    rule: 'election.one-leader',
    cause: /was paused|which was running/,
  },
  'answers that arrive after the timeout': {
    without: fiveMembers(manualElection, {
      delay: twentyEachWay,
      election: { answerWithin: milliseconds(30), begins: 'manual' },
    }),
    hardened: fiveMembers(manualElection, {
      delay: twentyEachWay,
      election: { answerWithin: milliseconds(30), begins: 'auto' },
    }),
    rule: 'election.counts',
    cause: /took 20 ms, more than the allowed 15 ms/,
  },
  'a winner that crashes before it announces itself': {
    without: winnerCrashes,
    hardened: winnerCrashes,
    rule: 'election.agreement',
    mutate: mutateInputs((input) => (isTimer(input, 'bully.coordinator') ? undefined : input)),
    cause: /p4 crashed/,
  },
  'a one-way link': {
    without: oneWayCut,
    hardened: oneWayCut,
    rule: 'election.calm',
    mutate: mutateState((state) =>
      updateMemberState(state, ({ election }) => ({
        election: { ...election, backoff: { ...election.backoff, streak: 0 } },
      })),
    ),
    cause: /was cut/,
  },
  'a late write': hazardOf('holder-paused-unfenced', 'holder-paused', 'ledger.value', /fencing is off/),
  'a holder that is falsely suspected': {
    without: withLock(pausedHolder, { ...manualMutex('ricart-agrawala', 600), onCrash: 'suspect' }),
    hardened: withLock(pausedHolder, { ...manualMutex('ricart-agrawala', 600), onCrash: 'block' }),
    rule: 'mutex.exclusion',
    cause: /kmc/,
  },
  'messages that overtake others': {
    without: withLock(overtaken, { ...manualMutex('lamport', 500), links: 'fair-loss' }),
    hardened: withLock(overtaken, manualMutex('lamport', 500)),
    rule: 'mutex.exclusion',
    cause: /overt/,
  },
  'a token that is lost on its way': {
    without: withLock(lostToken, { ...manualMutex('suzuki-kasami'), links: 'fair-loss' }),
    hardened: withLock(lostToken, manualMutex('suzuki-kasami')),
    rule: 'mutex.progress',
    cause: /lost/,
  },
  'a deadlock of three nodes': hazardOf('maekawa-deadlock', 'maekawa-yields', 'mutex.votes', /do not send INQUIRE/),
  'clocks without a majority': hazardOf(
    'majority-gate-off',
    'majority-gate',
    'berkeley.average',
    /does not reject outliers/,
  ),
  'a clock that is a minute ahead': hazardOf(
    'outlier-by-mean',
    'outlier',
    'berkeley.average',
    /does not reject outliers/,
  ),
  'samples that age': hazardOf('no-widening', 'intersection', 'clock.bound', /drifts by/),
  'a minimum delay that is guessed': hazardOf(
    'asymmetry-assumed',
    'asymmetry',
    'clock.bound',
    /less than the assumed 15 ms/,
  ),
};

const violationsOf = (scenario: Scenario, seed: number, mutate?: Mutation): readonly string[] =>
  checkRun(runScenario(scenario, seed, mutate)).verdicts.flatMap(({ rule, verdict, detail }) =>
    verdict === 'expected-violation' || isFailure({ verdict }) ? [`${verdict} ${rule}: ${detail}`] : [],
  );

it.each(Object.entries(hazards))('%s', (_, { without, hardened, rule, mutate, cause }) => {
  swarm(1, (seed) => {
    const found = violationsOf(without, seed, mutate).filter((violation) =>
      violation.startsWith(`expected-violation ${rule}: `),
    );
    expect(found).toEqual([expect.stringMatching(cause)]);
    expect(
      violationsOf(hardened, seed).filter(
        (violation) => violation.includes(` ${rule}: `) || !violation.startsWith('expected-violation'),
      ),
    ).toEqual([]);
  });
});

it.each(['node/follows-the-past', 'detector/misses-a-restart', 'node/numbers-terms-anew'])('%s', (name) => {
  const bug = mutants.find((mutant) => mutant.name === name) ?? expect.fail(`no ${name}`);
  swarm(1, (seed) => {
    const seeded = { ...bug, baseline: { ...bug.baseline, seed } };
    expect(findBugs(seeded).map(({ rule }) => rule)).toContain(bug.rule);
    expect(findAlarms(seeded)).toEqual([]);
  });
});
