/**
 * The story of a run: its episodes, the changes of its cluster, and the curve of its clocks. The console has a
 * journal, and each page has a copy of it. So a late page has the same entries as one that watched.
 */

import type {
  Change,
  ClockSample,
  CloseUp,
  Episode,
  EpisodeKind,
  JournalEntry,
  JournalPart,
  OffsetCurve,
} from './episodes.ts';

export const maxEpisodes = 300;
export const maxChanges = 1_000;
/** With more errors than this, the curve keeps every second sample. Eight nodes reach it after about 40 minutes. */
const maxCurveValues = 20_000;
const maxCloseUps = 6;
const emptyCurve: OffsetCurve = { intervalUs: 1_000_000, samples: [] };

const localKinds: readonly Change['kind'][] = ['link-fault', 'clock-fault', 'switched', 'command'];
const stallKinds: readonly Change['kind'][] = ['paused', 'unreachable', 'resumed', 'stalled'];
/** A busy machine stalls nodes while they start. A stall that ends this soon after the start counts as part of it. */
const startUs = 10_000_000;

/** A time between two consoles of one run. The later one knows it only from the nodes that kept running. */
export interface Gap {
  readonly fromUs: number;
  readonly toUs: number;
}

/** The run of a live cluster. It lasts as long as its nodes, and may have several consoles, one after another. */
export interface LiveRun {
  readonly id: string;
  readonly gaps: readonly Gap[];
  /** Set if a part of its stored journal could not be read. */
  readonly isDamaged?: true;
}

/** What a copy of a journal lacks. */
export interface JournalUpdate extends JournalPart {
  readonly run?: LiveRun | undefined;
  /** These two are present if an episode has come or gone. The copy keeps only the episodes with these ids. */
  readonly episodeIds?: readonly number[];
  readonly droppedEpisodes?: number;
}

const byTime = (a: JournalEntry, b: JournalEntry): number => a.fromUs - b.fromUs || a.id - b.id;
const canCauseOthers = ({ kind }: Episode): number => Number(kind === 'switch' || kind === 'partition');
/** The order in which two kinds of episode are noticed differs between a live cluster and its recording. */
const byTimeAndKind = (a: Episode, b: Episode): number =>
  a.fromUs - b.fromUs || canCauseOthers(b) - canCauseOthers(a) || a.kind.localeCompare(b.kind) || a.id - b.id;

/** Returns the list with the `added` entries in place of their earlier forms. */
function withEntries<E extends JournalEntry>(entries: readonly E[], added: readonly E[]): E[] {
  const ids = new Set(added.map(({ id }) => id));
  return [...entries.filter(({ id }) => !ids.has(id)), ...added];
}

const settingOf = ({ setup, limits }: CloseUp): string => [setup.clock, setup.discipline, limits.periodUs].join();

/** Each list is oldest first, and stays the same object until it changes. So does each entry. */
export class Journal implements JournalPart {
  episodes: readonly Episode[] = [];
  changes: readonly Change[] = [];
  curve: OffsetCurve = emptyCurve;
  /** How many episodes have gone because of the limit. */
  droppedEpisodes = 0;
  /** A simulation and a recording have none. */
  run: LiveRun | undefined;

  get droppedChanges(): number {
    return this.changes.length < maxChanges ? 0 : Math.max(...this.changes.map(({ id }) => id)) - maxChanges;
  }

  /** Returns the last episode of a kind that began by `atUs`. It may include what happens after `atUs`. */
  lastAt<K extends EpisodeKind>(kind: K, atUs = Number.POSITIVE_INFINITY): Extract<Episode, { kind: K }> | undefined {
    return this.episodes.findLast(
      (one): one is Extract<Episode, { kind: K }> => one.kind === kind && one.fromUs <= atUs,
    );
  }

