/**
 * How the selected clock follows its leader: the exchanges of the last minute around the line that it is run along, how its errors are spread
 * inside its claim, and how steadily it runs.
 */

import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import {
  allanOf,
  type Deviation,
  type Dot,
  type Drifts,
  type Histogram,
  histogramOf,
  type Rates,
  ratesOf,
  type Strip,
  stripOf,
  uncorrected,
} from '../../analysis/following.ts';
import { isLeading } from '../../analysis/standing.ts';
import { newest, window } from '../../history/ring.ts';
import { clocks, store } from '../../state/model.ts';
import { every } from '../../state/motion.ts';
import * as format from '../../text/format.ts';
import './following.css';

const everyMs = 2_000;
const bins = 41;
const minuteUs = 60e6;
/** The width and height of each picture, in its own units. */
const [wide, high] = [320, 150];

interface Pictures {
  readonly strip: Strip | undefined;
  readonly rates: Rates | undefined;
  readonly histogram: Histogram | undefined;
  /** Of the clock, and of its crystal alone. */
  readonly allan: readonly Deviation[];
  readonly raw: readonly Deviation[];
}
const none: Pictures = { strip: undefined, rates: undefined, histogram: undefined, allan: [], raw: [] };

/** What is known at the playhead. Lines are laid every two seconds, and so are the pictures. */
function pictures(): Pictures {
  const name = store.selected.peek();
  const state = store.shown.peek();
  const node = state?.nodes.find((n) => n.name === name);
  const leader = state?.nodes.find((n) => n.name === node?.leader);
  const atUs = store.shownUs();
  const told = store.events.between(atUs - 2 * minuteUs, atUs);
  const drifts = driftsOf(name, node?.leader ?? undefined, atUs);
  const { ring } = store.history();
  const { times, curves } = window(
    ring,
    Math.min(atUs, newest(ring)) - minuteUs,
    name === undefined ? [] : [store.column(name, 'deviation'), store.column(name, 'error')],
  );
  const [deviations = [], errors = []] = curves.map((curve) => curve.flatMap((ms) => (ms === null ? [] : [ms * 1_000])));
  const everyS = ((times.at(-1) ?? 0) - (times[0] ?? 0)) / 1e6 / Math.max(1, times.length - 1);
  return {
    strip: node && leader && stripOf(told, node.id, leader.id),
    rates: node && leader && ratesOf(told, node.id, leader.id, drifts, atUs),
    histogram: histogramOf(deviations, bins),
    allan: everyS > 0 ? allanOf(errors, everyS) : [],
    raw: allanOf(uncorrected(minuteOf(drifts, atUs), everySOf(drifts)), everySOf(drifts)),
  };
}

/** The true rates of both crystals while each of the two was up. */
function driftsOf(name: string | undefined, leader: string | undefined, atUs: number): readonly Drifts[] {
  return store.moments.between(atUs - 2 * minuteUs, atUs).flatMap(({ atUs, state: { nodes } }) => {
    const [own, leaders] = [name, leader].map((each) => nodes.find((n) => n.name === each)?.clock.driftPpm ?? undefined);
    return own === undefined || leaders === undefined ? [] : [{ atUs, own, leaders }];
  });
}
const minuteOf = (drifts: readonly Drifts[], atUs: number): readonly number[] =>
  drifts.filter((each) => each.atUs >= atUs - minuteUs).map(({ own }) => own);
const everySOf = (drifts: readonly Drifts[]): number => ((drifts.at(-1)?.atUs ?? 0) - (drifts[0]?.atUs ?? 0)) / 1e6 / Math.max(1, drifts.length - 1);

