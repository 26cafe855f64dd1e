/**
 * A control room that hears a history, and the frames that it has for a page: the very ones that the live control room sends. It is told of
 * each node what a real one would tell, and judges it as it does there.
 */
import type { ElectionConfig } from '../../../../shared/elections/config.ts';
import { scenarioConfigOf } from '../../../../shared/formats/run-record.ts';
import { type HistoryEvent, isNote, type MessageCount, type Note } from '../../../../shared/history.ts';
import { catalogue } from '../../../../shared/node/catalogue.ts';
import { switchable } from '../../../../shared/node/switching.ts';
import { release } from '../../../../shared/release.ts';
import { assumedBy, type Scenario } from '../../../../shared/scenario/scenario.ts';
import { type Duration, later, milliseconds, type TrueTime } from '../../../../shared/time.ts';
import { delaysOf, electionOf, mutexOf } from '../../../../shared/tuning.ts';
import { structureOf } from '../../../../shared/view.ts';
import { ControlRoom } from '../../../console/monitor/control-room.ts';
import { parted, shownOf } from '../../../console/monitor/shown.ts';
import type { Watched } from '../../../console/monitor/watched.ts';
import type { ConsoleEvent, HelloFrame, ServerFrame, SetupView, VerdictView } from '../../../console/protocol/live-frames.ts';
import { WholeHistory } from './whole-history.ts';

/** A picture is drawn so often at least. */
const tickUs = milliseconds(100);
export const tickAfter = (now: TrueTime): TrueTime => later(now, (tickUs - (now % tickUs)) as Duration);

/**
 * Who is up, leads or is inside, and what is in force, has a picture of its own as soon as it changes, for a viewer who goes from event to event or
 * slowly.
 */
const turns = new Set<HistoryEvent['kind']>([
  'node.started',
  'node.stopped',
  'election.elected',
  'election.stepped-down',
  'mutex.entered',
  'mutex.exited',
  'link.shaped',
  'clock.status',
  'clock.fault',
  'heartbeat.stalled',
]);
export const isTurn = (event: HistoryEvent): boolean => turns.has(event.kind) && (event.kind !== 'election.elected' || event.leader === event.node);

/** In every tenth frame stands what changes slowly. */
const whole = 10;
/**
 * The live control room waits for this long until it gives up who says nothing. Here it is known that a process stands still, and so it is
 * heard as if nearly all of that had passed.
 */
const longestWaitUs = 1_450_000;
const mostEvents = 10_000;
/** Times of day begin at midnight, wherever the viewer is. */
const midnight = 86_400_000_000;

type Qualify = (verdicts: readonly VerdictView[]) => readonly VerdictView[];

export class Listener {
  readonly room: ControlRoom;
  readonly #scenario: Scenario;
  readonly #qualify: Qualify;
  /** How much of the room's history the page has been told, and of single messages. */
  #told = 0;
  #messagesUs = 0;
  #frames = 0;
  #shown = '';

  /** `qualify` weakens the verdicts that a recorded history cannot prove. */
  constructor(scenario: Scenario, qualify: Qualify = (verdicts) => verdicts) {
    const { nodes, election, mutex, fencing = true } = scenario;
    const elects: ElectionConfig | undefined = election && electionOf(scenario);
    this.#scenario = scenario;
    this.#qualify = qualify;
    this.room = new ControlRoom(nodes, 'browser', assumedBy(scenario), elects, mutex && { ...mutexOf(mutex, delaysOf(scenario)), fencing }, {
      history: new WholeHistory(),
      origin: { release, config: scenarioConfigOf(scenario) },
    });
  }

  /** `setup` is what the node runs, where it starts. */
  hear(event: HistoryEvent, setup?: SetupView): void {
    const { room } = this;
    const node = room.nodes.find(({ id }) => id === event.node);
    if (node === undefined) return;
    const { incarnation, trueUs } = event;
    if (isNote(event.kind)) {
      room.note(node, event.kind as Note, { ...event }, trueUs);
      return;
    }
    if (event.kind === 'node.started') {
      const { name, role } = node;
      room.hear(node, { type: 'hello', bootId: 'browser', name, role, incarnation, trueUs, ...(setup && { setup }) }, trueUs);
    }
    // A simulated cluster numbers its events over all nodes, as a control room does, and a real node its own.
    room.hear(node, { type: 'events', events: [{ ...event, seq: node.seq + 1 }] }, trueUs);
    if (event.kind !== 'node.stopped') return;
    this.vouch(node, trueUs);
    room.lost(node);
  }

  /** The node has told everything up to this instant, and waits for the word of these. */
  vouch(node: Watched, trueUs: TrueTime, awaits: readonly number[] = []): void {
    this.room.hear(node, { type: 'upto', trueUs, messages: {}, awaits }, trueUs - longestWaitUs);
  }

  hello(epoch: number, eastMinutes: number, can: HelloFrame['can']): ServerFrame {
    const cluster = this.#scenario.nodes.map(({ id, name, role }) => ({ id, name, role }));
    const wallUs = midnight - eastMinutes * 60_000_000;
    const structure = structureOf(
      this.room.lock,
      this.#scenario.nodes.flatMap(({ id, role }) => (role === 'member' ? [id] : [])),
    );
    const said = { cluster, world: 'browser', wallUs, grafana: null, epoch, can, choices: switchable, catalogue, scenarios: [], structure } as const;
    return this.#frame({ type: 'hello', ...said });
  }

  /** What has happened since the last time, and the picture of this instant; `counts` are the messages up to now. */
  frames(now: TrueTime, counts: ReadonlyMap<string, MessageCount>): readonly ServerFrame[] {
    const { room } = this;
    const { atUs, state: drawn } = room.tick(now);
    const state = { ...drawn, verdicts: this.#qualify(drawn.verdicts), messages: Object.fromEntries(counts) };
    const shown = JSON.stringify([state.nodes.map(({ up }) => up), state.faults.length]);
    const isWhole = shown !== this.#shown || this.#frames % whole === 0 || now >= this.#scenario.span;
    this.#shown = shown;
    const { events, next } = room.history.after(this.#told, mostEvents);
    this.#told = next;
    const messages = room.messages.after(this.#messagesUs);
    this.#messagesUs = messages?.uptoUs ?? this.#messagesUs;
    return [
      this.#frame(isWhole ? { type: 'state', atUs, state } : { type: 'tick', atUs, state: parted(state).moment }),
      this.#frame({ type: 'events', events: shownOf(events) }),
      ...(messages === undefined ? [] : [this.#frame({ type: 'messages', ...messages })]),
    ];
  }

  /** What was told of a span of true time, with single messages and lines of clocks. */
  between(fromUs: number, toUs: number): readonly ConsoleEvent[] {
    return this.room.history.between(fromUs, toUs, 0, Number.POSITIVE_INFINITY).events;
  }

  #frame(frame: Unnumbered): ServerFrame {
    this.#frames += 1;
    return { v: 1, seq: this.#frames, ...frame };
  }
}

type Unnumbered = ServerFrame extends infer F ? (F extends ServerFrame ? Omit<F, 'v' | 'seq'> : never) : never;
