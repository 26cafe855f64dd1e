/** Samples the true error of every clock, for the curve of the whole run, and cuts out each time that they came together. */

import { minInSyncUs } from '../../core/correction-policy.ts';
import type { TrueTime } from '../../core/time.ts';
import { frozenPpm, spreadOf } from '../../runtime/clock-agreement.ts';
import type { ClockLimits } from '../../runtime/clock-limits.ts';
import { type HistoryEvent, isMessageEvent } from '../../runtime/history.ts';
import { isStopped } from '../../runtime/node/setup.ts';
import { type ClockSegment, errorAt, targetErrorAt } from '../../runtime/oracle.ts';
import {
  type Change,
  type ClockSample,
  type ClockStart,
  type Convergence,
  type Correction,
  syncSwitchOf,
} from '../facts/episodes.ts';
import { toRecord } from '../facts/records.ts';
import { correctionOf, decisionsIn, hasFailed, isLargeAdjustment, lookBackOf, movedUsOf } from './corrections.ts';
import { messagesIn } from './messages.ts';
import { absencesBetween } from './periods.ts';
import type { Extractor, RecentPast } from './recent-past.ts';
import { AdjustmentSizes, RoundCounter } from './round-counter.ts';

/** The time between two samples of an episode, and between two samples at other times. */
const intervalsUs = { fine: 100_000, coarse: 1_000_000 };
/** A clock that has started or jumped gets a sample this soon, before a correction can hide its error. */
const promptUs = 200;
/** An episode ends when the clocks have agreed for this many periods, so through a whole round. */
const settledPeriods = 1.5;
/** A node that first starts this soon belongs to the start of the cluster. */
const maxStartUs = 120_000_000;
/** Clocks that do not come together are sampled finely for this long. */
const maxRecordingUs = 120_000_000;
/** A correction waits this long for the outcomes of its messages. */
const maxAnswerUs = 2_000_000;
/** On a busy machine, readings can be this wrong. So a smaller spread is no new episode, however low the limit is. */
const minSpreadUs = 50_000;
/** A clock must move by this part of the largest spread to get a new sample. That is about one pixel. */
const resolution = 1 / 250;
const minResolutionUs = 200;
/** With more values, or after the fine samples, an episode gets a sample only when it has grown by this part. */
const sparse = { afterValues: 4_000, growth: 1 / 20 };
/** An episode that begins in the past takes at most this many samples from the curve of the run. */
const maxEarlierSamples = 100;

function isRepair(change: Change): boolean {
  const [first] = change.events;
  const isThaw = first?.kind === 'clock.fault' && first.fault === 'thaw';
  return change.kind === 'healed' || isThaw || syncSwitchOf(change) === 'on';
}

/** The nodes that one action restarts come back one after another. */
const isPartOfCause = ({ cause, nodes }: Convergence, node: number): boolean =>
  !nodes.includes(node) && cause?.commands?.some((command) => command.nodes.includes(node)) === true;

/** Keeps a correction in place of the one of its sort, if it moved the clocks further. The rounds come first. */
function withCorrection(corrections: readonly Correction[], next: Correction): readonly Correction[] {
  const rival = corrections.find((one) => one.event.kind === next.event.kind && hasFailed(one) === hasFailed(next));
  if (rival !== undefined && movedUsOf(rival) >= movedUsOf(next)) return corrections;
  const kept = [...corrections.filter((one) => one !== rival), next];
  return [...kept.filter(({ kind }) => kind === 'round'), ...kept.filter(({ kind }) => kind !== 'round')];
}

