/**
 * Turns a scenario's timeline into steps for a real cluster, so that the cluster gets the same faults as a simulated
 * one.
 *
 * If a fault inside a node or on a link has a duration, the node ends the fault itself. A process fault, such as a kill
 * or a pause, is injected from outside, so a separate step must end it. A paused or stalled node cannot receive a
 * command. It gets the command when it runs again, and the fault then lasts only for the rest of its duration.
 */

import { type Duration, minus, sum } from '../../../shared/core/time.ts';
import { processCommands } from '../../../shared/monitor/commands/process-commands.ts';
import { ActiveNodeFaults } from '../../../shared/runtime/faults/node-faults.ts';
import { isClusterRequest, type TimelineEntry, withExpiries } from '../../../shared/simulation/scenario/scenario.ts';

export const nodeOf = (entry: TimelineEntry): string | undefined => ('node' in entry ? entry.node : undefined);

/** Returns the steps in time order. Entries without effect, such as pausing a node that is down, are omitted. */
export function scheduleSteps(timeline: readonly TimelineEntry[]): readonly TimelineEntry[] {
  const nodes = new Map<string, NodeSchedule>();
  const scheduleOf = (name: string): NodeSchedule =>
    nodes.get(name) ?? (nodes.set(name, new NodeSchedule()).get(name) as NodeSchedule);
  return withExpiries(timeline)
    .toSorted((a, b) => a.at - b.at)
    .flatMap((step) => {
      if (step.verb === 'expire') return scheduleOf(step.node).expire(step.at);
      const node = nodeOf(step);
      return node === undefined ? [step] : scheduleOf(node).apply(step);
    });
}

class NodeSchedule {
  #faults = new ActiveNodeFaults<string>();
  #state: 'running' | 'paused' | 'down' = 'running';
  #stalledUntil = 0;
  #waiting: readonly TimelineEntry[] = [];

  apply(entry: TimelineEntry): readonly TimelineEntry[] {
    const isProcessFault = entry.verb === 'crash' || (processCommands as readonly string[]).includes(entry.verb);
    if (isClusterRequest(entry) || !isProcessFault || !('node' in entry)) {
      if (this.#state !== 'down') this.#waiting = [...this.#waiting, entry];
      return this.#release(entry.at);
    }
    if (entry.verb === 'pause' && this.#state === 'down') return [];
    this.#faults.record(entry, entry.at);
    return this.#applyProcessFault({ at: entry.at, verb: entry.verb, node: entry.node } as TimelineEntry);
  }

  expire(at: Duration): readonly TimelineEntry[] {
    return [...this.#faults.expire(at).flatMap((end) => this.#applyProcessFault({ ...end, at })), ...this.#release(at)];
  }

  #applyProcessFault(step: TimelineEntry): readonly TimelineEntry[] {
    const before = this.#state;
    if (step.verb === 'pause' || step.verb === 'resume') {
      if (before !== (step.verb === 'pause' ? 'running' : 'paused')) return [];
      this.#state = step.verb === 'pause' ? 'paused' : 'running';
      return [step, ...this.#release(step.at)];
    }
    this.#waiting = [];
    this.#stalledUntil = 0;
    this.#state = step.verb === 'restart' ? 'running' : 'down';
    if (step.verb === 'restart') this.#faults = new ActiveNodeFaults();
    if (before === 'down' && step.verb !== 'restart' && step.verb !== 'wipe') return [];
    // A crash is sent as a kill, because a kill also works on a paused process, and Docker does not restart a killed
    // container.
    return [step.verb === 'crash' ? { ...step, verb: 'kill' } : step];
  }

  #release(at: Duration): readonly TimelineEntry[] {
    const steps: TimelineEntry[] = [];
    while (this.#state === 'running' && this.#stalledUntil <= at && this.#waiting.length > 0) {
      const [entry, ...rest] = this.#waiting as readonly [TimelineEntry, ...TimelineEntry[]];
      this.#waiting = rest;
      const remaining =
        'lasts' in entry && entry.lasts !== undefined ? minus(sum(entry.at, entry.lasts), at) : undefined;
      if (remaining !== undefined && remaining <= 0) continue;
      steps.push({ ...entry, at, ...(remaining === undefined ? {} : { lasts: remaining }) });
      if (entry.verb === 'stall') this.#stalledUntil = sum(entry.at, entry.lasts);
    }
    return steps;
  }
}
