/**
 * Whole clusters whose members, including leaders, are paused while the others elect a new leader. Delays run in the
 * sender, as between real nodes, so the messages of a paused node arrive seconds late. Every error bound must be
 * correct at every instant: both for a checker that sees every event at once, and for a console that receives nothing
 * from a paused node.
 */
import { describe, expect, it } from 'vitest';
import { defaults as berkeley } from '../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../../shared/algorithms/clocks/cristian/cristian.ts';
import { electionDefaults, type Mode } from '../../../shared/algorithms/elections/config.ts';
import { ClockChecker } from '../../../shared/checkers/clock/clock.ts';
import type { Verdict } from '../../../shared/checkers/verdict.ts';
import { type NodeId, nodeId } from '../../../shared/core/protocol.ts';
import { between, type Random, stream } from '../../../shared/core/random.ts';
import {
  type Duration,
  later,
  microseconds,
  milliseconds,
  ppm,
  seconds,
  type TrueTime,
} from '../../../shared/core/time.ts';
import type { ConsoleEvent } from '../../../shared/monitor/frames/live-frames.ts';
import { Monitor } from '../../../shared/monitor/monitor.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { type ClockAlgorithmName, node } from '../../../shared/runtime/node/node.ts';
import { Simulator } from '../../../shared/simulation/simulator/simulator.ts';
import { links } from '../../helpers/sim/election-cluster.ts';
import { isReplay, swarm } from '../../helpers/swarm/swarm.ts';

const rho = ppm(200);
const span = seconds(90);
const members = [1, 2, 3, 4, 5].map(nodeId);
/** The members report to the console in turn, so each reports every 100 ms. */
const turn = milliseconds(20);

