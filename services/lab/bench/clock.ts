/**
 * How far clocks that follow another are from it, measured: ours, those of chrony's daemon, and those of the package `timesync`, in one run and
 * through the same delays.
 *
 * Ours are judged by the lines of their clocks, which tell where each truly was at every instant. All of chrony's share the clock of the host,
 * and so do not even drift apart; ours do, each as its crystal says.
 */
import { loadavg } from 'node:os';
import { setTimeout as passed } from 'node:timers/promises';
import { type Delay, formatDelay, uniform } from '../../../shared/faults/delay.ts';
import type { HistoryEvent } from '../../../shared/history.ts';
import { type ClockLine, clockAt, holds } from '../../../shared/oracle.ts';
import { formatTable } from '../../../shared/table.ts';
import { later, milliseconds, type TrueTime } from '../../../shared/time.ts';
import { fetchHistory, Silence } from '../client/console-client.ts';
import { clusterOf } from '../launcher/cluster.ts';
import { type Launcher, launch } from '../launcher/launcher.ts';
import { type Chrony, chrony } from './chronyd.ts';
import { figures } from './figures.ts';
import type { Way } from './relay.ts';
import { trueNow } from './subject.ts';
import { type Package, timesync } from './timesync.ts';

export interface ClockPlan {
  readonly clock: 'cristian' | 'berkeley';
  readonly discipline: string;
  /** Exchanges of each of our clients a second; chrony's have one. */
  readonly perSecond: number;
  readonly links: readonly Link[];
  readonly runs: number;
  readonly settleSeconds: number;
  readonly seconds: number;
  readonly seed: number;
  readonly withChrony: boolean;
  readonly timesync: Package | undefined;
}

/** `way` is none for links that nothing shapes. */
export interface Link {
  readonly name: string;
  readonly way: Way | undefined;
}

/** The same both ways. */
export const symmetric = (delay: Delay): Link => ({ name: formatDelay(delay), way: { out: delay, back: delay } });
export const direct: Link = { name: 'none', way: undefined };
/** Ten milliseconds longer on the way back: no clock can find out more than that the half of it is missing. */
export const asymmetric: Link = {
  name: 'asymmetric',
  way: { out: uniform(milliseconds(0), milliseconds(10)), back: uniform(milliseconds(10), milliseconds(20)) },
};

export interface Accuracy {
  readonly link: string;
  /** Medians over the runs, in microseconds: how far our clocks were off in the mean, how far that 95 % of the time, and the mean claim. */
  readonly meanUs: number;
  readonly p95Us: number;
  readonly boundUs: number;
  /** The mean of the narrower claims, which rest on steady crystals; `null` where there were none. */
  readonly steadyUs: number | null;
  /** Of all claims, the share that was true. */
  readonly contained: number;
  readonly exchangesPerSecond: number;
  readonly chronyUs: number | null;
  readonly chronyBoundUs: number | null;
  readonly timesyncUs: number | null;
  /** Our mean as a share of chrony's. */
  readonly ofChrony: number | null;
  readonly load: number;
}

const nodes = clusterOf().filter(({ role }) => role !== 'ledger');
const everyMs = 250;
const fetchEveryMs = 2_000;
const periodSeconds = 2;

export async function clockBench(plan: ClockPlan, say: (line: string) => void): Promise<readonly Accuracy[]> {
  const measured: Accuracy[] = [];
  for (const link of plan.links) {
    const runs: Omit<Accuracy, 'link' | 'ofChrony'>[] = [];
    for (let run = 0; run < plan.runs; run++) {
      const one = await play(plan, link, plan.seed + run);
      runs.push(one);
      say(
        `${link.name}, ${run + 1} of ${plan.runs}: ${one.meanUs.toFixed(0)} us, chrony ${one.chronyUs?.toFixed(0) ?? '-'} us, load ${one.load.toFixed(1)}`,
      );
    }
    const median = (of: (one: (typeof runs)[number]) => number | null): number => figures(runs.map((one) => of(one) ?? Number.NaN)).medianMs;
    const chronyUs = plan.withChrony ? median((one) => one.chronyUs) : null;
    const ofChrony = plan.withChrony ? median((one) => one.meanUs / (one.chronyUs ?? Number.NaN)) : null;
    measured.push({
      link: link.name,
      meanUs: median((one) => one.meanUs),
      p95Us: median((one) => one.p95Us),
      boundUs: median((one) => one.boundUs),
      steadyUs: runs.some(({ steadyUs }) => steadyUs === null) ? null : median((one) => one.steadyUs),
      contained: Math.min(...runs.map(({ contained }) => contained)),
      exchangesPerSecond: median((one) => one.exchangesPerSecond),
      chronyUs,
      chronyBoundUs: plan.withChrony ? median((one) => one.chronyBoundUs) : null,
      timesyncUs: plan.timesync === undefined ? null : median((one) => one.timesyncUs),
      ofChrony,
      load: median((one) => one.load),
    });
  }
  return measured;
}

/** Ours and chrony's side by side: what happens until they have settled does not count. */
async function play(plan: ClockPlan, { way }: Link, seed: number): Promise<Omit<Accuracy, 'link' | 'ofChrony'>> {
  const launcher = await launch(setup(plan, way, seed));
  const other: Chrony | undefined = plan.withChrony ? await chrony(way, seed) : undefined;
  const third = plan.timesync && (await timesync(plan.timesync, way, seed));
  try {
    const told: HistoryEvent[] = [];
    const begins = trueNow() + plan.settleSeconds * 1e6;
    const ends = begins + plan.seconds * 1e6;
    const [theirs, thirds] = await Promise.all([
      other && watched(() => other.errors(), begins, ends),
      third && watched(() => third.errors(), begins, ends),
      collect(launcher, told, ends),
    ]);
    return {
      ...judged(told, begins as TrueTime, ends as TrueTime),
      chronyUs: theirs === undefined ? null : mean(theirs.map(({ errorUs }) => Math.abs(errorUs))),
      chronyBoundUs: theirs === undefined ? null : mean(theirs.map(({ boundUs }) => boundUs)),
      timesyncUs: thirds === undefined ? null : mean(thirds.map(Math.abs)),
      load: loadavg()[0] ?? 0,
    };
  } finally {
    other?.stop();
    third?.stop();
    await launcher.stop();
  }
}

