/** The landing page, shown if the URL has no fragment: a running cluster and one button. */
import { useSignal } from '@preact/signals';
import { landingSpeed, landingStartUs } from '../../simulation/experiment/landing.ts';
import { addEdit } from '../../simulation/source.ts';
import { store } from '../../state/model.ts';
import { StatusPanel } from '../panels/status-panel.tsx';
import { Topology } from '../topology/topology.tsx';
import { lazy } from '../widgets/lazy.tsx';
import './landing.css';

const LessonList = lazy(async () => (await import('../panels/lesson-list.tsx')).LessonList, true);

export const startSlowPlayback = (): void => store.playback.play(landingStartUs, landingSpeed, performance.now());

export function Landing({ leave }: { readonly leave: () => void }) {
  const isPartitioned = useSignal(false);
  const partitionNetwork = (): void => {
    isPartitioned.value = true;
    addEdit('partition kmc,mit,tapmi,ledger/sols,master 10s');
    store.playback.setSpeed(1, performance.now());
  };
  return (
    <main class="landing">
      <header>
        <h1>Lockstep</h1>
        <p>Five nodes, simulated in your browser, synchronise their clocks, elect a leader and share a lock.</p>
        <p class="soft">
          Each moving mark is a message: <b class="clock">clock synchronisation</b>, <b class="election">leader election</b>,{' '}
          <b class="lock">mutual exclusion</b>, or <b class="ledger">a write to the shared ledger</b>.
        </p>
      </header>
      <Topology />
      <div class="act">
        {store.shown.value === undefined ? (
          // This placeholder is as high as the real panel, so the diagram above does not change size when the panel appears.
          <section class="panel now">
            <p class="sentence">The nodes are starting…</p>
          </section>
        ) : (
          <StatusPanel />
        )}
        {isPartitioned.value ? (
          <button type="button" onClick={leave}>
            Explore in the lab
          </button>
        ) : (
          <button type="button" onClick={partitionNetwork}>
            Partition the network
          </button>
        )}
      </div>
      <nav aria-label="Lessons">
        <h2>Or take a lesson</h2>
        <LessonList />
      </nav>
      <p class="soft">
        The same code also runs in real processes and containers. No data leaves your browser.{' '}
        <button type="button" class="plain-link" onClick={leave}>
          Open the lab
        </button>
        , or{' '}
        <a class="plain-link" href="#view=code">
          write your own algorithm
        </a>
        .
      </p>
    </main>
  );
}
