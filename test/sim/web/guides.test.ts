/** The guided runs of the web UI: every step is reached, every answer is one of the options, and every guide has a lesson page. */

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { StateView } from '../../../services/console/protocol/live-frames.ts';
import { activityOf, isLeading } from '../../../services/web/analysis/activity.ts';
import { prepareExperiment } from '../../../services/web/simulation/experiment/experiment.ts';
import { findStepTimes, guides, stepDelayUs } from '../../../services/web/simulation/experiment/guides.ts';
import { resultOf } from '../../../services/web/simulation/experiment/result.ts';
import { SimulatedCluster } from '../../../services/web/simulation/worker/cluster.ts';
import { createStore } from '../../../services/web/state/store.ts';
import { setCatalogue } from '../../../services/web/text/algorithms.ts';
import { catalogue } from '../../../shared/node/catalogue.ts';
import { scenarios } from '../../../shared/scenario/catalog/index.ts';

setCatalogue(catalogue);

const lessons = readdirSync('docs/guide').filter((name) => name.endsWith('.md'));

describe.each(guides)('$title', (guide) => {
  it('reaches its steps and answers its question', () => {
    const experiment = prepareExperiment({ scenario: guide.name, edits: [] }, scenarios);
    if (!experiment.ok) throw new Error(experiment.errors.join());
    const cluster = new SimulatedCluster(experiment);
    const store = createStore();
    store.apply(cluster.hello(1, 0), 0);
    while (!cluster.isOver) for (const frame of cluster.tick()) store.apply(frame, 0);
    const outcome = resultOf(cluster);
    const nameOf = (id: number): string => experiment.scenario.nodes.find((node) => node.id === id)?.name ?? '';
    const states: readonly StateView[] = store.snapshots.between(0, outcome.spanUs).map(({ state }) => state);
    const stops = findStepTimes(guide, store.events.between(0, Number.POSITIVE_INFINITY), nameOf);
    expect(stops.map(({ station }) => station.text)).toEqual(guide.steps.map(({ text }) => text));
    // At each step, the snapshot (shown in the header and the side panel) agrees with the topology view.
    for (const { atUs, station } of stops)
      for (const node of store.snapshots.at(atUs + stepDelayUs)?.state.nodes ?? []) {
        const { is, leads } = activityOf(store.lanes, node.id, atUs + stepDelayUs);
        const inSnapshot = { up: node.up, leads: isLeading(node), inside: node.mutex?.state === 'held' };
        expect(inSnapshot, `${node.name}: ${station.text}`).toEqual({ up: is !== 'down', leads, inside: is === 'inside' });
      }
    expect(guide.options).toContain(guide.answer({ outcome, states, events: store.events.between(0, Number.POSITIVE_INFINITY) }).is);
    expect(outcome.held).toBe(true);
  });

  it('has a lesson page for a real cluster', () => {
    const number = `${guides.indexOf(guide) + 1}`.padStart(2, '0');
    const lesson = lessons.find((name) => name.startsWith(number)) ?? '';
    const text = readFileSync(`docs/guide/${lesson}`, 'utf8');
    expect(text.split('\n')[0]).toBe(`# ${+number}. ${guide.title}`);
    expect(text).toContain(`npx lockstep run ${guide.name} --on processes`);
  });
});
