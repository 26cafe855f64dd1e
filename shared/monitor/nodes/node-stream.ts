/**
 * Turns what the console has received from one node into a history that could have happened: each incarnation has a
 * start, then its events in order, then a stop. Only this file infers events, and it follows two rules.
 *
 * 1. An incarnation ends when the node's state becomes `down` (`shared/core/node-state.ts`). A killed node
 *    cannot report that itself. A node that is only silent has not ended.
 * 2. Events that cannot be delivered in order, because some are lost or came too late, are skipped. The incarnation
 *    then ends and starts again, with a summary of its state.
 *
 * An inferred event has `seq` 0.
 */

import { isDeferrable } from '../../checkers/deferrable.ts';
import type { MaybeLate } from '../../checkers/silences.ts';
import { describeDuration } from '../../core/text/duration.ts';
import type { TrueTime } from '../../core/time.ts';
import { HistorySummary, topicOf } from '../../histories/replay/history-summary.ts';
import { leaderIn } from '../../histories/replay/inferred-events.ts';
import { type EventBody, type EventOf, type HistoryEvent, isClockEvent } from '../../runtime/history.ts';
import { clockAt, pendingAt, storedOffsetAt } from '../../runtime/oracle.ts';
import type { NodeRecord } from './node-record.ts';
import type { HelloFrame } from './types.ts';

/** What the checkers must know about a node besides its events. */
export interface StreamListener {
  /** Events from this period were lost or skipped. */
  onMissed(
    node: NodeRecord,
    assumption: 'complete-history' | 'awake-observer',
    why: string,
    from: TrueTime,
    until: TrueTime,
  ): void;
  /** The node has not ended, but it has reported nothing since `since`. */
  onSilent(node: NodeRecord, since: TrueTime): void;
  /** The silent node has reported again, or has ended. */
  onSilenceEnded(node: NodeRecord, at: TrueTime): void;
}

/** Marks lost events in the queue. They happened after `trueUs`, and the node's state is known again from `until`. */
interface Gap {
  readonly kind: 'gap';
  readonly trueUs: TrueTime;
  readonly until: TrueTime;
  /** The number of lost events; `undefined` if they are the first of their incarnation. */
  readonly missing: number | undefined;
  /** The node's own summary of its state at `until`. */
  readonly summary: readonly HistoryEvent[];
}

export class NodeStream {
  readonly node: NodeRecord;
  /** The node has reported all its events up to this time. */
  reportedUs = 0 as TrueTime;
  readonly #listener: StreamListener;
  #queue: (HistoryEvent | Gap)[] = [];
  #hello: HelloFrame | undefined;
  #received: HistoryEvent | undefined;
  /** The end of the newest gap. Of the events before it, only those that a summary needs are queued. */
  #gapEndsUs = 0 as TrueTime;

  /** The incarnation whose events are being taken from the queue, and its state. */
  #incarnation: number | undefined;
  #summary = new HistorySummary();
  #segment: EventOf<'clock.line'> | undefined;
  #state: 'delivering' | 'skipping' | 'stopped' = 'stopped';
  /** When rule 1 ended the incarnation because the node was gone. If it reports again, rule 2 applies. */
  #presumedDeadUs: TrueTime | undefined;
  #skipsUntilUs = 0 as TrueTime;
  /** What the checkers have been told: whether the node runs, whether it is silent, and its current clock segment. */
  #told = { isRunning: false, isSilent: false, hasSegment: false };
  #output: HistoryEvent[] = [];

  constructor(node: NodeRecord, listener: StreamListener) {
    this.node = node;
    this.#listener = listener;
  }

  /** The events that have not been taken yet. */
  get waiting(): readonly HistoryEvent[] {
    return this.#queue.filter((item) => item.kind !== 'gap');
  }

  /** From when the received events have no gap. */
  get completeFromUs(): TrueTime {
    return this.#gapEndsUs;
  }