  /** Returns the last change by `atUs` of the nodes that run, or of the sides of the network. */
  changeAt(atUs = Number.POSITIVE_INFINITY): Change | undefined {
    const changes = this.changes.filter(({ kind, fromUs }) => fromUs <= atUs && !localKinds.includes(kind));
    const last = changes.at(-1);
    const start = changes.findLast(({ kind }) => !stallKinds.includes(kind));
    const isStall = last?.kind === 'resumed' && start?.kind === 'started';
    return isStall && last.fromUs - Number(start.events.at(-1)?.trueUs) < startUs ? start : last;
  }

  /** When a part last got another algorithm, up to `atUs`. */
  switchedUs(part: 'clock' | 'election' | 'mutex', atUs: number): number {
    const last = this.episodes.findLast(
      (one) => one.kind === 'switch' && one.fromUs <= atUs && one.setup[part] !== one.cause.before?.[part],
    );
    return last?.fromUs ?? Number.NEGATIVE_INFINITY;
  }

  /** Past the limit, the oldest episode goes. The first convergence stays, and so does the last episode of each kind. */
  putEpisode(episode: Episode): void {
    this.episodes = withEntries(this.episodes, [episode])
      .filter(({ isWithdrawn }) => !isWithdrawn)
      .sort(byTimeAndKind);
    if (this.episodes.length <= maxEpisodes) return;
    const first = this.episodes.find(({ kind }) => kind === 'convergence');
    const oldest = this.episodes.find((one) => one !== first && one !== this.lastAt(one.kind));
    this.episodes = this.episodes.filter((one) => one !== oldest);
    if (oldest !== undefined) this.droppedEpisodes += 1;
  }

  removeEpisode(id: number): void {
    this.episodes = this.episodes.filter((one) => one.id !== id);
  }

  putChange(change: Change): void {
    this.changes = withEntries(this.changes, [change]).sort(byTime).slice(-maxChanges);
  }

  addSample(sample: ClockSample): void {
    const { intervalUs, samples } = this.curve;
    const isFull = samples.length * sample.errorsUs.length >= maxCurveValues;
    this.#extendCurve({ intervalUs: isFull ? 2 * intervalUs : intervalUs, samples: [sample] });
  }

  putCloseUp(closeUp: CloseUp): void {
    const others = this.curve.closeUps?.filter((one) => settingOf(one) !== settingOf(closeUp)) ?? [];
    this.curve = { ...this.curve, closeUps: [...others, closeUp].slice(-maxCloseUps) };
  }

  /** Brings a copy up to date. */
  add({ episodes, changes, curve, episodeIds, droppedEpisodes, run }: JournalUpdate): void {
    this.droppedEpisodes = droppedEpisodes ?? this.droppedEpisodes;
    this.run = run ?? this.run;
    if (episodeIds !== undefined) this.episodes = this.episodes.filter(({ id }) => episodeIds.includes(id));
    if (episodes.length > 0) this.episodes = withEntries(this.episodes, episodes).sort(byTimeAndKind);
    if (changes.length > 0) this.changes = withEntries(this.changes, changes).sort(byTime).slice(-maxChanges);
    if (curve.samples.length > 0) this.#extendCurve(curve);
    for (const closeUp of curve.closeUps ?? []) this.putCloseUp(closeUp);
  }

  clear(): void {
    this.episodes = [];
    this.changes = [];
    this.curve = emptyCurve;
    this.droppedEpisodes = 0;
    this.run = undefined;
  }

  #extendCurve({ intervalUs, samples }: OffsetCurve): void {
    const lastUs = this.curve.samples.at(-1)?.atUs ?? Number.NEGATIVE_INFINITY;
    const isOnGrid = ({ atUs }: ClockSample): boolean => atUs % intervalUs === 0;
    const kept = intervalUs === this.curve.intervalUs ? this.curve.samples : this.curve.samples.filter(isOnGrid);
    const added = samples.filter((one) => one.atUs > lastUs && isOnGrid(one));
    this.curve = { ...this.curve, intervalUs, samples: kept.concat(added) };
  }
}
