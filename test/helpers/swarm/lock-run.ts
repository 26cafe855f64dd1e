/**
 * A whole cluster that competes for a lock under random faults: five members and a ledger, with the real failure
 * detector, election and lock. The faults are short and long crashes, pauses, partitions (some too short to be
 * detected), a crash of the ledger, and a switch to another lock. Then all faults end, and every member must be able to
 * enter again.
 */

import { defaults as berkeley } from '../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../../shared/algorithms/clocks/cristian/cristian.ts';
import { type Algorithm, electionDefaults, type Mode } from '../../../shared/algorithms/elections/config.ts';
import { type MutexAlgorithm, mutexDefaults } from '../../../shared/algorithms/locks/config.ts';
import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { type LockMutator, noMutation } from '../../../shared/algorithms/locks/options.ts';
import { MutexChecker } from '../../../shared/checkers/mutex/mutex.ts';
import type { Verdict } from '../../../shared/checkers/verdict.ts';
import { isFailure } from '../../../shared/checkers/verdict.ts';
import { type NodeId, nodeId } from '../../../shared/core/protocol.ts';
import { between, type Random, stream } from '../../../shared/core/random.ts';
import {
  type Duration,
  later,
  milliseconds,
  none,
  ppm,
  seconds,
  sum,
  type TrueTime,
} from '../../../shared/core/time.ts';
import { uniformDelay } from '../../../shared/runtime/faults/delay.ts';
import type { LinkRule } from '../../../shared/runtime/faults/link-rules.ts';
import { rulesOfFault } from '../../../shared/runtime/faults/types.ts';
import { node, type Role } from '../../../shared/runtime/node/node.ts';
import { Simulator } from '../../../shared/simulation/simulator/simulator.ts';

export interface LockRunSetup {
  readonly seed: number;
  readonly lock: MutexAlgorithm;
  readonly election: Algorithm;
  readonly mode: Mode;
  /** The fraction of messages that every link loses. The default is zero. */
  readonly loss?: number;
  /** Applies a mutant to each lock. */
  readonly plant?: LockMutator;
}

const ledger = nodeId(103);
const members = [1, 2, 3, 4, 5].map(nodeId);
const links: readonly LinkRule[] = [{ does: 'delay', delay: uniformDelay(milliseconds(2), milliseconds(8)) }];
const workload = { think: milliseconds(300), shortest: milliseconds(20), longest: milliseconds(100) };

/**
 * Faults start between `first` and `last`, and have ended at `healed`. Every member must enter between `calm` and
 * `end`.
 */
const [first, last, healed, calm, end] = [3, 16, 20, 38, 46].map(seconds) as unknown as readonly [
  Duration,
  Duration,
  Duration,
  Duration,
  Duration,
];

/**
 * Runs the cluster and returns its problems, each with the seed and the faults. Returns an empty list if there are
 * none.
 */
export function findLockProblems(story: LockRunSetup): readonly string[] {
  const { seed, lock, election, mode } = story;
  const cluster = new FaultyLockRun(story);
  const problems = cluster.run();
  return problems.map(
    (what) => `seed ${seed} (${lock}, ${election}, ${mode}): ${what}; ${cluster.faultLog.join(', ')}`,
  );
}

export class FaultyLockRun {
  readonly faultLog: string[] = [];
  readonly #random: Random;
  readonly #checker: MutexChecker;
  readonly #sim: Simulator;
  readonly #entered = new Set<NodeId>();
  readonly #links: readonly LinkRule[];
  #cuts = 0;

