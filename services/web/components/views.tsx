/** The table of views. Every view shows the cluster at the same instant, which the playback controls set. */
import type { ComponentType } from 'preact';
import { Cluster } from '../cluster/cluster.tsx';
import { Overview } from '../overview/overview.tsx';
import { store } from '../state/model.ts';
import { isSimulated } from '../state/simulated.ts';
import type { View } from '../state/url-state.ts';
import { lazy } from './widgets/lazy.tsx';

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
        ? (await import('../scenarios/scenarios.tsx')).Scenarios
        : (await import('../scenarios/live-list.tsx')).LiveList,
    ),
  },
  code: { title: 'Code', Content: lazy(async () => (await import('../editor/code-view.tsx')).CodeView) },
};

export const waitingText = (): string =>
  store.connection.value.is === 'refused'
    ? 'Access denied. Open the URL that Lockstep printed at start-up.'
    : 'Waiting for the cluster…';
