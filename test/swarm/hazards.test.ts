/**
 * What algorithms are hardened against, each once without the hardening and once with it, under the same misfortune: without it the rule is
 * broken every time, and the verdict names the true cause; with it never. What no option turns off is taken out of the node, and where no
 * misfortune excuses what comes of that, it is planted as a bug (`lockstep mutants`).
 */
import { expect, it } from 'vitest';
import { singleElectionScenario } from '../../services/lab/mutants/clusters.ts';
import { mutants } from '../../services/lab/mutants/index.ts';
import { runMutant } from '../../services/lab/mutants/mutant.ts';
import { isTimer, type Mutation, mutateInputs, mutateState, updateMemberState } from '../../services/lab/mutants/mutations.ts';
import { constantDelay, uniformDelay } from '../../shared/faults/delay.ts';
import type { MutexConfig } from '../../shared/locks/config.ts';
import { scenarios } from '../../shared/scenario/catalog/index.ts';
import { manualMutex, mutexNodes, requestsAt } from '../../shared/scenario/catalog/mutex/cluster.ts';
import { checkRun, type Scenario, type TimelineEntry } from '../../shared/scenario/scenario.ts';
import { runScenario } from '../../shared/sim/run-scenario.ts';
import { milliseconds, seconds } from '../../shared/time.ts';
import { swarm } from './swarm.ts';

interface Hazard {
  readonly without: Scenario;
  readonly hardened: Scenario;
  readonly rule: string;
  /** Takes the hardening out, where no option does. */
  readonly mutate?: Mutation;
  /** What the verdict blames. */
  readonly cause: RegExp;
}

const known = (name: string): Scenario => scenarios.find((scenario) => scenario.name === name) ?? expect.fail(`no scenario ${name}`);
const of = (without: string, hardened: string, rule: string, cause: RegExp): Hazard => ({
  without: known(without),
  hardened: known(hardened),
  rule,
  cause,
});

const five = (timeline: readonly TimelineEntry[], more: Partial<Scenario>): Scenario => ({
  name: 'hazard',
  title: 'Five members, and one misfortune.',
  seed: 1,
  nodes: mutexNodes(),
  clock: 'berkeley',
  election: {},
  delay: uniformDelay(milliseconds(2), milliseconds(8)),
  loss: 0,
  span: seconds(14),
  timeline,
  expectations: [],
  ...more,
});
const pausedLeader: readonly TimelineEntry[] = [{ at: seconds(5), verb: 'pause', node: 'master', lasts: seconds(6) }];
const calledFor: readonly TimelineEntry[] = [
  { at: seconds(5), verb: 'kill', node: 'master' },
  { at: seconds(7), verb: 'elect', node: 'kmc' },
];
/** An answer takes 40 ms. A failure detector, where there is one, knows that whoever has not answered lives. */
const twentyEachWay = constantDelay(milliseconds(20));
const pausedHolder: readonly TimelineEntry[] = [
  ...requestsAt(3, 'kmc'),
  { at: seconds(3.2), verb: 'pause', node: 'kmc', lasts: seconds(5) },
  ...requestsAt(3.5, 'mit'),
];
/** The request of kmc travels for as long as both sections take, and everything else overtakes it. */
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
/** The token of the leader is lost on its way to kmc. */
const lost: readonly TimelineEntry[] = [
  { at: seconds(2.9), verb: 'lose', links: {}, message: 'suzuki-kasami.token', nth: 1, probability: 1 },
  ...requestsAt(3, 'kmc'),
];
/** The second highest has answered those below it, and is gone before it announces itself. */
const winnerCrashes: Scenario = {
  ...singleElectionScenario({ answerWithin: milliseconds(60), coordinatorWithin: milliseconds(130) }, 5),
  delay: uniformDelay(milliseconds(5), milliseconds(25)),
  timeline: [
    { at: seconds(2), verb: 'kill', node: 'p5' },
    { at: seconds(2.1), verb: 'elect', node: 'p1' },
    { at: seconds(2.158), verb: 'kill', node: 'p4' },
  ],
};
/** One who cannot hear the highest elects another, to whom that one objects. */
const deaf: Scenario = five([{ at: seconds(5), verb: 'partition', sides: [['master'], ['kmc']], oneWay: true, lasts: seconds(12) }], {
  span: seconds(18),
});
const locked = (timeline: readonly TimelineEntry[], mutex: Partial<MutexConfig>): Scenario => five(timeline, { mutex, span: seconds(20) });

