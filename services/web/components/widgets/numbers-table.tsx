/** The data of the clock charts as an accessible table, updated once a second. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { StateView } from '../../../console/protocol/live-frames.ts';
import { everyInterval } from '../../state/animation.ts';
import { clocks, store } from '../../state/model.ts';
import * as format from '../../text/format.ts';

export function NumbersTable() {
  const state = useSignal<StateView | undefined>(store.shown.peek());
  useEffect(
    () =>
      everyInterval(1_000, () => {
        state.value = store.shown.peek();
      }),
    [],
  );

  return (
    <section class="panel numbers" aria-labelledby="numbers-title">
      <div class="panel-head">
        <h2 id="numbers-title">
          Numbers <span class="soft">once a second</span>
        </h2>
      </div>
      <section class="scroll" tabIndex={0} aria-labelledby="numbers-title">
        <table>
          <thead>
            <tr>
              <th scope="col">clock</th>
              <th scope="col">error</th>
              <th scope="col">offset</th>
              <th scope="col">true offset</th>
              <th scope="col">bound</th>
              <th scope="col">status</th>
            </tr>
          </thead>
          <tbody>
            {clocks.value.map(({ name }) => {
              const view = state.value?.nodes.find((n) => n.name === name);
              const clock = view?.up ? view.clock : undefined;
              return (
                <tr key={name}>
                  <th scope="row">{name}</th>
                  <td>{format.formatSigned(clock?.errorUs)}</td>
                  <td>{format.formatSigned(clock?.offsetUs)}</td>
                  <td>{format.formatSigned(clock?.trueOffsetUs)}</td>
                  <td>{format.formatErrorBound(clock?.boundUs)}</td>
                  <td>{clock?.status ?? 'down'}</td>
                </tr>
              );
            })}
          </tbody>
        </table>
      </section>
    </section>
  );
}
