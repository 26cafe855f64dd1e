/**
 * Timelines that the control room carries out on the cluster as it is: misfortunes drawn from a seed, or what befalls the cluster of a
 * scenario. Each deed is a command as an operator would give it. One timeline runs at a time; when its time is over, or somebody says
 * `calm`, everything that is in force is undone.
 */

import { misfortunes } from '../../../shared/faults/nemesis.ts';
import { scenarios } from '../../../shared/scenario/catalog/index.ts';
import { type FaultPlan, parseClusterCommand } from '../../../shared/scenario/command-parser.ts';
import { type Deed, isUse } from '../../../shared/scenario/scenario.ts';
import { commandOf } from '../../../shared/scenario/text.ts';
import { defaultPlanDuration, planFaults } from '../../../shared/scenario/timeline.ts';
import type { Duration } from '../../../shared/time.ts';
import type { ControlRoom } from '../monitor/control-room.ts';
import type { Result } from './outside.ts';

export const timelineVerbs = ['nemesis', 'profile', 'scenario', 'calm'] as const;
export type TimelineVerb = (typeof timelineVerbs)[number];
export const isTimelineVerb = (verb: string): verb is TimelineVerb => (timelineVerbs as readonly string[]).includes(verb);

type Command = (verb: string, args: readonly (string | number)[]) => Promise<Result>;

interface Course {
  readonly name: string;
  readonly span: Duration;
  readonly timeline: readonly Deed[];
}

/** Scenarios in which something befalls nodes, all of which this cluster has too. */
export const playable = (nodes: readonly { readonly name: string }[]): readonly { readonly name: string; readonly title: string }[] =>
  scenarios
    .filter(
      ({ timeline, nodes: cast }) => timeline.some((deed) => !isUse(deed)) && cast.every(({ name }) => nodes.some((node) => node.name === name)),
    )
    .map(({ name, title }) => ({ name, title }));

export class Timelines {
  readonly #room: ControlRoom;
  readonly #nowUs: () => number;
  readonly #command: Command;
  #timers: readonly NodeJS.Timeout[] = [];

  constructor(room: ControlRoom, nowUs: () => number, command: Command) {
    this.#room = room;
    this.#nowUs = nowUs;
    this.#command = command;
  }

  /** Answers as soon as the timeline has begun, or why there is none. */
  async perform(verb: TimelineVerb, args: readonly (string | number)[]): Promise<Result> {
    const course = verb === 'calm' ? undefined : this.#courseOf(verb, args.map(String));
    if (typeof course === 'string') return { ok: false, error: course };
    await this.#calm();
    if (course === undefined) return { ok: true };
    const { name, span, timeline } = course;
    this.#room.inForce.begin({ verb, args: [name], untilUs: this.#nowUs() + span, undo: { verb: 'calm', args: [] } });
    const due = timeline.map((deed) => {
      const { verb: does, args: to } = commandOf(deed);
      return setTimeout(() => void this.#command(does, to), deed.at / 1_000);
    });
    this.#timers = [...due, setTimeout(() => void this.#calm(), span / 1_000)];
    return { ok: true };
  }

  #courseOf(verb: Exclude<TimelineVerb, 'calm'>, args: readonly string[]): Course | string {
    const { nodes } = this.#room;
    if (verb === 'scenario') {
      const known = playable(nodes).map(({ name }) => name);
      return scenarios.find(({ name }) => name === args[0] && known.includes(name)) ?? `scenario needs one whose nodes are here: ${known.join(', ')}`;
    }
    const parsed = parseClusterCommand([verb, ...args], { nodes, seed: 1 });
    if (!parsed.ok) return parsed.error;
    const plan = parsed.command as FaultPlan;
    const span = plan.lasts ?? defaultPlanDuration;
    if (plan.verb === 'profile') return { name: `${plan.profile} ${plan.node}`, span, timeline: planFaults(plan, nodes) };
    // No node can lose its disk from inside.
    const kinds = plan.kinds ?? misfortunes.filter((kind) => kind !== 'amnesia');
    return { name: `${plan.seed}`, span, timeline: planFaults({ ...plan, kinds }, nodes) };
  }

  /** Nothing more happens, and whatever is in force is undone. */
  async #calm(): Promise<void> {
    for (const timer of this.#timers) clearTimeout(timer);
    this.#timers = [];
    const { inForce } = this.#room;
    inForce.end(({ verb }) => isTimelineVerb(verb));
    await Promise.all(inForce.at(this.#nowUs()).map(({ undo }) => this.#command(undo.verb, undo.args)));
  }
}
