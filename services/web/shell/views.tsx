/** The table of views. Every view shows the cluster at the same instant, which the playback controls set. */
import type { ComponentType } from 'preact';
import { lazy } from '../components/widgets/lazy.tsx';
import { SimulatorFailure } from '../components/widgets/load-failure.tsx';
import { isOpeningRecording, recording } from '../data/playback/run-progress.ts';
import { isSimulatorMissing } from '../data/simulation/errors.ts';
import { store } from '../data/state/model.ts';
import { isSimulated } from '../data/state/simulated.ts';
import type { View } from '../data/state/url-state.ts';
import { Cluster } from '../views/cluster/cluster.tsx';
import { Overview } from '../views/overview/overview.tsx';

/** The title and component of each view. */
export const viewDefinitions: Readonly<Record<View, { readonly title: string; readonly Content: ComponentType }>> = {
  home: { title: 'Overview', Content: Overview },
  room: { title: 'Cluster', Content: Cluster },
  clocks: { title: 'Clocks', Content: lazy(async () => (await import('./lazy-views.tsx')).Clocks) },
  elections: { title: 'Elections', Content: lazy(async () => (await import('./lazy-views.tsx')).Elections) },
  lock: { title: 'Lock', Content: lazy(async () => (await import('./lazy-views.tsx')).Lock) },
  verdicts: { title: 'Verdicts', Content: lazy(async () => (await import('./lazy-views.tsx')).Verdicts) },
  history: { title: 'History', Content: lazy(async () => (await import('./lazy-views.tsx')).History) },
  lab: {
    title: 'Scenarios',
    // Because this condition tests the build mode, the bundler can leave `LiveList` out of the static site.
    Content: lazy(async () =>
      import.meta.env.MODE === 'site' || isSimulated
        ? (await import('../views/scenarios/scenarios.tsx')).Scenarios
        : (await import('../views/scenarios/live-list.tsx')).LiveList,
    ),
  },
  exercises: {
    title: 'Exercises',
    Content: lazy(async () => (await import('../views/exercises/exercises.tsx')).Exercises),
  },
  code: { title: 'Code', Content: lazy(async () => (await import('../views/code/code-view.tsx')).CodeView) },
};

export function WaitingText() {
  if (isSimulatorMissing.value) return <SimulatorFailure />;
  if (isOpeningRecording.value) return `Opening ${recording.value}…`;
  return store.connection.value.is === 'refused'
    ? 'Access denied. Open the URL that Lockstep printed at start-up.'
    : 'Waiting for the cluster…';
}
