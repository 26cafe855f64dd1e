/** The numbers of the clocks: each one's present offset, its drift, and its rate correction. */

import type { ComponentChildren } from 'preact';
import type { Decision } from '../../../../shared/monitor/facts/episodes.ts';
import { isLeading } from '../../../../shared/monitor/frames/leaders.ts';
import type { NodeView, StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { type PresentOffsets, presentOffsetsOf } from '../../../../shared/monitor/frames/present-offsets.ts';
import { formatPpm, formatSigned } from '../../../../shared/monitor/sentences/format.ts';
import { Picture } from '../../components/pictures/picture.tsx';
import { Crown } from '../../components/widgets/icons.tsx';
import { minuteUs } from '../../data/analysis/last-minute.ts';
import { clocks, store } from '../../data/state/model.ts';
import { describeDrift, describeFastestDrift, describeRateCorrection, explainCorrections } from './drift-sentences.ts';
import { StepThroughCorrection } from './step-through.tsx';

/** With more clocks, a row has only one line. With still more, the page scrolls. */
const maxRows = { ofTwoLines: 7, onScreen: 12 };

interface Props {
  readonly state: StateView;
  readonly algorithm: string;
  /** The algorithm's corrections of the last minute. */
  readonly corrections: readonly Decision[];
  /** The links to the other pictures. */
  readonly children: ComponentChildren;
}

export function DriftPicture({ state, algorithm, corrections, children }: Props) {
  const spanUs = Math.min(minuteUs, 3 * state.clockLimits.periodUs);
  const recent = corrections.filter(({ event }) => event.trueUs > store.shownUs() - spanUs);
  const offsets = presentOffsetsOf(state);
  const { length } = clocks.value;
  return (
    <Picture
      name="drift"
      title={describeFastestDrift(state)}
      sentence="No other clock drifts faster. A clock that is ahead has a positive offset."
      button={<StepThroughCorrection decision={corrections.at(-1)} />}
    >
      <div class={`drawing ${length > maxRows.ofTwoLines ? 'many' : ''} ${length > maxRows.onScreen ? 'is-tall' : ''}`}>
        <table>
          <thead>
            <tr>
              <th scope="col">clock</th>
              <th scope="col">
                true offset <small>from {offsets.leader?.name ?? 'the mean'}</small>
              </th>
              <th scope="col">
                drift <small>from true time</small>
              </th>
              <th scope="col">
                rate correction <small>continuous</small>
              </th>
            </tr>
          </thead>
          <tbody>
            {clocks.value.map(({ id, name, hue }) => {
              const node = state.nodes.find((one) => one.id === id);
              return (
                <tr key={id} class={`hue-${hue}`}>
                  <th scope="row">
                    <span data-node={name}>{name}</span> {isLeading(node) && <Crown />}
                  </th>
                  <Numbers node={node} offsets={offsets} />
                </tr>
              );
            })}
          </tbody>
        </table>
      </div>
      <div class="reason">
        {explainCorrections(state, algorithm, recent, spanUs).map((text, i) => (
          <p key={i}>{text}</p>
        ))}
      </div>
      {children}
    </Picture>
  );
}

/** The second line of a cell has the number as `lockstep status` or a metric gives it. */
function Numbers({
  node,
  offsets: { leader, offsetsUs },
}: {
  readonly node: NodeView | undefined;
  readonly offsets: PresentOffsets;
}) {
  if (node?.clock.driftPpm == null)
    return (
      <td class="soft" colSpan={3}>
        {node === undefined || node.up ? 'unknown' : node.state} <small />
      </td>
    );
  // Both lines of a cell must follow from the same rounded number.
  const driftPpm = Math.round(node.clock.driftPpm);
  const frequencyPpm = node.clock.frequencyPpm && Math.round(node.clock.frequencyPpm);
  return (
    <>
      <td>
        <strong>{formatSigned(offsetsUs.get(node.id))}</strong> <small>{node === leader && 'the leader'}</small>
      </td>
      <td>
        {describeDrift(driftPpm)} <small>{driftPpm !== 0 && formatPpm(driftPpm)}</small>
      </td>
      <td>
        {frequencyPpm === undefined ? 'unknown' : describeRateCorrection(frequencyPpm)}{' '}
        <small>{frequencyPpm ? formatPpm(frequencyPpm) : ''}</small>
      </td>
    </>
  );
}