  constructor({ seed, lock, election, mode, loss = 0, plant = noMutation }: LockRunSetup) {
    this.#links = loss === 0 ? links : [{ does: 'lose', probability: loss }, ...links];
    this.#random = stream(seed, 'story', lock, election, mode);
    const mutex = { ...mutexDefaults, algorithm: lock, ledger, workload, plant };
    const config = {
      election: { ...electionDefaults, algorithm: election, mode },
      clock: 'berkeley',
      cristian,
      berkeley,
      mutex,
    } as const;
    const process = (id: NodeId, role: Role) => {
      const protocol = node({ role, ...config });
      return { id, name: `p${id}`, role, protocol, offset: none, drift: ppm(0) };
    };
    this.#checker = new MutexChecker(mutex);
    this.#sim = new Simulator({
      seed,
      rules: this.#links,
      delayedBySender: true,
      processes: [...members.map((id) => process(id, 'member')), process(ledger, 'ledger')],
      observe: (event) => {
        this.#checker.observe(event);
        if (event.kind === 'mutex.entered' && event.trueUs > calm) this.#entered.add(event.node);
      },
    });
  }

  get overlaps(): number {
    return this.#checker.overlaps;
  }

  verdicts(): readonly Verdict[] {
    return this.#checker.verdicts(this.#sim.now());
  }

  run(): readonly string[] {
    for (let left = 1 + Math.floor(this.#random() * 6); left > 0; left--) this.#injectFault();
    this.#at(healed, () => {
      this.#sim.setLinkRules(links);
      for (const id of [...members, ledger]) this.#process(id).start();
    });
    this.#sim.run(end);
    const bugs = this.verdicts()
      .filter(isFailure)
      .map(({ rule, detail }) => `${rule}: ${detail}`);
    const stuck = members.filter((id) => !this.#entered.has(id));
    return stuck.length === 0 ? bugs : [...bugs, `${stuck.join(', ')} never entered again`];
  }

  #injectFault(): void {
    const from = Math.round(between(this.#random, first, last)) as Duration;
    const over = sum(from, Math.round(between(this.#random, 0, seconds(this.#random() < 0.5 ? 1.2 : 4))) as Duration);
    const target = members[Math.floor(this.#random() * members.length)] ?? ledger;
    const what = ['crash', 'crash', 'pause', 'pause', 'split', 'split', 'switch', 'silence'][
      Math.floor(this.#random() * 8)
    ];
    const when = `${(from / 1e6).toFixed(2)} s to ${(over / 1e6).toFixed(2)} s`;
    switch (what) {
      case 'crash':
        this.#log(`crash ${target} ${when}`).#crash(target, from, over);
        break;
      case 'silence':
        this.#log(`crash the ledger ${when}`).#crash(ledger, from, over);
        break;
      case 'pause':
        this.#log(`pause ${target} ${when}`);
        this.#at(from, () => {
          if (this.#process(target).up) this.#process(target).pause();
        });
        this.#at(over, () => this.#process(target).resume());
        break;
      case 'split':
        this.#split(from, over, when);
        break;
      default:
        this.#switch(from);
    }
  }

  #crash(id: NodeId, from: Duration, over: Duration): void {
    this.#at(from, () => this.#process(id).crash());
    this.#at(over, () => this.#process(id).start());
  }

  #split(from: Duration, over: Duration, when: string): void {
    const side = members.filter(() => this.#random() < 0.5);
    const rest = members.filter((id) => !side.includes(id));
    this.#log(`split ${side.join('+')} off ${when}`);
    this.#at(from, () => {
      this.#cuts += 1;
      this.#sim.setLinkRules([
        ...rulesOfFault({ verb: 'partition', sides: [[...rest, ledger], side] }),
        ...this.#links,
      ]);
    });
    this.#at(over, () => {
      this.#cuts -= 1;
      if (this.#cuts === 0) this.#sim.setLinkRules(this.#links);
    });
  }

  /** Sends the switch command to every member. Only a leader accepts it. */
  #switch(at: Duration): void {
    const mutex = lockNames[Math.floor(this.#random() * lockNames.length)] ?? 'central';
    this.#log(`switch to ${mutex} at ${(at / 1e6).toFixed(2)} s`);
    this.#at(at, () => {
      for (const id of members) this.#process(id).deliver({ kind: 'command', command: { kind: 'node.switch', mutex } });
    });
  }

  #log(what: string): this {
    this.faultLog.push(what);
    return this;
  }

  #process(id: NodeId) {
    return this.#sim.process(id);
  }

  #at(time: Duration, run: () => void): void {
    this.#sim.at(later(0 as TrueTime, time), run);
  }
}
