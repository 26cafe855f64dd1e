/** A simulated cluster that elects its leader, with an election checker. */

import { defaults as berkeley } from '../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../../shared/algorithms/clocks/cristian/cristian.ts';
import { type ElectionConfig, electionDefaults } from '../../../shared/algorithms/elections/config.ts';
import { electionDescriptorOf, electionNames, supportsMode } from '../../../shared/algorithms/elections/index.ts';
import { ElectionChecker } from '../../../shared/checkers/election/election.ts';
import { isFailure, type Verdict } from '../../../shared/checkers/verdict.ts';
import { type NodeId, nodeId, type Protocol } from '../../../shared/core/protocol.ts';
import { type Duration, later, milliseconds, none, ppm, type TrueTime } from '../../../shared/core/time.ts';
import { uniformDelay } from '../../../shared/runtime/faults/delay.ts';
import type { LinkRule } from '../../../shared/runtime/faults/link-rules.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { type Choice, type ClockAlgorithmName, type Node, node, type Role } from '../../../shared/runtime/node/node.ts';
import type { Process } from '../../../shared/simulation/simulator/process.ts';
import { Simulator } from '../../../shared/simulation/simulator/simulator.ts';

export interface Setup {
  readonly seed?: number;
  readonly size: number;
  readonly election?: Partial<ElectionConfig>;
  readonly rules?: readonly LinkRule[];
  readonly driftOf?: (id: NodeId) => number;
  readonly offsetOf?: (id: NodeId) => Duration;
  readonly down?: readonly number[];
  /** The members' clock algorithm. The default is Berkeley. */
  readonly clock?: ClockAlgorithmName;
  /** Clients of the leader's clock. They take no part in elections. */
  readonly devices?: readonly NodeId[];
  /** If true, messages wait in a paused sender, as they do between real nodes. */
  readonly delayedBySender?: boolean;
  /** Receives every event, as the checker does. */
  readonly observe?: (event: HistoryEvent) => void;
  /** Replaces the protocol, for example by one with a bug. */
  readonly mutate?: (protocol: Protocol<Node>) => Protocol<Node>;
}

/** The election algorithms in which the highest live node eventually leads. */
export const algorithms = electionNames.filter((name) => electionDescriptorOf(name, 'classic').anyLeads !== true);
/** The same algorithms, each in every mode that it has. */
export const algorithmsWithModes = algorithms.flatMap((name) =>
  (['classic', 'safe'] as const).filter((mode) => supportsMode(name, mode)).map((mode) => [name, mode] as const),
);
export const ringAlgorithms = algorithms.filter((name) => electionDescriptorOf(name, 'classic').forwards);

/** The default link delays of a live cluster. */
export const links: readonly LinkRule[] = [{ does: 'delay', delay: uniformDelay(milliseconds(2), milliseconds(8)) }];

export class ElectionCluster {
  readonly sim: Simulator;
  readonly history: HistoryEvent[] = [];
  readonly ids: readonly NodeId[];
  readonly #checker: ElectionChecker;

  constructor({
    seed = 1,
    size,
    election,
    rules = links,
    down = [],
    devices = [],
    delayedBySender = false,
    ...setup
  }: Setup) {
    const {
      driftOf = () => 0,
      offsetOf = () => none,
      clock = 'berkeley',
      mutate = (protocol) => protocol,
      observe,
    } = setup;
    const config = { ...electionDefaults, ...election };
    this.#checker = new ElectionChecker(config);
    this.ids = Array.from({ length: size }, (_, i) => nodeId(i + 1));
    const process = (role: Role) => {
      const protocol = mutate(node({ role, election: config, clock, cristian, berkeley }));
      return (id: NodeId) => ({
        id,
        name: `p${id}`,
        role,
        protocol,
        offset: offsetOf(id),
        drift: ppm(driftOf(id)),
        down: down.includes(id),
      });
    };
    this.sim = new Simulator({
      seed,
      rules,
      delayedBySender,
      processes: [...this.ids.map(process('member')), ...devices.map(process('device'))],
      observe: (event) => {
        this.history.push(event);
        this.#checker.observe(event);
        observe?.(event);
      },
    });
  }

  process(id: number): Process {
    return this.sim.process(nodeId(id));
  }

  /** Makes node `id` start an election. */
  startElection(id: number): void {
    this.process(id).deliver({ kind: 'command', command: { kind: 'election.call' } });
  }

  /** Sends node `id` the command to switch algorithms. Only a leader accepts it. */
  requestSwitch(id: number, choice: Partial<Choice>): void {
    this.process(id).deliver({ kind: 'command', command: { kind: 'node.switch', ...choice } });
  }

  run(span: Duration): this {
    this.sim.run(span);
    return this;
  }

  at(after: Duration, run: () => void): this {
    this.sim.at(later(0 as TrueTime, after), run);
    return this;
  }

  /** The live nodes that consider themselves leader. */
  leaders(): readonly NodeId[] {
    return this.ids.filter((id) => this.leaderOf(id) === id);
  }

  /** The leader that a node follows. */
  leaderOf(id: number): NodeId | undefined {
    const { state } = this.process(id);
    return state?.role === 'member' ? state.election.leadership.leader : undefined;
  }

  verdicts(): readonly Verdict[] {
    return this.#checker.verdicts(this.sim.now());
  }

  verdict(rule: string): Verdict {
    const found = this.verdicts().find((v) => v.rule === rule);
    if (found === undefined) throw new Error(`no verdict on ${rule}`);
    return found;
  }

  /** The verdicts `bug` and `inconclusive`. */
  failures(): readonly Verdict[] {
    return this.verdicts().filter(isFailure);
  }

  events<K extends HistoryEvent['kind']>(kind: K, of?: number): readonly Extract<HistoryEvent, { kind: K }>[] {
    return this.history.filter(
      (e): e is Extract<HistoryEvent, { kind: K }> => e.kind === kind && (of === undefined || e.node === of),
    );
  }
}