export function Following() {
  const shown = useSignal<Pictures>(none);
  const selected = store.selected.value;
  useEffect(() => {
    const renew = (): void => {
      shown.value = pictures();
    };
    renew();
    return every(everyMs, renew);
  }, [selected]);

  const { strip, rates, histogram, allan, raw } = shown.value;
  const hue = clocks.value.find((n) => n.name === selected)?.hue ?? 1;
  const leads = isLeading(store.shown.value?.nodes.find((n) => n.name === selected));
  return (
    <section class={`panel following hue-${hue}`} aria-labelledby="following-title">
      <div class="panel-head">
        <h2 id="following-title">
          How {selected ?? '–'} follows <span class="soft">{leads ? 'it leads, and follows nobody' : 'the last minute'}</span>
        </h2>
      </div>
      <div class="figures">
        <StripFigure strip={strip} />
        <RatesFigure rates={rates} />
        <HistogramFigure histogram={histogram} boundUs={boundOf(selected)} />
        <AllanFigure allan={allan} raw={raw} />
      </div>
    </section>
  );
}

const boundOf = (name: string | undefined): number | null => store.shown.value?.nodes.find((n) => n.name === name)?.clock.boundUs ?? null;

function StripFigure({ strip }: { readonly strip: Strip | undefined }) {
  if (strip === undefined) return <Nothing says="No line is laid between this clock and its leader." />;
  const { above, below, marginUs, used, usedS, ratePpm } = strip;
  const usual = [...above, ...below].map(([, us]) => Math.abs(us)).toSorted((a, b) => a - b);
  const reach = Math.max(20, 1.5 * marginUs, 1.1 * (usual[Math.floor(usual.length * 0.95)] ?? 0));
  const longest = Math.max(10, ...above.map(([agoS]) => agoS));
  const x = (agoS: number): number => wide * (1 - agoS / longest);
  const y = (us: number): number => high * (0.5 - Math.max(-0.5, Math.min(0.5, us / (2 * reach))));
  const marks = (dots: readonly Dot[]): string => dots.map(([agoS, us]) => `M${x(agoS).toFixed(1)} ${y(us).toFixed(1)}h0`).join('');
  const says = `A line through ${used} exchanges of ${usedS.toFixed(0)} s, with ${format.span(marginUs)} free to both sides: the leader’s crystal gains ${ratePpm.toFixed(1)} ppm.`;
  return (
    <figure>
      <svg viewBox={`0 0 ${wide} ${high}`} role="img" aria-label={says}>
        <rect class="free" x={x(usedS)} width={wide - x(usedS)} y={y(marginUs)} height={y(-marginUs) - y(marginUs)} />
        <path class="line" d={`M${x(usedS)} ${y(0)}H${wide}`} />
        <path class="request" d={marks(above)} />
        <path class="reply" d={marks(below)} />
      </svg>
      <figcaption>{says} Requests lie above it by their delay, replies below.</figcaption>
    </figure>
  );
}

function RatesFigure({ rates }: { readonly rates: Rates | undefined }) {
  const newest = rates?.estimated.at(-1);
  if (rates === undefined || newest === undefined) return <Nothing says="No rate is estimated between this clock and its leader." />;
  const all = [...rates.estimated, ...rates.true];
  const [least, most] = [Math.min(...all.map(([, ppm]) => ppm)), Math.max(...all.map(([, ppm]) => ppm))];
  const [middle, reach] = [(least + most) / 2, Math.max(5, 0.6 * (most - least))];
  const longest = Math.max(10, ...all.map(([agoS]) => agoS));
  const x = (agoS: number): string => (wide * (1 - agoS / longest)).toFixed(1);
  const y = (ppm: number): string => (high * (0.5 - (ppm - middle) / (2 * reach))).toFixed(1);
  const path = (dots: readonly Dot[]): string => dots.map(([agoS, ppm], i) => `${i === 0 ? 'M' : 'L'}${x(agoS)} ${y(ppm)}`).join('');
  const truth = rates.true.at(-1)?.[1];
  const bends = rates.bendsS.length === 0 ? '' : ` The line bent ${rates.bendsS.length === 1 ? 'once' : `${rates.bendsS.length} times`}.`;
  const says = `The leader’s crystal gains ${newest[1].toFixed(1)} ppm by the line${truth === undefined ? '' : `, and ${truth.toFixed(1)} in truth`}.${bends}`;
  return (
    <figure>
      <svg viewBox={`0 0 ${wide} ${high}`} role="img" aria-label={says}>
        {rates.bendsS.map((agoS) => (
          <path key={agoS} class="guide" d={`M${x(agoS)} 0V${high}`} />
        ))}
        <path class="true" d={path(rates.true)} />
        <path class="line" d={path(rates.estimated)} />
      </svg>
      <figcaption>{says} Dashed: the truth.</figcaption>
    </figure>
  );
}

