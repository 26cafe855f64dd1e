/** Bars of the last minute, a line for each member: who led, or who was inside. Where two were at once, that part is red. */

import { overlapsOf } from '../../analysis/overlaps.ts';
import type { BarKind } from '../../history/lanes.ts';
import { east, everybody, store } from '../../state/model.ts';
import { useInstant } from '../../state/use-playhead.ts';
import { timeOfDay } from '../../text/format.ts';

const lastsUs = 60_000_000;

interface RibbonsProps {
  readonly label: string;
  readonly kinds: readonly BarKind[];
  /** What only one may be at a time. */
  readonly exclusive: BarKind;
}

export function Ribbons({ label, kinds, exclusive }: RibbonsProps) {
  const toUs = useInstant();
  const fromUs = toUs - lastsUs;
  const part = (us: number): number => (100 * (Math.min(toUs, Math.max(fromUs, us)) - fromUs)) / lastsUs;
  const place = (bar: { readonly fromUs: number; readonly toUs: number }) => ({
    x: part(bar.fromUs),
    y: 1,
    width: Math.max(0.12, part(bar.toUs) - part(bar.fromUs)),
    height: 8,
  });
  const wallUs = store.hello.value?.wallUs ?? 0;
  const members = everybody.value.filter(({ role }) => role === 'member');
  const lanes = members.map(({ id }) => kinds.flatMap((kind) => store.lanes.between(id, kind, fromUs, toUs)));
  const rivals = lanes.flat().filter(({ kind }) => kind === exclusive);
  return (
    <figure class="ribbons" aria-label={label}>
      {members.map(({ name, hue }, i) => (
        <div key={name} class={`ribbon hue-${hue}`}>
          <span>{name}</span>
          <svg viewBox="0 0 100 10" preserveAspectRatio="none" role="img" aria-label={`${name}: ${lanes[i]?.length} in the last minute`}>
            {lanes[i]?.map((bar) => (
              <g key={`${bar.kind} ${bar.fromUs}`}>
                <rect class={bar.kind} {...place(bar)}>
                  <title>{`${timeOfDay(wallUs + bar.fromUs, east())} ${bar.label}`}</title>
                </rect>
                {bar.kind === exclusive && overlapsOf(bar, rivals).map((both) => <rect key={both.fromUs} class="overlap" {...place(both)} />)}
              </g>
            ))}
          </svg>
        </div>
      ))}
      <figcaption>
        <span>−60 s</span>
        <span>−30 s</span>
        <span>{timeOfDay(wallUs + toUs, east()).slice(0, 8)}</span>
      </figcaption>
    </figure>
  );
}
