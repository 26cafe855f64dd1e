/**
 * All that the page knows, and how each frame changes it. No view code, and no clock of its own.
 *
 * Frames arrive ten times a second, faster than anyone reads. Curves take every one of them; the numbers on the page are those of the
 * playhead's instant, and are renewed up to four times a second while it is live.
 */
import { batch, computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { type CurvePoints, pointsOf } from '../../console/protocol/curves.ts';
import type { ConsoleEvent, HelloFrame, NodeView, PastFrame, ServerFrame, StateView } from '../../console/protocol/live-frames.ts';
import { Events } from '../history/events.ts';
import { Lanes } from '../history/lanes.ts';
import { Chronicle, type Entry } from '../history/log.ts';
import { Messages } from '../history/messages.ts';
import { type Moment, Moments } from '../history/moments.ts';
import { joined, push, type Ring, ring } from '../history/ring.ts';
import { sharing } from '../history/same.ts';
import { createPlayback, type Playback } from '../playback/playback.ts';
import { type TrueTime, trueTime } from '../playback/true-time.ts';
import { learn } from '../text/algorithms.ts';
import { type Change, changes } from '../text/changes.ts';
import { describe } from '../text/words.ts';

export type Connection = { readonly is: 'connecting' | 'live' | 'refused' } | { readonly is: 'reconnecting'; readonly attempt: number };

/** Something that happened at one instant, for a chart to mark. */
export interface Marker {
  readonly atUs: number;
  readonly label: string;
  readonly tone: 'leader' | 'down' | 'up' | 'fault';
}

/** The three curves that the ring keeps of each node, in milliseconds, as charts show them. */
export const curves = { error: 0, deviation: 1, bound: 2 } as const;
const perNode = 3;
/** Two minutes at ten a second, and a little more. */
const samples = 1_260;
/** From one renewal of the numbers to the next: live, and where the playhead moves otherwise. */
const renewMs = { live: 240, playing: 100, still: 0 } as const;
/** Two consoles whose true time and wall clock are no further apart than this read the same true time. */
const sameClockUs = 1_000_000;

export interface Store {
  readonly hello: ReadonlySignal<HelloFrame | undefined>;
  /** The numbers shown, those of the playhead's instant; `undefined` before the first frame. */
  readonly shown: ReadonlySignal<StateView | undefined>;
  /** The instant to which they belong. */
  readonly shownUs: () => number;
  readonly log: ReadonlySignal<readonly Entry[]>;
  /** The newest rare event, for those who listen rather than look. */
  readonly announcement: ReadonlySignal<string>;
  readonly connection: Signal<Connection>;
  readonly playback: Playback;
  /** Single messages, once somebody wants to see them. */
  readonly messages: Messages;
  readonly wantsMessages: Signal<boolean>;
  /** Whether the page is in sight. */
  readonly isSeen: Signal<boolean>;
  /** What each node is at, and since when. */
  readonly lanes: Lanes;
  readonly events: Events;
  /** The node that the viewer has chosen, and the one that is selected: one that does not lead, until there is a choice. */
  readonly chosen: Signal<string | undefined>;
  readonly selected: ReadonlySignal<string | undefined>;
  readonly time: TrueTime;
  readonly history: () => { readonly ring: Ring; readonly markers: readonly Marker[] };
  readonly moments: Moments;
  /** One node at an instant that is still kept. */
  readonly nodeAt: (name: string, atUs: number) => NodeView | undefined;
  /** Where a node's curve stands in the ring; -1 for a node that is none of the cluster's. */
  readonly column: (name: string, curve: keyof typeof curves) => number;
  /** The newest event seen, from which to resume. */
  readonly seen: () => number;
  apply(frame: ServerFrame, nowMs: number): void;
  /** Shows what belongs to the playhead's instant; to be called as time passes. Live, numbers that run stay for `leastMs` at least. */
  look(nowMs: number, leastMs?: number): void;
}

/** The playhead is another one where the page has a cluster of its own. */
export function createStore(playbackOver: (time: TrueTime) => Playback = createPlayback): Store {
  const hello = signal<HelloFrame | undefined>(undefined);
  const shown = signal<StateView | undefined>(undefined);
  const log = signal<readonly Entry[]>([]);
  const announcement = signal('');
  const connection = signal<Connection>({ is: 'connecting' });
  const chosen = signal<string | undefined>(undefined);
  const follower = signal<string | undefined>(undefined);
  const selected = computed(() => chosen.value ?? follower.value);
  const time = trueTime();
  const playback = playbackOver(time);
  const moments = new Moments();
  const messages = new Messages();
  const lanes = new Lanes();
  const events = new Events();
  const wantsMessages = signal(false);
  const isSeen = signal(true);
  let chronicle = new Chronicle();

  let latest: StateView | undefined;
  let renewedMs = Number.NEGATIVE_INFINITY;
  let visible: Moment | undefined;
  let moved = 0;
  /** The newest event of this console, and of each node the instant of the newest one. */
  let seen = 0;
  const toldUs = new Map<number, number>();
  /** What the console before this one had told of each node. */
  let toldBefore: ReadonlyMap<number, number> = new Map();
  let names: readonly string[] = [];
  let rings = ring(samples, 0);
  let markers: readonly Marker[] = [];

  const nameOf = (id: unknown): string => hello.peek()?.cluster.find((n) => n.id === id)?.name ?? `node ${String(id)}`;

  const isOwnRun = (): boolean => hello.peek()?.world === 'browser';

  function greet(frame: HelloFrame): void {
    const before = hello.peek();
    hello.value = frame;
    learn(frame.catalogue);
    if (before !== undefined && frame.epoch !== before.epoch) meet(frame.world !== 'browser' && Math.abs(frame.wallUs - before.wallUs) < sameClockUs);
    const now = frame.cluster.map((n) => n.name);
    if (now.join() === names.join()) return;
    names = now;
    rings = ring(samples, now.length * perNode);
  }

  /**
   * Another console, started anew: it numbers its history from one again and collects from all nodes what they still
   * keep, most of which is known here. On another machine, or after a restart of it, true time begins anew as well.
   */
  function meet(sameClock: boolean): void {
    seen = 0;
    latest = undefined;
    // The numbers of their events are those of the console before.
    messages.clear();
    if (!sameClock) {
      toldUs.clear();
      moments.clear();
      lanes.clear();
      events.all.clear();
      chronicle = new Chronicle();
      markers = [];
      rings = ring(samples, names.length * perNode);
    }
    toldBefore = new Map(toldUs);
  }

  function remember({ atUs, nodes }: PastFrame): void {
    const columns = nodes.flatMap(({ errorUs, deviationUs, boundUs }) => [errorUs, deviationUs, boundUs]);
    rings = joined(
      rings,
      atUs,
      columns.map((column) => column.map(inMs)),
    );
  }

  function renew(told: StateView, atUs: number, nowMs: number): void {
    // A run in the page is short, and is told anew with all that is done to it.
    const state = isOwnRun() ? told : sharing(latest, told);
    time.see(atUs, nowMs);
    for (const change of latest === undefined ? [] : changes(latest, state)) report(change, atUs);
    latest = state;
    follower.value ??= (state.nodes.find((n) => n.role === 'member' && n.name !== state.leader) ?? state.nodes[0])?.name;
    push(
      rings,
      atUs,
      names.flatMap((name) => curvesOf(pointsOf(state.nodes.find((n) => n.name === name)))),
    );
    moments.push({ atUs, state });
    lanes.see(state, atUs, hello.peek()?.wallUs ?? 0);
    // Live, the next frame shows it, with all else that is new: to draw the page twice costs twice as much. A run in the page comes hundreds of
    // pictures at a time.
    if (isSeen.peek() && !isOwnRun() && (visible === undefined || playback.motion.peek() !== 'live')) look(nowMs);
  }

  function report({ text, tone, label, marks }: Change, atUs: number): void {
    mark({ atUs, label, tone: marks });
    chronicle.enter({ atUs, topic: `change.${label}`, text, tone });
    // A run that the page computes is known before it is shown.
    if (!isOwnRun()) announcement.value = text;
  }

  function record(event: ConsoleEvent): void {
    const { seq, node, trueUs, kind } = event;
    if (seq <= seen) return;
    seen = seq;
    if (trueUs <= (toldBefore.get(node) ?? Number.NEGATIVE_INFINITY)) return;
    toldUs.set(node, Math.max(trueUs, toldUs.get(node) ?? trueUs));
    lanes.take(event);
    events.take(event);
    const sentence = describe(event, nameOf);
    if (sentence === undefined) return;
    if (sentence.label !== undefined) mark({ atUs: trueUs, label: sentence.label, tone: 'fault' });
    chronicle.enter({ ...sentence, atUs: trueUs, topic: `${node}.${kind}` });
  }

  /** In the order of time, for their labels to find room: what the history tells may be older than what was seen. */
  function mark(marker: Marker): void {
    markers = [...markers, marker].sort((a, b) => a.atUs - b.atUs).slice(-20);
  }

  /** What is rare shows at once, as does another instant, and numbers that run when there was time to read the last ones. */
  function look(nowMs: number, leastMs = 0): void {
    playback.settle(nowMs);
    const atUs = playback.at(nowMs);
    const moment = moments.at(atUs);
    if (moment === undefined) return;
    const turned = changes(visible?.state ?? moment.state, moment.state);
    const isRare = moved !== playback.moved.peek() || turned.length > 0;
    const motion = playback.motion.peek();
    if (visible !== undefined && !isRare && nowMs - renewedMs < Math.max(renewMs[motion], motion === 'live' ? leastMs : 0)) return;
    renewedMs = nowMs;
    moved = playback.moved.peek();
    visible = moment;
    batch(() => {
      shown.value = moment.state;
      log.value = chronicle.at(atUs);
      if (isOwnRun()) announcement.value = turned.at(-1)?.text ?? announcement.peek();
    });
  }

  return {
    hello,
    shown,
    log,
    announcement,
    connection,
    playback,
    messages,
    wantsMessages,
    isSeen,
    lanes,
    events,
    shownUs: () => visible?.atUs ?? 0,
    chosen,
    selected,
    time,
    history: () => ({ ring: rings, markers }),
    moments,
    nodeAt: (name, atUs) => moments.at(atUs)?.state.nodes.find((n) => n.name === name),
    column: (name, curve) => {
      const at = names.indexOf(name);
      return at === -1 ? -1 : at * perNode + curves[curve];
    },
    seen: () => seen,
    apply(frame, nowMs) {
      batch(() => {
        switch (frame.type) {
          case 'hello':
            greet(frame);
            break;
          case 'past':
            remember(frame);
            break;
          case 'state':
            renew(frame.state, frame.atUs, nowMs);
            break;
          case 'tick':
            // Without a whole state there is nothing yet that it could renew.
            if (latest !== undefined) renew({ ...latest, ...frame.state }, frame.atUs, nowMs);
            break;
          case 'totals':
            if (latest !== undefined) latest = { ...latest, ...frame.state };
            break;
          case 'events':
            frame.events.forEach(record);
            break;
          case 'messages':
            messages.take(frame);
            break;
        }
      });
    },
    look,
  };
}

const inMs = (us: number | null): number | null => (us === null ? null : us / 1_000);
const curvesOf = ({ errorUs, deviationUs, boundUs }: CurvePoints): readonly (number | null)[] => [errorUs, deviationUs, boundUs].map(inMs);
