/** A simulated cluster, and the control room that listens to it. */
import { overlapOf } from '../../../../shared/faults/overlap.ts';
import { headerOf } from '../../../../shared/formats/history.ts';
import type { HistoryEvent } from '../../../../shared/history.ts';
import type { NodeId } from '../../../../shared/protocol.ts';
import { configOf, type Deed, isUse, type Judgement, judge, type Run, type Scenario } from '../../../../shared/scenario/scenario.ts';
import { commandOf, shorter } from '../../../../shared/scenario/text.ts';
import { intrude, labSheetEpoch, staged } from '../../../../shared/sim/play.ts';
import type { Simulator } from '../../../../shared/sim/simulator.ts';
import { elapsed, later, none, type TrueTime } from '../../../../shared/time.ts';
import { mutexOf } from '../../../../shared/tuning.ts';
import { awaitedBy } from '../../../../shared/view.ts';
import { outsideVerbs, remember } from '../../../console/control/outside.ts';
import type { ServerFrame, SetupView } from '../../../console/protocol/live-frames.ts';
import { type Edit, type Frame, interventions, type Prepared } from '../experiment/experiment.ts';
import type { Played } from '../experiment/played.ts';
import { ways } from '../experiment/ways.ts';
import { isTurn, Listener, tickAfter } from './listener.ts';

export class SimulatedCluster implements Played {
  readonly history: HistoryEvent[] = [];
  readonly #scenario: Scenario;
  readonly #listener: Listener;
  readonly #sim: Simulator;
  readonly #awaits: ReturnType<typeof awaitedBy>;
  readonly #frames: Frame[] = [];
  #heard = 0;
  /** Whether something has happened that is to be seen at once. */
  #hasTurned = false;

  constructor({ scenario, edits }: Pick<Prepared, 'scenario' | 'edits'>) {
    const { seed, timeline } = scenario;
    this.#scenario = scenario;
    this.#awaits = awaitedBy(mutexOf(configOf(scenario, 'member').mutex ?? {}));
    this.#listener = new Listener(scenario);
    const observe = (event: HistoryEvent): void => {
      this.history.push(event);
      this.#hasTurned ||= isTurn(event);
    };
    this.#sim = staged(scenario, { seed, vectors: true, intervene: interventions(this.#frames), observe });
    this.#rememberAll(timeline);
    for (const edit of edits) this.suffer(edit);
  }

  /** Something more is done, at an instant that is yet to come: it makes no difference when it was said. */
  suffer(edit: Edit): void {
    if ('frame' in edit) this.#frames.push(edit.frame);
    else if ('deeds' in edit) {
      intrude(this.#sim, this.#scenario, edit.deeds);
      this.#rememberAll(edit.deeds);
    } else {
      const { at, command } = edit.order;
      this.#sim.intrude(at, () => {
        const leader = this.#scenario.nodes.find(({ name }) => name === this.#listener.room.picture.state.leader);
        if (leader !== undefined) this.#sim.process(leader.id).deliver({ kind: 'command', command });
      });
    }
  }

  #rememberAll(deeds: readonly Deed[]): void {
    for (const deed of deeds) this.#sim.intrude(later(0 as TrueTime, deed.at), () => this.#remember(deed));
  }

  get uptoUs(): number {
    return this.#sim.now();
  }

  get isOver(): boolean {
    return this.#sim.now() >= this.#scenario.span;
  }

  get run(): Run {
    return { scenario: this.#scenario, history: this.history, from: 0 as TrueTime, epoch: labSheetEpoch, jitter: none };
  }

  get header(): Played['header'] {
    return headerOf(this.#listener.room.runInfo);
  }

  judge(): Judgement {
    return judge(this.run);
  }

  hello(epoch: number, eastMinutes: number): ServerFrame {
    return this.#listener.hello(epoch, eastMinutes, ways);
  }

  between(fromUs: number, toUs: number): ReturnType<Played['between']> {
    return this.#listener.between(fromUs, toUs);
  }

  tick(): readonly ServerFrame[] {
    const sim = this.#sim;
    this.#hasTurned = false;
    sim.run(elapsed(sim.now(), tickAfter(sim.now())), () => this.#hasTurned);
    // All else of that instant.
    sim.run(none);
    for (; this.#heard < this.history.length; this.#heard += 1) {
      const event = this.history[this.#heard] as HistoryEvent;
      this.#listener.hear(event, event.kind === 'node.started' ? this.#setupOf(event.node) : undefined);
    }
    for (const node of this.#listener.room.nodes) {
      const { up, paused, state } = sim.process(node.id);
      if (up && !paused) this.#listener.vouch(node, sim.now(), state && this.#awaits(state));
    }
    return this.#listener.frames(sim.now(), sim.counts);
  }

  #setupOf(id: NodeId): SetupView | undefined {
    const state = this.#sim.process(id).state;
    if (state?.role !== 'member') return undefined;
    const { number, election, mode, clock, discipline, mutex } = state.setup;
    return { number, election, mode, clock, discipline, mutex };
  }

  /** What was done, and lasts, is shown as long as it does. */
  #remember(deed: Deed): void {
    const { room } = this.#listener;
    const { verb, args } = commandOf(deed);
    const told = (untilUs: number | null) => (untilUs === null ? args : args.filter((arg) => !/^\d+us$/.test(arg))).map(shorter);
    const untilUs = 'lasts' in deed && deed.lasts !== undefined ? later(this.#sim.now(), deed.lasts) : null;
    const outside = outsideVerbs.find((one) => one === verb);
    if (outside !== undefined && !isUse(deed) && 'node' in deed) remember(room, outside, deed.node, untilUs);
    else if (verb === 'heal') room.inForce.end(({ undo }) => undo.verb === 'heal');
    else if (!isUse(deed) && !('node' in deed) && verb !== 'break') room.inForce.begin({ verb, args: told(untilUs), untilUs }, overlapOf(deed));
  }
}