/** A console monitor that receives the events of each node only while the node runs. */
class ConsoleView {
  readonly #monitor = new Monitor(
    members.map((id) => ({ id, name: `p${id}`, role: 'member' as const })),
    'processes',
    { rho },
  );
  readonly #unsent = new Map<NodeId, HistoryEvent[]>();
  readonly #seqs = new Map<NodeId, number>();

  constructor() {
    for (const { id, name, role } of this.#monitor.nodes)
      this.#receive(id, { type: 'hello', bootId: 'boot', name, role, incarnation: 1, trueUs: 0 }, 0);
  }

  paused(id: NodeId): void {
    this.#unsent.set(id, this.#unsent.get(id) ?? []);
  }

  /** First delivers the clock events that occurred while the node was paused. */
  resumed(id: NodeId): void {
    const unsent = this.#unsent.get(id) ?? [];
    this.#unsent.delete(id);
    for (const event of unsent) this.observe(event);
  }

  observe(event: HistoryEvent): void {
    const unsent = this.#unsent.get(event.node);
    if (unsent !== undefined) {
      unsent.push(event);
      return;
    }
    const seq = (this.#seqs.get(event.node) ?? 0) + 1;
    this.#seqs.set(event.node, seq);
    this.#receive(event.node, { type: 'events', events: [{ ...event, seq } as unknown as ConsoleEvent] }, event.trueUs);
  }

  /** Reports that the node has sent all its events up to `at`, unless it is paused. */
  upto(id: NodeId, at: TrueTime): void {
    if (!this.#unsent.has(id)) this.#receive(id, { type: 'upto', trueUs: at, messages: {} }, at);
  }

  check(at: TrueTime): Verdict | undefined {
    this.#monitor.tick(at);
    return this.#monitor.snapshot.state.verdicts.find(({ rule }) => rule === 'clock.bound');
  }

  #receive(id: NodeId, frame: Parameters<Monitor['handleFrame']>[1], at: number): void {
    for (const record of this.#monitor.nodes) if (record.id === id) this.#monitor.handleFrame(record, frame, at);
  }
}

interface RunResult {
  readonly verdicts: readonly Verdict[];
  readonly pauses: number;
  readonly terms: number;
  /** The number of messages that took more than a second. */
  readonly late: number;
}

function runWithPauses(seed: number, clock: ClockAlgorithmName, mode: Mode): RunResult {
  const random = stream(seed, 'plan');
  const protocol = node({
    role: 'member',
    clock,
    election: { ...electionDefaults, mode },
    cristian: { ...cristian, rho },
    berkeley: { ...berkeley, rho },
  });
  const checker = new ClockChecker({ rho });
  const view = new ConsoleView();
  const pauses = new Pauses(view, random);
  const terms = new Set<number>();
  let late = 0;
  const sim: Simulator = new Simulator({
    seed,
    rules: links,
    delayedBySender: true,
    processes: members.map((id) => ({
      id,
      name: `p${id}`,
      role: 'member',
      protocol,
      offset: milliseconds(between(random, -500, 500)),
      drift: ppm(between(random, -100, 100)),
    })),
    observe: (event) => {
      checker.observe(event);
      view.observe(event);
      if (event.kind === 'message.sent') pauses.sent(sim, event.node);
      if (event.kind === 'election.elected') terms.add(event.term.number);
      if (event.kind === 'message.received' && event.delayUs > seconds(1)) late += 1;
    },
  });
  pauses.begin(sim, seconds(8));
  let live: Verdict | undefined;
  while (sim.now() < span) {
    for (const id of members) {
      sim.run(turn);
      view.upto(id, sim.now());
    }
    checker.bound.check(sim.now());
    live = view.check(sim.now());
  }
  return {
    verdicts: [...checker.verdicts(), ...(live === undefined ? [] : [{ ...live, rule: 'clock.bound, live' }])],
    pauses: pauses.count,
    terms: terms.size,
    late,
  };
}

/**
 * Injects one pause after another. Every second pause starts just after the member has sent a message, which may not
 * have left it yet.
 */
class Pauses {
  readonly #view: ConsoleView;
  readonly #random: Random;
  #next: NodeId | undefined;
  count = 0;

  constructor(view: ConsoleView, random: Random) {
    this.#view = view;
    this.#random = random;
  }

  begin(sim: Simulator, after: Duration): void {
    sim.at(later(sim.now(), after), () => {
      const next = nodeId(1 + Math.floor(this.#random() * members.length));
      if (this.count % 2 === 0) this.#pause(sim, next);
      else this.#next = next;
    });
  }

  sent(sim: Simulator, by: NodeId): void {
    if (by !== this.#next) return;
    this.#next = undefined;
    sim.at(later(sim.now(), microseconds(between(this.#random, 0, 6_000))), () => this.#pause(sim, by));
  }

  #pause(sim: Simulator, id: NodeId): void {
    if (sim.now() > span - seconds(8)) return;
    this.count += 1;
    const random = this.#random;
    sim.process(id).pause();
    this.#view.paused(id);
    const duration = random() < 0.5 ? seconds(5) : microseconds(between(random, 100_000, 6_000_000));
    sim.at(later(sim.now(), duration), () => {
      this.#view.resumed(id);
      sim.process(id).resume();
      this.begin(sim, microseconds(between(random, 100_000, 1_500_000)));
    });
  }
}

describe('members that are paused and resumed', () => {
  const combinations = (['berkeley', 'cristian'] as const).flatMap((clock) =>
    (['classic', 'safe'] as const).map((mode) => [clock, mode] as const),
  );

  it.each(combinations)('keep their error bounds correct: %s, %s elections', (clock, mode) => {
    const results = swarm(3, (seed) => {
      const found = runWithPauses(seed, clock, mode);
      expect(found.verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
      expect(found.verdicts.map(({ rule }) => rule)).toContain('clock.bound, live');
      return found;
    });
    if (isReplay) return;
    // The swarm proves little unless these things happen often.
    const total = (of: (p: RunResult) => number): number => results.reduce((n, p) => n + of(p), 0);
    expect(total((p) => p.pauses)).toBeGreaterThan(25);
    for (const count of [total((p) => p.terms), total((p) => p.late)]) expect(count).toBeGreaterThan(7);
  });
});
