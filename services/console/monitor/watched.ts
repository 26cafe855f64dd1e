/**
 * One node as the console knows it: the newest lines of its clock, how far they reach, and what it has counted.
 *
 * A node says from time to time up to which instant it has told everything, its watermark. Before that instant its lines
 * are the whole truth about its clock; after it, they may already have been bent without our knowing. So a picture of
 * the cluster is only ever drawn for an instant that no watermark of a node that is up has yet to reach.
 */
import type { HistoryEvent } from '../../../shared/history.ts';
import { type ClockLine, clockAt, pendingAt } from '../../../shared/oracle.ts';
import type { Incarnation, NodeId } from '../../../shared/protocol.ts';
import type { TrueTime } from '../../../shared/time.ts';
import type { HostClockView, MessageCount, Role, SetupView } from '../protocol/live-frames.ts';
import { forget, noSections, noWrites, restarted, type Sections, took, written } from './sections.ts';
import { lineOf, setupOf, type Watermark } from './told.ts';

export interface Watched {
  readonly id: NodeId;
  readonly name: string;
  readonly role: Role;
  connected: boolean;
  /** Nobody answers where it was. One that is only not connected may be paused, or too busy, or we were. */
  gone: boolean;
  bootId: string | undefined;
  /** How far its host vouches for true time. */
  host: HostClockView | undefined;
  /** What it is a build of, and the wire version that it speaks. */
  build: { readonly version: string; readonly wire: number } | undefined;
  incarnation: Incarnation | undefined;
  /** The newest event of this incarnation that was heard. */
  seq: number;
  /** Events that were heard and could not be read: the numbers of later ones show that they are missing. */
  unreadable: number;
  upto: TrueTime | undefined;
  /** When the watermark was heard, on the console's own monotonic clock, in microseconds. */
  heardUs: number;
  /** The least that a watermark was behind that clock when it was heard: the way here, and what the two counters differ by. */
  leastLagUs: number;
  /** In the order of true time; those that end long before the watermark are forgotten. */
  lines: readonly ClockLine[];
  /** The newest status that it told of, and why. */
  told: { readonly status: string; readonly why: string } | undefined;
  /** What it runs; none for a node that is no member. */
  setup: SetupView | undefined;
  sections: Sections;
  /** For whom it waits, wanting the critical section, as of its watermark. */
  awaits: readonly number[];
  /** What it took as the ledger, if it is one. */
  ledger: typeof noWrites;
  messages: MessageCounts;
  /** What its earlier incarnations had counted when they ended. */
  earlier: MessageCounts;
}

export type MessageCounts = Readonly<Record<string, MessageCount>>;

export const watched = (id: NodeId, name: string, role: Role): Watched => ({
  id,
  name,
  role,
  connected: false,
  gone: true,
  bootId: undefined,
  host: undefined,
  build: undefined,
  incarnation: undefined,
  seq: 0,
  unreadable: 0,
  upto: undefined,
  heardUs: Number.NEGATIVE_INFINITY,
  leastLagUs: Number.POSITIVE_INFINITY,
  lines: [],
  told: undefined,
  setup: undefined,
  sections: noSections(),
  awaits: [],
  ledger: noWrites,
  messages: {},
  earlier: {},
});

const keptUs = 5_000_000;
/**
 * A node whose watermark is further behind than this is down, whatever its connection says: a paused process closes nothing. One that
 * goes on talking while its watermark stands still, or crawls, would hold up the picture of all others.
 */
const silentUs = 1_500_000;
/** The counters of two machines drift apart by less than a thousandth. */
const driftApart = 1e-3;

