/** What a viewer who is sent the bare address sees first: a cluster at work, and one button. */
import { useSignal } from '@preact/signals';
import { beginsUs, slow } from '../../simulation/experiment/front.ts';
import { edit } from '../../simulation/source.ts';
import { store } from '../../state/model.ts';
import { Now } from '../panels/now.tsx';
import { Stage } from '../topology/stage.tsx';
import { Guides } from './guide.tsx';
import './landing.css';

export const beginSlowly = (): void => store.playback.play(beginsUs, slow, performance.now());

export function Landing({ leave }: { readonly leave: () => void }) {
  const isCut = useSignal(false);
  const cut = (): void => {
    isCut.value = true;
    edit('partition kmc,mit,tapmi,ledger/sols,master 10s');
    store.playback.setSpeed(1, performance.now());
  };
  return (
    <main class="landing">
      <header>
        <h1>Lockstep</h1>
        <p>Five computers, simulated in this page, keep one time, follow one leader, and write one after the other.</p>
        <p class="soft">
          Each line is a message: about <b class="clock">clocks</b>, <b class="election">who leads</b>, <b class="lock">whose turn it is</b>, or{' '}
          <b class="ledger">to the ledger</b>.
        </p>
      </header>
      <Stage />
      <div class="act">
        {store.shown.value === undefined ? (
          // As high as what comes in its place, for the stage to keep its size.
          <section class="panel now">
            <p class="sentence">They are starting…</p>
          </section>
        ) : (
          <Now />
        )}
        {isCut.value ? (
          <button type="button" onClick={leave}>
            Look closer, and do more
          </button>
        ) : (
          <button type="button" onClick={cut}>
            Cut the network
          </button>
        )}
      </div>
      <nav aria-label="Guided runs">
        <h2>Or begin with a question</h2>
        <Guides first={leave} />
      </nav>
      <p class="soft">
        It is the same code that runs in real processes and containers. Nothing is sent anywhere.{' '}
        <button type="button" class="plain-link" onClick={leave}>
          Open the lab
        </button>
      </p>
    </main>
  );
}
