/** The picture of a step: a step diagram, a ring of nodes, or clocks on a number line or over time. */

import { projectorFontSize } from '../../../../shared/diagrams/in-groups.ts';
import { drawChart } from '../../../../shared/monitor/steps/clocks/draw-chart.ts';
import { drawRing } from '../../../../shared/monitor/steps/draw-ring.ts';
import type { ChartPicture, OffsetPicture, Picture } from '../../../../shared/monitor/steps/pictures.ts';
import { fitFontSize, GroupDiagram, largeFontSizeFor, StepDiagram } from '../widgets/step-diagram.tsx';
import { type Size, useSize } from '../widgets/use-size.ts';

const colour = (name: string): string => `var(--${name})`;

interface Props {
  readonly picture: Picture;
  readonly label: string;
  /** Set if the picture is one part of a view, and so may have small text. */
  readonly isPart?: boolean;
}

/** A narrower picture is on a phone, and not on a projector. In pixels. */
const minProjectorWidth = 800;
/** An enlarged chart keeps this height of its own, so that each clock's name has a row. */
const minZoomedHeight = 190;

export function LessonPicture({ picture, label, isPart = false }: Props) {
  const [box, size] = useSize<HTMLDivElement>();
  const minSize = isPart || size.width < minProjectorWidth ? 12 : projectorFontSize;
  const sizeFor = (lanes: number): number => Math.max(minSize, largeFontSizeFor(size, lanes));
  const chartZoom = Math.min(sizeFor(4) / 13, Math.max(1, size.height / minZoomedHeight));
  return (
    <div class="lesson-picture" ref={box}>
      {picture.kind === 'diagram' && (
        <StepDiagram
          diagram={picture}
          untilUs={picture.untilUs}
          label={label}
          fontSize={sizeFor(picture.lanes.length)}
        />
      )}
      {picture.kind === 'groups' && (
        <GroupDiagram
          picture={picture}
          label={label}
          fontSize={fitFontSize(picture, size.width, minSize, sizeFor(picture.diagram.lanes.length))}
        />
      )}
      {picture.kind === 'ring' && size.width > 0 && (
        <Markup svg={drawRing(picture, { ...size, fontSize: sizeFor(picture.nodes.length), colour, label })} />
      )}
      {picture.kind === 'offsets' && <Offsets {...picture} />}
      {picture.kind === 'chart' && <Chart picture={picture} size={size} zoom={chartZoom} />}
    </div>
  );
}

/** The markup escapes every text. */
const Markup = ({ svg }: { readonly svg: string }) => (
  <div style={{ position: 'absolute', inset: 0 }} dangerouslySetInnerHTML={{ __html: svg }} />
);

interface ChartProps {
  readonly picture: ChartPicture;
  readonly size: Size;
  /** Enlarges the lines and the labels. */
  readonly zoom: number;
}

function Chart({ picture, size, zoom }: ChartProps) {
  if (size.width === 0) return null;
  return <Markup svg={drawChart(picture, { width: size.width / zoom, height: size.height / zoom, colour })} />;
}

export function Offsets({ reference, heading, rows, mean, minRangeUs = 0 }: OffsetPicture) {
  const values = [
    -minRangeUs / 2,
    minRangeUs / 2,
    ...rows.flatMap(({ us, boundUs = 0 }) => [us - boundUs, us + boundUs]),
  ];
  const min = Math.min(...values);
  const max = Math.max(...values);
  const percentOf = (us: number): number => (max === min ? 50 : 3 + (94 * (us - min)) / (max - min));
  const at = (us: number) => ({ left: `${percentOf(us)}%` });
  /** A label is centred on its value, unless it would then leave the track. */
  const labelAt = (us: number) => ({
    ...at(us),
    translate: `clamp(${-percentOf(us)}cqw, -50%, ${100 - percentOf(us)}cqw - 100%)`,
  });
  const between = (a: number, b: number) => ({
    ...at(Math.min(a, b)),
    width: `${Math.abs(percentOf(a) - percentOf(b))}%`,
  });
  return (
    <div class="offsets">
      <span class="soft heading">{heading}</span>
      <p class="track">{mean && <strong style={labelAt(mean.us)}>{mean.text}</strong>}</p>
      {rows.map(({ label, hue, us, text, toUs, isUnderWay, boundUs, isLeftOut }) => (
        <div key={label} class={`row hue-${hue}`}>
          <strong data-node={label}>{label}</strong>
          <span>{text}</span>
          <p class="track">
            {boundUs !== undefined && <i class="band" style={between(us - boundUs, us + boundUs)} />}
            <i class="zero" style={at(0)} />
            {mean && <i class="mean" style={at(mean.us)} />}
            {toUs !== undefined && toUs !== us && (
              <i class={`move ${toUs < us ? 'back' : ''}`} style={between(us, toUs)} />
            )}
            <i class={`dot ${isLeftOut || (toUs !== undefined && !isUnderWay) ? 'hollow' : ''}`} style={at(us)} />
            {toUs !== undefined && !isUnderWay && <i class="dot" style={at(toUs)} />}
          </p>
        </div>
      ))}
      <p class="track soft">
        <span style={labelAt(0)}>0: {reference}</span>
      </p>
    </div>
  );
}
