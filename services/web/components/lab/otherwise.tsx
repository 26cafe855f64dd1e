/** The way from the live cluster to a simulated one like it, to which anything can be done, again and again. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { packed } from '../../simulation/experiment/address.ts';
import { alike } from '../../simulation/experiment/alike.ts';
import { store } from '../../state/model.ts';
import { Now } from '../panels/now.tsx';
import { Stage } from '../topology/stage.tsx';
import './lab.css';

export function Otherwise() {
  const address = useSignal('');
  const hello = store.hello.value;
  const state = store.shown.value;
  // Another one where something else runs, is up or in force, and not because a clock has ticked.
  const what = JSON.stringify([state?.setup, state?.faults, state?.nodes.map(({ up }) => up)]);
  useEffect(() => {
    if (hello === undefined || state === undefined) return;
    void packed(alike(hello, state)).then((text) => {
      address.value = `#run=${text}&view=lab`;
    });
  }, [what, hello]);
  return (
    <div class="with-stage lab">
      <Stage />
      <aside>
        <Now />
        <section class="panel bench" aria-labelledby="otherwise-title">
          <h3 id="otherwise-title">Try it otherwise</h3>
          <p>
            The same nodes, clocks and algorithms, simulated in this browser: there you can take back what you did, drop a single message, run it with
            another algorithm, and send the run to anyone. It is not a recording of the cluster here, which goes on.
          </p>
          <p>
            <a class="way" href={address.value} target="_blank" rel="noopener">
              Open it in the lab
            </a>
          </p>
        </section>
      </aside>
    </div>
  );
}