function setup({ clock, discipline, perSecond }: ClockPlan, way: Way | undefined, seed: number) {
  const samples = String(Math.round(perSecond * periodSeconds));
  // An empty variable is one that is not set, whatever the shell has.
  const env = {
    ...{ ELECTION: 'bully', SETTLE_MS: '', CLOCK_PERIOD_MS: '', TUNING: '', DISCIPLINE: discipline },
    ...{ CRISTIAN_SAMPLES: samples, BERKELEY_PROBES: clock === 'berkeley' ? samples : '' },
    LINKS: way === undefined || way.out === way.back ? '' : `delay master:all ${formatDelay(way.back)}`,
  };
  const linkDelay = way === undefined ? 'none' : formatDelay(way.out);
  return { nodes, clock, mutex: 'off', linkDelay, linkLoss: 0, seed, env, ports: { base: 0, console: 0 } } as const;
}

async function watched<T>(errors: () => readonly T[] | Promise<readonly T[]>, begins: number, ends: number): Promise<readonly T[]> {
  const found: T[] = [];
  while (trueNow() < ends) {
    const began = performance.now();
    if (trueNow() >= begins) found.push(...(await errors()));
    await passed(Math.max(1, everyMs - (performance.now() - began)));
  }
  return found;
}

/** The console forgets what is old, so it is asked as it goes; on a busy machine it may not answer now and then, and is asked again. */
async function collect({ consoleUrl, place }: Launcher, told: HistoryEvent[], until: number): Promise<void> {
  for (let newest = 0, last = false; ; last = trueNow() > until) {
    const events = await fetchHistory({ consoleUrl, token: place.token }, newest).catch((error: unknown) => {
      if (!(error instanceof Silence)) throw error;
    });
    newest = events?.at(-1)?.seq ?? newest;
    for (const event of events ?? []) if (event.kind === 'clock.line' || event.kind === 'message.sent') told.push(event);
    if (last && events !== undefined) return;
    await passed(fetchEveryMs);
  }
}

type Line = HistoryEvent & ClockLine;

type Ours = Omit<Accuracy, 'link' | 'chronyUs' | 'chronyBoundUs' | 'timesyncUs' | 'ofChrony' | 'load'>;

/** What the clocks that follow were off, and claimed, at regular instants. */
export function judged(events: readonly HistoryEvent[], from: TrueTime, to: TrueTime): Ours {
  const lines = Map.groupBy(
    events.filter((event): event is Line => event.kind === 'clock.line').toSorted((a, b) => a.trueUs - b.trueUs),
    ({ node }) => node,
  );
  const [errors, bounds, steady, held] = [[] as number[], [] as number[], [] as number[], [] as boolean[]];
  for (let at = from; at < to; at = later(at, milliseconds(everyMs))) {
    const inForce = new Map([...lines].map(([node, its]) => [node, its.findLast(({ trueUs }) => trueUs <= at)]));
    for (const [node, line] of inForce) {
      if (line === undefined || line.leader === null || line.leader === node) continue;
      const clock = clockAt(line, inForce.get(line.leader), at);
      if (clock.trueOffsetUs !== null) errors.push(Math.abs(clock.trueOffsetUs));
      if (clock.boundUs !== null) bounds.push(clock.boundUs);
      if (clock.steadyUs !== undefined) steady.push(clock.steadyUs);
      held.push(holds(clock) ?? true);
    }
  }
  const asked = events.filter((e) => e.trueUs >= from && e.trueUs < to && e.kind === 'message.sent' && /request$|poll$/.test(e.message.kind));
  const followers = Math.max(1, new Set(asked.map((e) => (e.kind === 'message.sent' && e.message.kind === 'berkeley.poll' ? e.to : e.node))).size);
  return {
    meanUs: mean(errors),
    p95Us: errors.toSorted((a, b) => a - b)[Math.floor(errors.length * 0.95)] ?? Number.NaN,
    boundUs: mean(bounds),
    steadyUs: steady.length === 0 ? null : mean(steady),
    contained: held.filter(Boolean).length / held.length,
    exchangesPerSecond: asked.length / followers / ((to - from) / 1e6),
  };
}

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

export function clockTable(measured: readonly Accuracy[]): readonly string[] {
  const us = (value: number | null): string => (value === null ? '-' : `${value.toFixed(0)} us`);
  const rows = [
    ['link', 'mean error', '95 %', 'claimed', 'true', 'if steady', 'exchanges/s', 'chrony', 'claimed', 'of chrony', 'timesync', 'load'],
    ...measured.map((m) => [
      ...[m.link, us(m.meanUs), us(m.p95Us), us(m.boundUs), `${(100 * m.contained).toFixed(2)} %`, us(m.steadyUs), m.exchangesPerSecond.toFixed(1)],
      ...[us(m.chronyUs), us(m.chronyBoundUs), m.ofChrony?.toFixed(2) ?? '-', us(m.timesyncUs), m.load.toFixed(1)],
    ]),
  ];
  return formatTable(rows).map((line) => `  ${line}`);
}