const hazards: Readonly<Record<string, Hazard>> = {
  'a network that is split': of('split-classic', 'split-safe', 'election.one-leader', /is cut/),
  'a leader that stands still': {
    without: five(pausedLeader, { election: { mode: 'classic' } }),
    hardened: five(pausedLeader, { election: { mode: 'safe' } }),
    rule: 'election.one-leader',
    cause: /stood still|which lives/,
  },
  'answers that come after the time-out': {
    without: five(calledFor, { delay: twentyEachWay, election: { answerWithin: milliseconds(30), begins: 'when-told' } }),
    hardened: five(calledFor, { delay: twentyEachWay, election: { answerWithin: milliseconds(30), begins: 'by-itself' } }),
    rule: 'election.counts',
    cause: /took 20.0 ms, more than the 15.0 ms allowed for/,
  },
  'a winner that crashes before it says that it has won': {
    without: winnerCrashes,
    hardened: winnerCrashes,
    rule: 'election.agreement',
    mutate: mutateInputs((input) => (isTimer(input, 'bully.coordinator') ? undefined : input)),
    cause: /p4 crashed/,
  },
  'a link that is open in one direction only': {
    without: deaf,
    hardened: deaf,
    rule: 'election.calm',
    mutate: mutateState((state) =>
      updateMemberState(state, ({ election }) => ({ election: { ...election, backoff: { ...election.backoff, streak: 0 } } })),
    ),
    cause: /is cut/,
  },
  'a late write': of('holder-paused-unfenced', 'holder-paused', 'ledger.value', /fencing is off/),
  'a holder that is taken for crashed': {
    without: locked(pausedHolder, { ...manualMutex('ricart-agrawala', 600), onCrash: 'suspect' }),
    hardened: locked(pausedHolder, { ...manualMutex('ricart-agrawala', 600), onCrash: 'block' }),
    rule: 'mutex.exclusion',
    cause: /kmc/,
  },
  'messages that overtake others': {
    without: locked(overtaken, { ...manualMutex('lamport', 500), links: 'fair-loss' }),
    hardened: locked(overtaken, manualMutex('lamport', 500)),
    rule: 'mutex.exclusion',
    cause: /overt/,
  },
  'a token that is lost on its way': {
    without: locked(lost, { ...manualMutex('suzuki-kasami'), links: 'fair-loss' }),
    hardened: locked(lost, manualMutex('suzuki-kasami')),
    rule: 'mutex.progress',
    cause: /lost/,
  },
  'three who wait in a circle': of('maekawa-deadlock', 'maekawa-yields', 'mutex.votes', /do not ask their grants back/),
  'clocks without a majority': of('majority-gate-off', 'majority-gate', 'berkeley.average', /has no guard/),
  'a clock that is a minute ahead': of('outlier-by-mean', 'outlier', 'berkeley.average', /has no guard/),
  'samples that age': of('no-widening', 'intersection', 'clock.bound', /drifts by/),
  'a smallest delay that is guessed': of('asymmetry-assumed', 'asymmetry', 'clock.bound', /less than the 15.0 ms assumed/),
};

const broken = (scenario: Scenario, seed: number, mutate?: Mutation): readonly string[] =>
  checkRun(runScenario(scenario, seed, mutate)).verdicts.flatMap(({ rule, verdict, detail }) =>
    verdict === 'expected-violation' || verdict === 'bug' ? [`${verdict} ${rule}: ${detail}`] : [],
  );

it.each(Object.entries(hazards))('%s', (_, { without, hardened, rule, mutate, cause }) => {
  swarm(1, (seed) => {
    const found = broken(without, seed, mutate).filter((one) => one.startsWith(`expected-violation ${rule}: `));
    expect(found).toEqual([expect.stringMatching(cause)]);
    expect(broken(hardened, seed).filter((one) => one.includes(` ${rule}: `) || one.startsWith('bug'))).toEqual([]);
  });
});

it.each(['node/follows-the-past', 'detector/misses-a-restart', 'node/numbers-terms-anew'])('%s', (name) => {
  const bug = mutants.find((mutant) => mutant.name === name) ?? expect.fail(`no ${name}`);
  swarm(1, (seed) => expect(runMutant({ ...bug, baseline: { ...bug.baseline, seed } })).toMatchObject({ isCaught: true, alarms: [] }));
});
