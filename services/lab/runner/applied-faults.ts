/**
 * The faults of a timeline that took effect. A pause leaves no event, and a link fault leaves one on every node, so
 * these come from the timeline. But the history says whether there was a process to pause, and when that process ended.
 */
import { type NodeState, notedState } from '../../../shared/core/node-state.ts';
import type { NodeId } from '../../../shared/core/protocol.ts';
import { ActiveLinkFaults } from '../../../shared/runtime/faults/active-link-faults.ts';
import { explainLinkFault, explainNodeFault } from '../../../shared/runtime/faults/descriptions.ts';
import { ActiveNodeFaults } from '../../../shared/runtime/faults/node-faults.ts';
import { endTime } from '../../../shared/runtime/faults/overlap.ts';
import {
  isLinkFault,
  type LinkCommandName,
  type LinkFault,
  type NodeFault,
  withoutDuration,
} from '../../../shared/runtime/faults/types.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import {
  type Expiry,
  isClusterRequest,
  type RunStart,
  type TimelineEntry,
  withExpiries,
} from '../../../shared/simulation/scenario/scenario.ts';

export interface AppliedFault {
  /** Since the start of the run. */
  readonly atUs: number;
  text: string;
  /** Whether its node takes no step after it. */
  readonly suspends: boolean;
}

/** A fault whose text gives a duration. `withoutEnd` is its text if it ends before `untilUs`. */
interface TimedFault {
  readonly applied: AppliedFault;
  readonly verb: string;
  readonly untilUs: number;
  readonly withoutEnd: string;
}

interface Process {
  readonly faults: ActiveNodeFaults<string>;
  readonly timed: TimedFault[];
  isPaused: boolean;
  stalledUntilUs: number;
  /** What the console of a live cluster has noted. */
  noted: NodeState | undefined;
}

export class AppliedFaults {
  readonly #run: RunStart;
  readonly #entries: readonly (TimelineEntry | Expiry)[];
  readonly #applied: AppliedFault[] = [];
  readonly #links: ActiveLinkFaults;
  readonly #timedLinkFaults: TimedFault[] = [];
  /** The nodes that are up. One that is down from the start has no event. */
  readonly #processes = new Map<NodeId, Process>();
  #next = 0;

  constructor(run: RunStart) {
    this.#run = run;
    this.#links = new ActiveLinkFaults();
    this.#entries = run.hasUnknownFaults ? [] : withExpiries(run.scenario.timeline).toSorted((a, b) => a.at - b.at);
  }

  observe(event: HistoryEvent): void {
    const { node, kind, trueUs } = event;
    const atUs = trueUs - this.#run.from;
    // The entries of an instant wait for its events, which show whether the node has started or stopped.
    this.#applyUpTo(atUs - 1);
    if (kind === 'node.stopped' || kind === 'node.started') this.#endProcess(node, atUs);
    if (kind === 'node.stopped') return;
    const process = this.#processes.get(node) ?? createProcess();
    process.noted = notedState(event) ?? process.noted;
    this.#processes.set(node, process);
  }

  /** The faults at `trueUs`, which must not be before the last event. `isOver`: that instant has no more events. */
  at(trueUs: number, isOver: boolean): { stateOf(id: NodeId): NodeState; linkFaults: readonly LinkCommandName[] } {
    const atUs = trueUs - this.#run.from;
    this.#applyUpTo(isOver ? atUs : atUs - 1);
    const stateOf = (id: NodeId): NodeState => {
      const process = this.#processes.get(id);
      if (process === undefined) return 'down';
      return process.isPaused || process.stalledUntilUs > atUs ? 'paused' : (process.noted ?? 'running');
    };
    return { stateOf, linkFaults: this.#links.at(atUs) };
  }

  /** Call this after the last event. */
  listUpTo(atUs: number): readonly AppliedFault[] {
    this.#applyUpTo(atUs);
    return this.#applied;
  }

  #applyUpTo(atUs: number): void {
    for (let entry = this.#entries[this.#next]; entry && entry.at <= atUs; entry = this.#entries[this.#next]) {
      this.#next += 1;
      if (entry.verb === 'expire')
        for (const undo of this.#findProcess(entry.node)?.faults.expire(entry.at) ?? []) {
          if (undo.verb === 'resume') this.#applyNodeFault(undo, entry.at);
        }
      else if (isLinkFault(entry)) this.#applyLinkFault(entry, entry.at);
      else if (!isClusterRequest(entry)) {
        this.#findProcess(entry.node)?.faults.record(entry, entry.at);
        this.#applyNodeFault(entry, entry.at);
      }
    }
  }

  #applyLinkFault(fault: LinkFault<string>, atUs: number): void {
    this.#links.add(fault, atUs);
    const describe = (one: LinkFault<string>): string => explainLinkFault(one, '').describe();
    const applied = this.#add(atUs, fault.verb === 'heal' ? 'the network is repaired' : describe(fault));
    if (fault.verb === 'heal') cutShort(this.#timedLinkFaults.splice(0), atUs);
    else {
      const withoutEnd = describe(withoutDuration(fault));
      this.#timedLinkFaults.push({ applied, verb: fault.verb, untilUs: endTime(fault, atUs), withoutEnd });
    }
  }

  #applyNodeFault(fault: NodeFault<string>, atUs: number): void {
    const { verb, node } = fault;
    if (verb === 'wipe') this.#add(atUs, `${node} loses its disk`);
    const process = this.#findProcess(node);
    if (process === undefined) return;
    const describe = (one: NodeFault<string>): string => `${node} ${explainNodeFault(one, '').describe()}`;
    const addTimed = (withoutEnd: string): void => {
      const applied = this.#add(atUs, describe(fault), verb !== 'slow');
      process.timed.push({ applied, verb, untilUs: endTime(fault, atUs), withoutEnd });
    };
    const endAll = (ended: string): void =>
      cutShort(
        process.timed.filter((one) => one.verb === ended),
        atUs,
      );
    switch (fault.verb) {
      case 'pause':
        process.isPaused = true;
        addTimed(describe({ verb: 'pause', node }));
        break;
      case 'stall':
        process.stalledUntilUs = Math.max(process.stalledUntilUs, atUs + fault.lasts);
        addTimed(`${node} stalls`);
        break;
      case 'slow':
        endAll('slow');
        addTimed(describe({ verb: 'slow', node, factor: fault.factor }));
        break;
      case 'resume':
        if (process.isPaused) this.#add(atUs, describe(fault));
        process.isPaused = false;
        endAll('pause');
        break;
      // The history shows that the process ends at this instant, but not whether that was after a pause.
      case 'restart':
        process.isPaused = false;
        process.stalledUntilUs = 0;
        cutShort(process.timed, atUs);
        break;
    }
  }

  #add(atUs: number, text: string, suspends = false): AppliedFault {
    const applied = { atUs, text, suspends };
    this.#applied.push(applied);
    return applied;
  }

  #findProcess(name: string): Process | undefined {
    const node = this.#run.scenario.nodes.find((one) => one.name === name);
    return node && this.#processes.get(node.id);
  }

  #endProcess(node: NodeId, atUs: number): void {
    cutShort(this.#processes.get(node)?.timed ?? [], atUs);
    this.#processes.delete(node);
  }
}

const createProcess = (): Process => ({
  faults: new ActiveNodeFaults(),
  timed: [],
  isPaused: false,
  stalledUntilUs: 0,
  noted: undefined,
});

function cutShort(faults: readonly TimedFault[], atUs: number): void {
  for (const { applied, untilUs, withoutEnd } of faults) if (untilUs > atUs) applied.text = withoutEnd;
}