export class ConvergenceExtractor implements Extractor {
  readonly #past: RecentPast;
  readonly #segments = new Map<number, ClockSegment>();
  /** The nodes that have been in a sample. */
  readonly #sampled = new Set<number>();
  #episode: Convergence | undefined;
  #previous: ClockSample | undefined;
  #dueUs = Number.POSITIVE_INFINITY;
  #peakUs = 0;
  /** The injected steps of clocks that no sample has shown yet. */
  #steps: HistoryEvent[] = [];
  #starts: readonly ClockStart[] = [];
  /** Set if the history begins in the middle of a run. If it only lacks some nodes at first, it still has the start. */
  #lacksStart = false;
  /** The last heal or thaw that a sample has followed. */
  #repair: Change | undefined;
  /** The events of large decisions that wait for their outcome. */
  #deciding: readonly HistoryEvent[] = [];
  readonly #sizes = new AdjustmentSizes();
  #counter = new RoundCounter(true);
  #limits: ClockLimits;
  /** Since when the cluster has had lower limits than `#limits`. */
  #loweredUs: number | undefined;

  constructor(past: RecentPast) {
    this.#past = past;
    this.#limits = past.clockLimits;
  }

  /** For a history that continues an earlier one, in which these nodes have run. Call this before the first event. */
  continueWith(nodes: readonly number[]): void {
    this.#lacksStart = true;
    for (const id of nodes) this.#sampled.add(id);
  }

  /** When `advanceTo` takes the next sample. */
  get dueUs(): number {
    return this.#dueUs;
  }

