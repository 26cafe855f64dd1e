/**
 * Turns a timeline into the steps that give a live cluster the same faults as the simulator.
 *
 * Links and nodes end their own timed faults. What is done to a process from outside gets its end as a step of its own. A node that is paused or
 * stalled cannot take a command, so it gets the command when it runs again, for the time that is left.
 */
import { NodeFaults } from '../../../shared/faults/node-faults.ts';
import { type Deed, isUse, spelledOut } from '../../../shared/scenario/scenario.ts';
import { type Duration, minus, sum } from '../../../shared/time.ts';
import { outsideVerbs } from '../../console/control/outside.ts';

export const nodeOf = (deed: Deed): string | undefined => ('node' in deed ? deed.node : undefined);

/** In the order of time. Deeds without effect, such as the pause of a node that is down, are left out. */
export function scheduleSteps(timeline: readonly Deed[]): readonly Deed[] {
  const nodes = new Map<string, NodeSchedule>();
  const scheduleOf = (name: string): NodeSchedule => nodes.get(name) ?? (nodes.set(name, new NodeSchedule()).get(name) as NodeSchedule);
  return spelledOut(timeline)
    .toSorted((a, b) => a.at - b.at)
    .flatMap((step) => {
      if (step.verb === 'expire') return scheduleOf(step.node).expire(step.at);
      const node = nodeOf(step);
      return node === undefined ? [step] : scheduleOf(node).apply(step);
    });
}

class NodeSchedule {
  #faults = new NodeFaults<string>();
  #state: 'running' | 'paused' | 'down' = 'running';
  #stalledUntil = 0;
  #waiting: readonly Deed[] = [];

  apply(deed: Deed): readonly Deed[] {
    const isOutside = deed.verb === 'crash' || (outsideVerbs as readonly string[]).includes(deed.verb);
    if (isUse(deed) || !isOutside || !('node' in deed)) {
      if (this.#state !== 'down') this.#waiting = [...this.#waiting, deed];
      return this.#release(deed.at);
    }
    if (deed.verb === 'pause' && this.#state === 'down') return [];
    this.#faults.record(deed, deed.at);
    return this.#fromOutside({ at: deed.at, verb: deed.verb, node: deed.node } as Deed);
  }

  expire(at: Duration): readonly Deed[] {
    return [...this.#faults.expire(at).flatMap((end) => this.#fromOutside({ ...end, at })), ...this.#release(at)];
  }

  #fromOutside(step: Deed): readonly Deed[] {
    const before = this.#state;
    if (step.verb === 'pause' || step.verb === 'resume') {
      if (before !== (step.verb === 'pause' ? 'running' : 'paused')) return [];
      this.#state = step.verb === 'pause' ? 'paused' : 'running';
      return [step, ...this.#release(step.at)];
    }
    this.#waiting = [];
    this.#stalledUntil = 0;
    this.#state = step.verb === 'restart' ? 'running' : 'down';
    if (step.verb === 'restart') this.#faults = new NodeFaults();
    if (before === 'down' && step.verb !== 'restart' && step.verb !== 'wipe') return [];
    // A kill also reaches a paused process, and Docker does not start the container again.
    return [step.verb === 'crash' ? { ...step, verb: 'kill' } : step];
  }

  #release(at: Duration): readonly Deed[] {
    const steps: Deed[] = [];
    while (this.#state === 'running' && this.#stalledUntil <= at && this.#waiting.length > 0) {
      const [deed, ...rest] = this.#waiting as readonly [Deed, ...Deed[]];
      this.#waiting = rest;
      const lasts = 'lasts' in deed && deed.lasts !== undefined ? minus(sum(deed.at, deed.lasts), at) : undefined;
      if (lasts !== undefined && lasts <= 0) continue;
      steps.push({ ...deed, at, ...(lasts === undefined ? {} : { lasts }) });
      if (deed.verb === 'stall') this.#stalledUntil = sum(deed.at, deed.lasts);
    }
    return steps;
  }
}