function HistogramFigure({ histogram, boundUs }: { readonly histogram: Histogram | undefined; readonly boundUs: number | null }) {
  if (histogram === undefined) return <Nothing says="It claims nothing that could be compared with the truth." />;
  const { shares, fromUs } = histogram;
  const most = Math.max(...shares);
  const claim = boundUs === null ? '' : ` Its claim is ${format.bound(boundUs)}, ${Math.max(1, Math.round(boundUs / -fromUs))} times as wide.`;
  const says = `What it estimates was off by up to ${format.span(-fromUs)}, to either side.${claim}`;
  return (
    <figure>
      <svg viewBox={`0 0 ${wide} ${high}`} role="img" aria-label={says}>
        {shares.map((share, i) => (
          <rect
            key={i}
            class="share"
            x={(i * wide) / shares.length + 0.5}
            width={wide / shares.length - 1}
            y={high * (1 - share / most)}
            height={(high * share) / most}
          />
        ))}
        <path class="line" d={`M${wide / 2} 0V${high}`} />
      </svg>
      <figcaption>{says}</figcaption>
    </figure>
  );
}

/** From a thousandth of a part per million to a thousand, over spans from a tenth of a second to a minute. */
const decades = { fromPpm: 1e-3, toPpm: 1e3, fromS: 0.1, toS: 60 };
/** What a crystal does whose rate wanders by 1 ppm in a second, and a clock that is read 10 us wrong each time, to either side. */
const guides: readonly (readonly [name: string, ppmAt: (tauS: number) => number])[] = [
  ['wander of 1 ppm', (tauS) => Math.sqrt(tauS / 3)],
  ['noise of 10 µs', (tauS) => (Math.sqrt(3) * 10) / tauS],
];

function AllanFigure({ allan, raw }: { readonly allan: readonly Deviation[]; readonly raw: readonly Deviation[] }) {
  const last = allan.at(-1);
  if (last === undefined) return <Nothing says="It was not heard for long enough to tell how steadily it runs." />;
  const part = (value: number, from: number, to: number): number => Math.max(0, Math.min(1, Math.log(value / from) / Math.log(to / from)));
  const x = (tauS: number): string => (wide * part(tauS, decades.fromS, decades.toS)).toFixed(1);
  const y = (ppm: number): string => (high * (1 - part(Math.max(ppm, decades.fromPpm), decades.fromPpm, decades.toPpm))).toFixed(1);
  const path = (all: readonly Deviation[]): string => all.map(({ tauS, ppm }, i) => `${i === 0 ? 'M' : 'L'}${x(tauS)} ${y(ppm)}`).join('');
  const says = `Allan deviation: over ${last.tauS.toFixed(0)} s its rate changes by ${last.ppm.toFixed(last.ppm < 1 ? 2 : 0)} ppm.`;
  return (
    <figure>
      <svg viewBox={`0 0 ${wide} ${high}`} role="img" aria-label={says}>
        {guides.map(([name, ppmAt]) => (
          <g key={name}>
            <path class="guide" d={path([decades.fromS, decades.toS].map((tauS) => ({ tauS, ppm: ppmAt(tauS) })))} />
            <text x="2" y={Number(y(ppmAt(decades.fromS))) - 3}>
              {name}
            </text>
          </g>
        ))}
        <path class="true" d={path(raw)} />
        <path class="line" d={path(allan)} />
      </svg>
      <figcaption>{says} Dashed: its crystal alone. Noise of readings falls with the span, the wander of a crystal rises.</figcaption>
    </figure>
  );
}

const Nothing = ({ says }: { readonly says: string }) => (
  <figure>
    <figcaption>{says}</figcaption>
  </figure>
);