  observe(event: HistoryEvent): void {
    if (isMessageEvent(event.kind)) return;
    const { node, trueUs } = event;
    if (event.kind === 'clock.fault' && event.fault === 'step') this.#steps.push(event);
    const isNewClock = event.kind === 'clock.line' && !this.#segments.has(node);
    if (isNewClock && !this.#sampled.has(node)) this.#addStart(event);
    if (isLargeAdjustment(this.#sizes.measure(event) ?? 0, this.#limits)) this.#deciding = [...this.#deciding, event];
    if (this.#episode?.isOver === false) this.#counter.observe(event, this.#limits);
    if (isNewClock || event.kind === 'clock.fault')
      this.#dueUs = Math.min(
        this.#dueUs,
        Math.max(trueUs, this.#previous?.atUs ?? (this.#lacksStart ? this.#past.sinceUs : 0)) + promptUs,
      );
    if (event.kind === 'clock.line') this.#segments.set(event.node, event);
    else if (event.kind === 'node.started') this.#segments.delete(event.node);
  }

  #addStart({ node, trueUs, errorUs }: ClockSegment & { readonly node: number }): void {
    const { nodes, sinceUs } = this.#past;
    if (nodes.some(({ id, role }) => id === node && role === 'ledger')) return;
    // A start that the console has inferred has no number.
    const hasStart = this.#past.eventsSince(0).some((e) => e.kind === 'node.started' && e.node === node && e.seq !== 0);
    if (hasStart) this.#starts = [...this.#starts, { node, atUs: trueUs, errorUs: Math.round(errorUs) }];
    else if ((this.#previous?.atUs ?? 0) <= sinceUs) {
      this.#lacksStart = true;
      this.#previous = undefined;
      this.#dueUs = Number.POSITIVE_INFINITY;
    }
  }

  advanceTo(untilUs: number): void {
    while (this.#dueUs <= untilUs) {
      const atUs = this.#dueUs;
      const errorsUs = this.#past.nodes.map(({ id, role }) => {
        const segment =
          role !== 'ledger' && this.#past.bars.stateOf(id) === 'running' ? this.#segments.get(id) : undefined;
        return segment === undefined ? null : Math.round(errorAt(segment, atUs as TrueTime));
      });
      const sample = { atUs, errorsUs };
      if (atUs % this.#past.journal.curve.intervalUs === 0) this.#past.journal.addSample(sample);
      if (errorsUs.some((us) => us !== null)) this.#addSample(sample);
      if (this.#deciding.length > 0) this.#recordCorrections(atUs);
      const isRecording = this.#episode?.isOver === false && atUs - this.#episode.fromUs < maxRecordingUs;
      const intervalUs = isRecording ? intervalsUs.fine : intervalsUs.coarse;
      this.#dueUs = (Math.floor(atUs / intervalUs) + 1) * intervalUs;
    }
  }

  #addSample(sample: ClockSample): void {
    const { atUs, errorsUs } = sample;
    const { nodes, journal } = this.#past;
    const episode = this.#episode;
    const previous = this.#previous;
    const steps = this.#steps.splice(0);
    const returned = nodes.filter((_, i) => errorsUs[i] !== null && previous?.errorsUs[i] == null).map(({ id }) => id);
    const isFirstStart = returned.every((id) => !this.#sampled.has(id));
    for (const id of returned) this.#sampled.add(id);
    this.#previous = sample;
    const spreadUs = spreadOf(errorsUs);
    this.#updateLimits(atUs, spreadUs);
    const { inSyncUs } = this.#limits;
    const farUs = Math.max(minSpreadUs, inSyncUs);
    const findChange = (ids: readonly number[], kinds: readonly Change['kind'][]): Change | undefined =>
      journal.changes.findLast(({ kind, nodes }) => kinds.includes(kind) && nodes.some((id) => ids.includes(id)));
    const repair = journal.changes.findLast(isRepair);
    // A heal changes nothing for clocks that are already slewing to one time, unless the partition has parted them.
    const isParted = episode?.cause?.kind === 'partitioned' && episode.togetherUs === null;
    const isRepaired =
      repair?.id !== this.#repair?.id &&
      (repair?.kind !== 'healed' || isParted || this.#spreadOfTargets(sample) > farUs);
    this.#repair = repair;
    const joinsStart =
      episode?.origin === 'start' && returned.length > 0 && isFirstStart && atUs - episode.fromUs < maxStartUs;
    if (episode === undefined || previous === undefined) {
      const start = journal.changes.find(({ kind }) => kind === 'started');
      if (this.#lacksStart) this.#begin('console', [], sample, undefined, atUs, episode?.id);
      else this.#begin('start', [], sample, start, start?.fromUs ?? this.#starts[0]?.atUs);
    } else if (spreadUs > minInSyncUs && steps.length > 0) {
      const cause = findChange(
        steps.map(({ node }) => node),
        ['clock-fault'],
      );
      const same = episode.origin === 'jump' && episode.cause?.id === cause?.id ? episode : undefined;
      const stepped = [...new Set([...(same?.nodes ?? []), ...steps.map(({ node }) => node)])];
      this.#begin('jump', stepped, sample, cause, same?.fromUs ?? steps[0]?.trueUs, same?.id);
    } else if (joinsStart) {
      // The time in which the nodes start is no part of the convergence.
      if (spreadUs > inSyncUs) this.#countFrom(atUs, true);
      this.#extend({ ...episode, starts: this.#starts }, previous, sample);
    } else if (episode.origin === 'restart' && !episode.isOver && returned.some((id) => isPartOfCause(episode, id))) {
      this.#extend({ ...episode, nodes: [...episode.nodes, ...returned] }, previous, sample);
    } else if (isRepaired && spreadUs > (repair?.kind === 'switched' ? inSyncUs : farUs))
      this.#begin('repair', [], sample, repair, repair?.fromUs);
    else if (episode.togetherUs === null || spreadUs <= (isStopped(this.#past.setup ?? {}) ? inSyncUs : farUs)) {
      if (!episode.isOver) this.#extend(episode, previous, sample);
    } else if (returned.length > 0) {
      const backUs = Math.min(atUs, ...returned.map((id) => this.#past.bars.bars(id, 'up').at(-1)?.fromUs ?? atUs));
      this.#begin(
        isFirstStart ? 'join' : 'restart',
        returned,
        sample,
        findChange(returned, ['started', 'restarted', 'resumed']),
        backUs,
      );
    } else if (!episode.isOver && journal.changes.every(({ fromUs }) => fromUs <= episode.toUs))
      // Clocks near the limit can cross it again with each round.
      this.#extend(episode, previous, sample);
    else this.#beginDrift(episode, sample);
  }

  /** After a switch to a shorter period, the clocks have the spread of the longer one until their rounds have removed it. */
  #updateLimits(atUs: number, spreadUs: number): void {
    const running = this.#past.clockLimits;
    if (running.inSyncUs < this.#limits.inSyncUs && spreadUs <= this.#limits.inSyncUs) {
      this.#loweredUs ??= atUs;
      const waitUs = running.periodUs + (spreadUs > running.inSyncUs ? this.#limits.periodUs : 0);
      if (atUs - this.#loweredUs < waitUs) return;
    }
    this.#limits = running;
    this.#loweredUs = undefined;
  }

  #spreadOfTargets({ atUs, errorsUs }: ClockSample): number {
    const segments = this.#past.nodes.flatMap(({ id }, i) =>
      errorsUs[i] === null ? [] : (this.#segments.get(id) ?? []),
    );
    return spreadOf(segments.map((segment) => targetErrorAt(segment, atUs as TrueTime)));
  }

  #listFrozen(): readonly number[] {
    return [...this.#segments].flatMap(([node, { driftPpm }]) => (driftPpm === frozenPpm ? node : []));
  }

  /** The stop of the synchronisation, or the partition, that is still in force. A frozen clock parts by itself. */
  #findSeparation(): Change | undefined {
    if (this.#listFrozen().length > 0) return undefined;
    const { changes } = this.#past.journal;
    const lastSwitch = changes.findLast((change) => syncSwitchOf(change) !== undefined);
    if (lastSwitch !== undefined && syncSwitchOf(lastSwitch) === 'off') return lastSwitch;
    const lastFault = changes.findLast(({ kind }) => ['partitioned', 'healed', 'clock-fault'].includes(kind));
    return lastFault?.kind === 'partitioned' ? lastFault : undefined;
  }

  /** If the clocks agreed when they were separated, the episode begins then, so that its chart shows them part. */
  #beginDrift({ toUs }: Convergence, sample: ClockSample): void {
    const cause = this.#findSeparation();
    const fromUs = cause !== undefined && cause.fromUs >= toUs ? cause.fromUs : sample.atUs;
    const earlier = this.#past.journal.curve.samples.filter(({ atUs }) => fromUs <= atUs && atUs < sample.atUs);
    const stride = Math.ceil(earlier.length / maxEarlierSamples);
    const samples = [...earlier.filter((_, i) => i % stride === 0), sample];
    this.#publish({ ...this.#begin('drift', [], sample, cause), fromUs, samples });
  }

  /** A sample may come after the first rounds that belong to its episode. */
  #countFrom(fromUs: number, isStart: boolean): void {
    this.#counter = new RoundCounter(isStart);
    for (const event of this.#past.eventsSince(fromUs)) this.#counter.observe(event, this.#limits);
  }

  /** Gives the episode those of its corrections whose messages have their outcomes. */
  #recordCorrections(untilUs: number): void {
    const episode = this.#episode;
    const deciding = this.#deciding.filter(({ trueUs }) => episode?.isOver === false && trueUs >= episode.fromUs);
    this.#deciding = [];
    if (episode === undefined || deciding[0] === undefined) return;
    const limits = this.#limits;
    const sinceUs = deciding[0].trueUs - lookBackOf(limits);
    const all = this.#past.eventsSince(sinceUs).filter(({ trueUs }) => trueUs <= untilUs);
    const events = all.filter(({ kind }) => !isMessageEvent(kind)).map(toRecord);
    const messages = messagesIn(all);
    const frozen = this.#listFrozen();
    const absences = absencesBetween(this.#past, sinceUs, untilUs);
    let { corrections } = episode;
    for (const decision of decisionsIn(events).filter(({ sizeUs }) => isLargeAdjustment(sizeUs, limits))) {
      const event = deciding.find(
        ({ node, trueUs }) => node === decision.event.node && trueUs === decision.event.trueUs,
      );
      if (event === undefined) continue;
      const correction = correctionOf(decision, { events, messages, absences, frozen, limits, untilUs });
      const waits = correction.messages.some(({ outcome, sentUs }) => outcome === 'flying' && sentUs >= event.trueUs);
      const isDue = untilUs - event.trueUs > (waits ? maxAnswerUs : intervalsUs.fine / 2);
      if (isDue) corrections = withCorrection(corrections, correction);
      else this.#deciding = [...this.#deciding, event];
    }
    if (corrections !== episode.corrections) this.#publish({ ...episode, corrections });
  }

  #begin(
    origin: Convergence['origin'],
    nodes: readonly number[],
    sample: ClockSample,
    cause: Change | undefined,
    fromUs = sample.atUs,
    id = this.#past.nextEpisodeId(),
  ): Convergence {
    const before = this.#episode;
    // Clocks that were still parting end where their repair begins.
    const end = origin === 'repair' && before?.togetherUs === null && { samples: [...before.samples, sample] };
    if (before?.isOver === false) this.#publish({ ...before, ...end, isOver: true });
    this.#peakUs = spreadOf(sample.errorsUs);
    this.#countFrom(fromUs, origin === 'start');
    const limits = this.#limits;
    const togetherUs = this.#peakUs > limits.inSyncUs ? null : sample.atUs;
    const head = { kind: 'convergence', id, fromUs, toUs: sample.atUs, isOver: false, cause: cause ?? null } as const;
    const starts = origin === 'start' ? this.#starts : [];
    const records = { samples: [sample], starts, corrections: [], rounds: null };
    const episode = { ...head, setup: this.#past.setup, limits, origin, nodes, togetherUs, ...records };
    this.#publish(episode);
    return episode;
  }

  #extend(episode: Convergence, previous: ClockSample, sample: ClockSample): void {
    const { atUs, errorsUs } = sample;
    const { journal } = this.#past;
    const limits = this.#limits;
    if (episode.togetherUs !== null && episode.limits.inSyncUs !== limits.inSyncUs) {
      this.#publish({ ...episode, isOver: true });
      return;
    }
    const spreadUs = spreadOf(errorsUs);
    this.#peakUs = Math.max(this.#peakUs, spreadUs);
    const togetherUs = spreadUs > limits.inSyncUs ? null : (episode.togetherUs ?? atUs);
    const rounds = togetherUs === null ? null : togetherUs === atUs ? this.#counter.count : episode.rounds;
    const isOver = togetherUs !== null && atUs - togetherUs > settledPeriods * limits.periodUs;
    const kept = this.#withSample(episode, previous, sample);
    // The samples show that the clocks came together, and how they ended.
    const isTurn = isOver || (togetherUs === atUs && episode.samples.length < sparse.afterValues / errorsUs.length);
    const samples = isTurn && kept.at(-1) !== sample ? [...kept, sample] : kept;
    if (samples === episode.samples && togetherUs === episode.togetherUs) return;
    // More nodes may have joined the change, and a node that connects later may have started earlier.
    const cause = journal.changes.find(({ id }) => id === episode.cause?.id) ?? episode.cause;
    const fromUs = Math.min(episode.fromUs, ...episode.starts.map((start) => start.atUs));
    const toUs = togetherUs ?? samples.at(-1)?.atUs ?? atUs;
    const setup = episode.setup ?? this.#past.setup;
    this.#publish({ ...episode, fromUs, toUs, isOver, cause, setup, limits, togetherUs, rounds, samples });
  }

  #publish(episode: Convergence): void {
    this.#episode = episode;
    this.#past.journal.putEpisode(episode);
  }

  /** Adds the sample if a clock has moved. The sample before is added too, so that a step is not drawn as a slope. */
  #withSample({ fromUs, samples }: Convergence, previous: ClockSample, sample: ClockSample): readonly ClockSample[] {
    const last = samples.at(-1) ?? sample;
    const resolutionUs = Math.max(minResolutionUs, this.#peakUs * resolution);
    const hasMoved = sample.errorsUs.some((us, i) =>
      us === null || last.errorsUs[i] == null
        ? us !== last.errorsUs[i]
        : Math.abs(us - last.errorsUs[i]) > resolutionUs,
    );
    const lengthUs = sample.atUs - fromUs;
    const isSparse = lengthUs > maxRecordingUs || samples.length * sample.errorsUs.length > sparse.afterValues;
    if ((isSparse && sample.atUs - last.atUs < lengthUs * sparse.growth) || !hasMoved) return samples;
    return last === previous ? [...samples, sample] : [...samples, previous, sample];
  }
}
