/**
 * A timeline of the last minute with a row for each member that has bars, for leadership or critical sections.
 */

import { overlapsOf } from '../../data/analysis/overlaps.ts';
import type { Bar, BarKind } from '../../data/history/lanes.ts';
import { allNodes, store, timeOfDay } from '../../data/state/model.ts';
import { useInstant } from '../../data/state/use-playhead.ts';
import { KeyItem } from '../pictures/key.tsx';
import { NodeId } from '../widgets/node-id.tsx';

const windowUs = 60_000_000;
/** About one pixel, in percent. */
const minWidth = 0.12;

interface BarTimelineProps {
  readonly kinds: readonly BarKind[];
  /** The kind of bar that only one member may have at a time. */
  readonly exclusive: BarKind;
}

export function BarTimeline({ kinds, exclusive }: BarTimelineProps) {
  const toUs = useInstant();
  const fromUs = toUs - windowUs;
  const toPercent = (us: number): number => (100 * (Math.min(toUs, Math.max(fromUs, us)) - fromUs)) / windowUs;
  const rectOf = (bar: { readonly fromUs: number; readonly toUs: number }) => ({
    x: toPercent(bar.fromUs),
    y: 1,
    width: Math.max(minWidth, toPercent(bar.toUs) - toPercent(bar.fromUs)),
    height: 8,
  });
  const members = allNodes.value.filter(({ role }) => role === 'member');
  const lanes = members.map(({ id }) => kinds.flatMap((kind) => store.lanes.claimsBetween(id, kind, fromUs, toUs)));
  const exclusiveBars = lanes.flat().filter(({ kind }) => kind === exclusive);
  // Two nodes lead for a moment whenever one takes over from the other. That moment is not enlarged.
  const drawnOverlapsOf = (bar: Bar) =>
    overlapsOf(bar, exclusiveBars).filter((one) => exclusive !== 'leads' || rectOf(one).width > minWidth);
  const rivals = exclusive === 'leads' ? exclusiveBars.filter((bar) => drawnOverlapsOf(bar).length > 0) : [];
  const silenceOf = (bar: Bar) => (bar.kind === 'leads' ? store.lanes.silenceAt(bar.node, bar.fromUs) : undefined);
  const silence = exclusiveBars.map(silenceOf).findLast((state) => state !== undefined);
  return (
    <figure class="ribbons" aria-label="The last minute">
      {members.map(
        ({ id, name, hue }, i) =>
          lanes[i]?.length !== 0 && (
            <div key={name} class={`ribbon hue-${hue}`}>
              <span>
                <NodeId id={id} /> {name}
              </span>
              <svg
                viewBox="0 0 100 10"
                preserveAspectRatio="none"
                role="img"
                aria-label={`${name}: ${lanes[i]?.length} in the last minute`}
              >
                {lanes[i]?.map((bar) => (
                  <g key={`${bar.kind} ${bar.fromUs}`} class={silenceOf(bar) && 'silent'}>
                    <rect class={bar.kind} {...rectOf(bar)}>
                      <title>{`${timeOfDay(bar.fromUs)} ${bar.label}`}</title>
                    </rect>
                    {bar.kind === exclusive &&
                      drawnOverlapsOf(bar).map((overlap) => (
                        <rect key={overlap.fromUs} class="overlap" {...rectOf(overlap)} />
                      ))}
                  </g>
                ))}
              </svg>
            </div>
          ),
      )}
      <figcaption>
        <span>60 s ago</span>
        {rivals.length > 0 || silence ? (
          <span class="key">
            {rivals.length > 0 && <KeyItem sample="overlap" text="two leaders" />}
            {silence && <KeyItem sample="wait" text={`pale: ${silence}`} />}
          </span>
        ) : (
          <span>30 s ago</span>
        )}
        <span>now</span>
      </figcaption>
    </figure>
  );
}