/** The node greets us: where it is another incarnation than before, what was known of its clock is void. */
export function greeted(node: Watched, bootId: string, incarnation: Incarnation): void {
  node.connected = true;
  node.gone = false;
  if (node.bootId !== bootId) node.leastLagUs = Number.POSITIVE_INFINITY;
  node.bootId = bootId;
  if (node.incarnation === incarnation) return;
  node.incarnation = incarnation;
  node.seq = 0;
  node.upto = undefined;
  node.lines = [];
  node.told = undefined;
  node.sections = restarted(node.sections);
  node.awaits = [];
  node.earlier = total([node.earlier, node.messages]);
  node.messages = {};
}

/** No node tells so much while nobody listens: one that counts on from there does not count its events. */
const mostMissed = 1e8;

/** A watermark ends the older ones. Of a node that tells none, or a long past first, no more than these are looked at. */
const mostLines = 1_000;

/** Takes one event in, and says whether it is new. An event of another incarnation than the one that greeted us is none. */
export function happened(node: Watched, event: HistoryEvent): boolean {
  if (event.incarnation !== node.incarnation || event.seq <= node.seq) return false;
  if (node.seq > 0 && event.seq > node.seq + mostMissed) return false;
  node.seq = event.seq;
  const line = event.kind === 'clock.line' ? lineOf(event) : undefined;
  if (line !== undefined) node.lines = [...node.lines.slice(-mostLines), line];
  node.setup = setupOf(event) ?? node.setup;
  took(node.sections, event);
  node.ledger = written(node.ledger, event);
  if (event.kind === 'clock.status') node.told = { status: event.status, why: event.why };
  return true;
}

export function reached(node: Watched, { trueUs, messages, awaits, host }: Watermark, nowUs: number): void {
  const upto = trueUs as TrueTime;
  node.upto = upto;
  node.leastLagUs = Math.min(nowUs - upto, node.leastLagUs + (nowUs - node.heardUs) * driftApart);
  node.heardUs = nowUs;
  node.messages = messages;
  node.awaits = awaits;
  node.host = host ?? node.host;
  forget(node.sections, upto - keptUs);
  const inForce = node.lines.findLastIndex((line) => line.trueUs <= upto - keptUs);
  if (inForce > 0) node.lines = node.lines.slice(inForce);
}

/** Whether the node's clock is known at `at` and it goes on telling of it. A node that has to catch up first is not up yet. */
export const isUp = (node: Watched, at: number, nowUs: number): boolean =>
  node.connected && node.upto !== undefined && node.upto >= at && nowUs - node.upto - node.leastLagUs <= silentUs;

/** The line in force at `at`: where several begin at one instant, the last of them. */
export const lineAt = (node: Watched, at: TrueTime): ClockLine | undefined => node.lines.findLast((line) => line.trueUs <= at);

/** The line in force at `at` as if it began there, in the words of the history; no number, since the node did not tell it so. */
export function lineEvent(node: Watched, at: TrueTime): HistoryEvent | undefined {
  const line = lineAt(node, at);
  if (line === undefined) return undefined;
  const { trueOffsetUs: _, ...now } = clockAt(line, undefined, at);
  // The node recorded no logical time for this event, so true time stands in for its hybrid clock.
  const hybrid: { readonly l: number; readonly c: number } = { l: at, c: 0 };
  const header = { seq: 0, node: node.id, incarnation: node.incarnation, clockUs: at + now.errorUs, lamport: 0, vector: {}, hybrid };
  return { ...line, ...header, kind: 'clock.line', trueUs: at, ...now, pendingUs: pendingAt(line, at) } as HistoryEvent;
}

export function total(counts: readonly MessageCounts[]): MessageCounts {
  const sums: Record<string, MessageCount> = {};
  for (const count of counts) {
    for (const [kind, { attempted, delivered, dropped, unanswered }] of Object.entries(count)) {
      const sum = sums[kind] ?? { attempted: 0, delivered: 0, dropped: 0, unanswered: 0 };
      sums[kind] = {
        attempted: sum.attempted + attempted,
        delivered: sum.delivered + delivered,
        dropped: sum.dropped + dropped,
        unanswered: sum.unanswered + unanswered,
      };
    }
  }
  return sums;
}