  /** When the incarnation ended, if the node is down. */
  get #endUs(): number {
    return Math.max(this.reportedUs, this.node.stateSinceUs);
  }

  addHello(hello: HelloFrame): void {
    this.#hello = hello;
  }

  addEvent(event: HistoryEvent): void {
    const { incarnation, seq, trueUs } = event;
    const before = this.#received?.incarnation === incarnation ? this.#received : undefined;
    if (before === undefined && this.#received !== undefined) {
      this.#queue.push(this.#infer(this.#received.incarnation, Math.min(this.#endUs, trueUs), crash));
      this.#gapEndsUs = 0 as TrueTime;
    }
    const missing = seq - (before?.seq ?? 0) - 1;
    if (missing > 0) {
      const { trueUs: helloUs = 0, summary = [] } = this.#hello ?? {};
      const until = Math.max(trueUs, helloUs) as TrueTime;
      this.#queue.push({ kind: 'gap', trueUs: this.reportedUs, until, missing: before && missing, summary });
      this.#gapEndsUs = until;
    }
    this.#hello = undefined;
    this.#received = event;
    this.addWatermark(trueUs);
    const isNeeded = trueUs >= this.#gapEndsUs || event.kind === 'clock.line' || topicOf(event) !== undefined;
    if (isNeeded) this.#queue.push(event);
  }

  addWatermark(trueUs: number): void {
    this.reportedUs = Math.max(this.reportedUs, trueUs) as TrueTime;
  }

  /** Skips all events before `until`, at which the checks begin. A member that has reported nothing counts as down. */
  begin(until: TrueTime): readonly HistoryEvent[] {
    this.#skipsUntilUs = until;
    if (this.#received !== undefined || this.node.role === 'device') return [];
    return [this.#start(0, until), this.#infer(0, until, crash)];
  }

  /** Returns the history from `from`, up to which it was taken before, to `to`. Time advances while any node runs. */
  take(from: TrueTime, to: TrueTime, isAdvancing: boolean): readonly HistoryEvent[] {
    const count = this.#queue.findIndex(({ trueUs }) => trueUs > to);
    const due = this.#queue.splice(0, count === -1 ? this.#queue.length : count);
    const { state, connected, gone } = this.node;
    // A node that has only lost its connection gets the time for which delivery waits.
    const isDue = gone && !isAdvancing ? this.#endUs <= to : this.#endUs < to;
    const isDead = (state === 'down' || state === 'starting') && !connected && this.#queue.length === 0 && isDue;
    const isReporting = this.reportedUs >= to;
    this.#setSilent(this.#told.isRunning && !isReporting && !isDead, from);
    this.#skipLateEvents(due, from);
    this.#output = [];
    let at = from;
    for (const item of due) {
      if (item.kind === 'gap') {
        this.#handleGap(item, from);
        continue;
      }
      if (item.incarnation !== this.#incarnation) this.#beginIncarnation(item.incarnation);
      const isSkipped = item.trueUs < this.#skipsUntilUs;
      if (!isSkipped && !isStartOrStop(item))
        this.#catchUp(at, Math.max(at, item.trueUs) as TrueTime, item.trueUs >= from);
      at = Math.max(at, item.trueUs) as TrueTime;
      this.#handleEvent(item, at, isSkipped);
    }
    if (isDead && this.#told.isRunning) {
      this.#presumedDeadUs = Math.max(at, this.#endUs) as TrueTime;
      this.#end(this.#presumedDeadUs, 'skipping');
    } else if (!isDead && isReporting && this.#skipsUntilUs <= to) this.#catchUp(at, to, true);
    return this.#output;
  }

  #setSilent(isSilent: boolean, at: TrueTime): void {
    if (isSilent === this.#told.isSilent) return;
    this.#told = { ...this.#told, isSilent, hasSegment: false };
    if (isSilent) this.#listener.onSilent(this.node, this.reportedUs);
    else this.#listener.onSilenceEnded(this.node, at);
  }

  /**
   * Skips the events before `from` if a checker needed one of them in time. Otherwise they are delivered late: a node
   * that is paused between two ticks withholds such events, and must keep its critical section and its lease.
   */
  #skipLateEvents(due: readonly (HistoryEvent | Gap)[], from: TrueTime): void {
    const { name, role, setup } = this.node;
    const late = due.filter(
      (item): item is HistoryEvent => item.kind !== 'gap' && item.trueUs < from && item.trueUs >= this.#skipsUntilUs,
    );
    const needed = late.findLast((e) => !isStartOrStop(e) && !isClockEvent(e.kind) && !isDeferrable(e, setup?.mode));
    if (needed === undefined) return;
    this.#skipsUntilUs = from;
    // No other node depends on a device, so only a fault of its clock matters if its checks begin late.
    const isNewDevice = role === 'device' && (needed.incarnation !== this.#incarnation || !this.#told.isRunning);
    if (isNewDevice && !late.some(({ kind }) => kind === 'clock.fault')) return;
    const why = `events of ${name} arrived ${describeDuration(from - needed.trueUs)} too late`;
    this.#listener.onMissed(this.node, 'awake-observer', why, (late[0] ?? needed).trueUs, from);
  }

  #handleGap({ trueUs, until, missing, summary }: Gap, from: TrueTime): void {
    const { node } = this;
    const [first] = summary;
    if (first !== undefined) this.#beginIncarnation(first.incarnation);
    for (const event of summary) this.#remember(event);
    const isAtBeginning = until <= this.#skipsUntilUs;
    this.#skipsUntilUs = Math.max(this.#skipsUntilUs, until, from) as TrueTime;
    if (this.#state === 'delivering') this.#state = 'skipping';
    if (missing !== undefined) {
      const why =
        missing === 1
          ? `one event of ${node.name} was never received`
          : `${missing} events of ${node.name} were never received`;
      this.#listener.onMissed(node, 'complete-history', why, trueUs, this.#skipsUntilUs);
    } else if (!isAtBeginning) {
      const why = `the first events of ${node.name} were never received`;
      this.#listener.onMissed(node, 'awake-observer', why, trueUs, this.#skipsUntilUs);
    }
  }

  #beginIncarnation(incarnation: number): void {
    this.#incarnation = incarnation;
    this.#summary = new HistorySummary();
    this.#segment = undefined;
    this.#presumedDeadUs = undefined;
    this.#state = 'skipping';
  }

  #remember(event: HistoryEvent): void {
    this.#summary.observe(event);
    if (event.kind === 'clock.line') this.#segment = event;
  }

  #handleEvent(event: HistoryEvent, at: TrueTime, isSkipped: boolean): void {
    const isOnTime = event.trueUs === at;
    const moved: HistoryEvent & MaybeLate = isOnTime ? event : { ...event, trueUs: at, happenedUs: event.trueUs };
    if (event.kind === 'node.stopped') {
      this.#end(at, 'stopped', moved);
      return;
    }
    this.#remember(event);
    if (isSkipped) this.#state = 'skipping';
    else if (event.kind === 'node.started') this.#restart(at, [moved]);
    else if (event.kind === 'clock.line') {
      // A segment is valid only from its own time. If it is late, `#catchUp` delivers its continuation.
      this.#told.hasSegment = isOnTime && !this.#told.isSilent && this.#state === 'delivering';
      if (this.#told.hasSegment) this.#output.push(event);
    } else if (this.#state === 'delivering') this.#output.push(moved);
  }

  /**
   * Tells the checkers what they have missed, between `earliest` and the next event, which is at `latest`. The clock's
   * segment is known only if no late event follows, which `isCurrent` says.
   */
  #catchUp(earliest: TrueTime, latest: TrueTime, isCurrent: boolean): void {
    const incarnation = this.#incarnation;
    const segment = this.#segment;
    if (incarnation === undefined || this.#state === 'stopped') return;
    // The node's first event shows that it runs, but not since when.
    const isFirst = this.#state === 'skipping' && this.#skipsUntilUs === 0;
    const at = isFirst ? latest : (Math.max(earliest, this.#skipsUntilUs) as TrueTime);
    if (this.#state !== 'delivering') {
      if (this.#presumedDeadUs !== undefined) {
        const why = `the console could not reach ${this.node.name}, which was running`;
        this.#listener.onMissed(this.node, 'awake-observer', why, this.#presumedDeadUs, at);
      }
      const summary = this.#summary.eventsAt(at).filter(({ kind }) => kind !== 'node.started');
      const hasLeader = summary.some(({ kind }) => kind === 'election.elected' || kind === 'election.stepped-down');
      const leader = hasLeader ? [] : leaderIn(segment).map((body) => this.#infer(incarnation, at, body));
      this.#restart(at, [this.#start(incarnation, at), ...summary, ...leader]);
    }
    if (!isCurrent || this.#told.hasSegment || this.#told.isSilent || segment === undefined) return;
    this.#told.hasSegment = true;
    this.#output.push(continueSegment(segment, at));
  }

  #restart(at: TrueTime, events: readonly HistoryEvent[]): void {
    this.#end(at, 'delivering');
    this.#presumedDeadUs = undefined;
    this.#output.push(...events);
    this.#told = { ...this.#told, isRunning: true, hasSegment: false };
  }

  #end(at: TrueTime, state: 'delivering' | 'skipping' | 'stopped', stop?: HistoryEvent): void {
    if (this.#told.isRunning) this.#output.push(stop ?? this.#infer(this.#incarnation ?? 0, at, crash));
    this.#told.isRunning = false;
    this.#state = state;
  }

  #start(incarnation: number, at: TrueTime): HistoryEvent {
    return this.#infer(incarnation, at, { kind: 'node.started', name: this.node.name, role: this.node.role });
  }

  #infer(incarnation: number, trueUs: number, body: EventBody): HistoryEvent {
    const times = { trueUs, clockUs: trueUs, lamport: 0, vector: {}, hybrid: { l: trueUs, c: 0 } };
    return { seq: 0, node: this.node.id, incarnation, ...times, ...body } as HistoryEvent;
  }
}

const crash: EventBody = { kind: 'node.stopped', how: 'crashed' };

const isStartOrStop = ({ kind }: HistoryEvent): boolean => kind === 'node.started' || kind === 'node.stopped';

/** Returns the part of a clock segment that begins at `at`. */
function continueSegment(segment: EventOf<'clock.line'>, at: TrueTime): HistoryEvent {
  const { offsetFromLeaderUs, trueOffsetFromLeaderUs, ...now } = clockAt(segment, undefined, at);
  const times = { trueUs: at, clockUs: at + now.errorUs, pendingUs: pendingAt(segment, at) };
  return { ...segment, ...now, ...times, offsetUs: storedOffsetAt(segment, at), seq: 0 } as HistoryEvent;
}
