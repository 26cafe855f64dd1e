/**
 * Measures how far followers' clocks are from their reference clock, for Lockstep, chronyd and the npm package
 * `timesync`. The three systems run at the same time, and all have the same link delays.
 *
 * Lockstep's errors are computed from its clock segments, which give each clock's true value at every instant. All
 * chronyd processes share the host's clock, so they do not drift apart. Lockstep's clocks do drift apart, because each
 * has its own simulated oscillator.
 */

import { loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { trueNow } from '../../services/common/clock.ts';
import { collectHistory } from '../../services/lab/runner/history-collector.ts';
import { clusterOf } from '../../services/launcher/cluster.ts';
import { launch } from '../../services/launcher/launcher.ts';
import { formatTable } from '../../shared/core/text/table.ts';
import { later, milliseconds, type TrueTime } from '../../shared/core/time.ts';
import { type Delay, formatDelay, uniformDelay } from '../../shared/runtime/faults/delay.ts';
import type { HistoryEvent } from '../../shared/runtime/history.ts';
import { type ClockSegment, clockAt, isWithinBound } from '../../shared/runtime/oracle.ts';
import { type Chrony, startChrony } from './chronyd.ts';
import type { LinkDelays } from './relay.ts';
import type { BenchObserver } from './subject.ts';
import { summariseTimes } from './summary.ts';
import { startTimesync, type TimesyncPackage } from './timesync.ts';

export interface ClockPlan {
  readonly clock: 'cristian' | 'berkeley';
  readonly discipline: string;
  /** Exchanges per second of each Lockstep client. A chrony client makes one. */
  readonly perSecond: number;
  readonly links: readonly BenchLink[];
  readonly runs: number;
  readonly settleSeconds: number;
  readonly seconds: number;
  readonly seed: number;
  readonly withChrony: boolean;
  readonly timesync: TimesyncPackage | undefined;
}

/** `delays` is `undefined` for a link with no added delay. */
export interface BenchLink {
  readonly name: string;
  readonly delays: LinkDelays | undefined;
}

/** A link with the same delay in both directions. */
export const symmetricLink = (delay: Delay): BenchLink => ({
  name: formatDelay(delay),
  delays: { out: delay, back: delay },
});
export const directLink: BenchLink = { name: 'none', delays: undefined };
/**
 * The return path is 10 ms slower than the outward path. No algorithm can detect this, so every follower's clock is
 * wrong by 5 ms.
 */
export const asymmetricLink: BenchLink = {
  name: 'asymmetric',
  delays: {
    out: uniformDelay(milliseconds(0), milliseconds(10)),
    back: uniformDelay(milliseconds(10), milliseconds(20)),
  },
};

export interface Accuracy {
  readonly link: string;
  /** The number of runs. It is lower than planned if the benchmark was interrupted. */
  readonly runs: number;
  /**
   * Medians over the runs, in microseconds: the mean error, the 95th percentile of the error, and the mean error bound.
   */
  readonly meanUs: number;
  readonly p95Us: number;
  readonly boundUs: number;
  /**
   * The mean of the error bounds that assume a constant drift rate, which are narrower than those in `boundUs`. `null`
   * if there were none.
   */
  readonly steadyUs: number | null;
  /** The fraction of error bounds that contained the true offset. */
  readonly contained: number;
  readonly exchangesPerSecond: number;
  readonly chronyUs: number | null;
  readonly chronyBoundUs: number | null;
  readonly timesyncUs: number | null;
  /** Lockstep's mean error divided by chrony's. */
  readonly ofChrony: number | null;
  readonly load: number;
}

const nodes = clusterOf().filter(({ role }) => role !== 'ledger');
const sampleIntervalMs = 250;
/** Time for the last events to reach the console. */
const deliveryMs = 500;
const periodSeconds = 2;

type RunAccuracy = Omit<Accuracy, 'link' | 'runs' | 'ofChrony'>;

export async function runClockBench(
  plan: ClockPlan,
  observer: BenchObserver<readonly Accuracy[]>,
): Promise<readonly Accuracy[]> {
  const measured: Accuracy[] = [];
  for (const link of plan.links) {
    const runs: RunAccuracy[] = [];
    for (let run = 0; run < plan.runs; run++) {
      observer.show(
        `link ${measured.length + 1} of ${plan.links.length}, run ${run + 1} of ${plan.runs}: ${link.name}`,
      );
      runs.push(await measureRun(plan, link, plan.seed + run));
      observer.update([...measured, summariseRuns(plan, link, runs)]);
    }
    measured.push(summariseRuns(plan, link, runs));
  }
  return measured;
}

function summariseRuns(plan: ClockPlan, link: BenchLink, runs: readonly RunAccuracy[]): Accuracy {
  const median = (of: (result: RunAccuracy) => number | null): number =>
    summariseTimes(runs.map((result) => of(result) ?? Number.NaN)).medianMs;
  return {
    link: link.name,
    runs: runs.length,
    meanUs: median((result) => result.meanUs),
    p95Us: median((result) => result.p95Us),
    boundUs: median((result) => result.boundUs),
    steadyUs: runs.some(({ steadyUs }) => steadyUs === null) ? null : median((result) => result.steadyUs),
    contained: Math.min(...runs.map(({ contained }) => contained)),
    exchangesPerSecond: median((result) => result.exchangesPerSecond),
    chronyUs: plan.withChrony ? median((result) => result.chronyUs) : null,
    chronyBoundUs: plan.withChrony ? median((result) => result.chronyBoundUs) : null,
    timesyncUs: plan.timesync === undefined ? null : median((result) => result.timesyncUs),
    ofChrony: plan.withChrony ? median((result) => result.meanUs / (result.chronyUs ?? Number.NaN)) : null,
    load: median((result) => result.load),
  };
}

/** Runs all systems at the same time. The first `settleSeconds`, in which the clocks converge, are not measured. */
async function measureRun(plan: ClockPlan, { delays }: BenchLink, seed: number): Promise<RunAccuracy> {
  const launcher = await launch(launchOptions(plan, delays, seed));
  const chronyDaemons: Chrony | undefined = plan.withChrony ? await startChrony(delays, seed) : undefined;
  const timesyncClients = plan.timesync && (await startTimesync(plan.timesync, delays, seed));
  const history: HistoryEvent[] = [];
  const collector = collectHistory({ consoleUrl: launcher.consoleUrl, token: launcher.workspace.token }, (event) => {
    if (event.kind === 'clock.line' || event.kind === 'message.sent') history.push(event);
  });
  try {
    const startUs = trueNow() + plan.settleSeconds * 1e6;
    const endUs = startUs + plan.seconds * 1e6;
    const [chronyErrors, timesyncErrors] = await Promise.all([
      chronyDaemons && sampleErrors(() => chronyDaemons.errors(), startUs, endUs),
      timesyncClients && sampleErrors(() => timesyncClients.errors(), startUs, endUs),
      sleep((endUs - trueNow()) / 1_000 + deliveryMs),
    ]);
    await collector.finish();
    return {
      ...measureAccuracy(history, startUs as TrueTime, endUs as TrueTime),
      chronyUs: chronyErrors === undefined ? null : mean(chronyErrors.map(({ errorUs }) => Math.abs(errorUs))),
      chronyBoundUs: chronyErrors === undefined ? null : mean(chronyErrors.map(({ boundUs }) => boundUs)),
      timesyncUs: timesyncErrors === undefined ? null : mean(timesyncErrors.map(Math.abs)),
      load: loadavg()[0] ?? 0,
    };
  } finally {
    collector.stop();
    chronyDaemons?.stop();
    timesyncClients?.stop();
    await launcher.stop();
  }
}

function launchOptions({ clock, discipline, perSecond }: ClockPlan, delays: LinkDelays | undefined, seed: number) {
  const samples = String(Math.round(perSecond * periodSeconds));
  // An empty value overrides a value from the user's shell, and counts as unset.
  const env = {
    ...{ ELECTION: 'bully', DRIFTS: 'real', SETTLE_MS: '', CLOCK_PERIOD_MS: '', TUNING: '', DISCIPLINE: discipline },
    ...{ CRISTIAN_SAMPLES: samples, BERKELEY_PROBES: clock === 'berkeley' ? samples : '' },
    LINKS: delays === undefined || delays.out === delays.back ? '' : `delay master:all ${formatDelay(delays.back)}`,
    LINK_DELAY: delays === undefined ? 'none' : formatDelay(delays.out),
    LINK_LOSS: '0',
  };
  return { nodes, clock, mutex: 'off', seed, env, ports: { base: 0, console: 0 } } as const;
}

async function sampleErrors<T>(
  errors: () => readonly T[] | Promise<readonly T[]>,
  startUs: number,
  endUs: number,
): Promise<readonly T[]> {
  const samples: T[] = [];
  while (trueNow() < endUs) {
    const began = performance.now();
    if (trueNow() >= startUs) samples.push(...(await errors()));
    await sleep(Math.max(1, sampleIntervalMs - (performance.now() - began)));
  }
  return samples;
}

type SegmentEvent = HistoryEvent & ClockSegment;

type LockstepAccuracy = Omit<RunAccuracy, 'chronyUs' | 'chronyBoundUs' | 'timesyncUs' | 'load'>;

/** Samples the followers' errors and error bounds at regular intervals. */
export function measureAccuracy(events: readonly HistoryEvent[], from: TrueTime, to: TrueTime): LockstepAccuracy {
  const segments = Map.groupBy(
    events
      .filter((event): event is SegmentEvent => event.kind === 'clock.line')
      .toSorted((a, b) => a.trueUs - b.trueUs),
    ({ node }) => node,
  );
  const errors = [] as number[];
  const bounds = [] as number[];
  const steady = [] as number[];
  const contained = [] as boolean[];
  for (let at = from; at < to; at = later(at, milliseconds(sampleIntervalMs))) {
    const current = new Map(
      [...segments].map(([node, nodeSegments]) => [node, nodeSegments.findLast(({ trueUs }) => trueUs <= at)]),
    );
    for (const [node, segment] of current) {
      if (segment === undefined || segment.leader === null || segment.leader === node) continue;
      const clock = clockAt(segment, current.get(segment.leader), at);
      if (clock.trueOffsetFromLeaderUs !== null) errors.push(Math.abs(clock.trueOffsetFromLeaderUs));
      if (clock.boundUs !== null) bounds.push(clock.boundUs);
      if (clock.steadyUs !== undefined) steady.push(clock.steadyUs);
      contained.push(isWithinBound(clock) ?? true);
    }
  }
  const requests = events.filter(
    (e) => e.trueUs >= from && e.trueUs < to && e.kind === 'message.sent' && /request$|poll$/.test(e.message.kind),
  );
  const followers = Math.max(
    1,
    new Set(requests.map((e) => (e.kind === 'message.sent' && e.message.kind === 'berkeley.poll' ? e.to : e.node)))
      .size,
  );
  return {
    meanUs: mean(errors),
    p95Us: errors.toSorted((a, b) => a - b)[Math.floor(errors.length * 0.95)] ?? Number.NaN,
    boundUs: mean(bounds),
    steadyUs: steady.length === 0 ? null : mean(steady),
    contained: contained.filter(Boolean).length / contained.length,
    exchangesPerSecond: requests.length / followers / ((to - from) / 1e6),
  };
}

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

export function formatClockTable(measured: readonly Accuracy[]): readonly string[] {
  const us = (value: number | null): string => (value === null ? '-' : `${value.toFixed(0)} us`);
  const rows = [
    [
      'link',
      'mean error',
      'p95',
      'bound',
      'contained',
      'if steady',
      'exchanges/s',
      'chrony',
      'bound',
      'vs chrony',
      'timesync',
      'load',
    ],
    ...measured.map((m) => [
      ...[
        m.link,
        us(m.meanUs),
        us(m.p95Us),
        us(m.boundUs),
        `${(100 * m.contained).toFixed(2)} %`,
        us(m.steadyUs),
        m.exchangesPerSecond.toFixed(1),
      ],
      ...[us(m.chronyUs), us(m.chronyBoundUs), m.ofChrony?.toFixed(2) ?? '-', us(m.timesyncUs), m.load.toFixed(1)],
    ]),
  ];
  return formatTable(rows).map((line) => `  ${line}`);
}
