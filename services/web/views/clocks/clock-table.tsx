/** One row for each clock: its state, its true error, and its offset from the leader. */

import { isLeading } from '../../../../shared/monitor/frames/leaders.ts';
import type { NodeView } from '../../../../shared/monitor/frames/live-frames.ts';
import {
  formatEstimate,
  formatPpm,
  formatSigned,
  formatTrueOffset,
} from '../../../../shared/monitor/sentences/format.ts';
import { Crown, StatusIcon } from '../../components/widgets/icons.tsx';
import { NodeId } from '../../components/widgets/node-id.tsx';
import { Term } from '../../components/widgets/term.tsx';
import { clocks, store, timeOfDay } from '../../data/state/model.ts';
import { clockStateOf, stateWords } from '../../text/states.ts';

const tones = {
  synchronized: 'good',
  'catching-up': 'warn',
  'free-running': 'warn',
  disrupted: 'warn',
  unknown: 'plain',
  starting: 'plain',
  paused: 'bad',
  unreachable: 'bad',
  down: 'gone',
} as const;

export const ClockTable = () => (
  <section class="panel clocks scroll" tabIndex={0} aria-label="Clocks">
    <table>
      <thead>
        <tr>
          <th scope="col">clock</th>
          <th scope="col">state</th>
          <th scope="col">
            <Term name="true offset" />
          </th>
          <th scope="col">
            estimated <Term name="offset" /> ± <Term name="error bound">bound</Term>
          </th>
          <th scope="col">reading</th>
          <th scope="col">
            <Term name="error" />
          </th>
          <th scope="col">
            <Term name="drift" />
          </th>
        </tr>
      </thead>
      <tbody>
        {clocks.value.map(({ name, hue }) => {
          const node = store.shown.value?.nodes.find((one) => one.name === name);
          return node && <ClockRow key={name} node={node} hue={hue} />;
        })}
      </tbody>
    </table>
  </section>
);

function ClockRow({ node, hue }: { readonly node: NodeView; readonly hue: number }) {
  const { id, name, role } = node;
  const clock = node.up ? node.clock : undefined;
  const state = clockStateOf(node, store.shown.value);
  return (
    <tr class={`hue-${hue}`}>
      <th scope="row">
        {role === 'member' && <NodeId id={id} />}
        <button type="button" aria-pressed={store.selected.value === name} onClick={() => (store.chosen.value = name)}>
          {name}
          {isLeading(node) && <span class="unseen">, the leader</span>}
        </button>
        {isLeading(node) && <Crown />}
      </th>
      <td class={`standing ${tones[state]}`} title={clock?.why ?? undefined}>
        <StatusIcon tone={tones[state]} /> {stateWords[state]}
      </td>
      <td>{formatTrueOffset(clock)}</td>
      <td>{formatEstimate(clock)}</td>
      <td class="reading">{clock?.clockUs == null ? '–' : timeOfDay(clock.clockUs)}</td>
      <td class="error">{formatSigned(clock?.errorUs)}</td>
      <td>{formatPpm(clock?.driftPpm)}</td>
    </tr>
  );
}
