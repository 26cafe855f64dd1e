/** The guided runs of the page: every station is reached, every answer is one of those that can be given, and each has its sheet. */

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { StateView } from '../../services/console/protocol/live-frames.ts';
import { activityOf, isLeading } from '../../services/web/analysis/activity.ts';
import { prepareExperiment } from '../../services/web/simulation/experiment/experiment.ts';
import { findStepTimes, guides, stepDelayUs } from '../../services/web/simulation/experiment/guides.ts';
import { resultOf } from '../../services/web/simulation/experiment/result.ts';
import { SimulatedCluster } from '../../services/web/simulation/worker/cluster.ts';
import { createStore } from '../../services/web/state/store.ts';
import { setCatalogue } from '../../services/web/text/algorithms.ts';
import { catalogue } from '../../shared/node/catalogue.ts';
import { scenarios } from '../../shared/scenario/catalog/index.ts';

setCatalogue(catalogue);

const sheets = readdirSync('docs/guide').filter((name) => name.endsWith('.md'));

describe.each(guides)('$title', (guide) => {
  it('reaches its stations, and answers its question', () => {
    const found = prepareExperiment({ scenario: guide.name, edits: [] }, scenarios);
    if (!found.ok) throw new Error(found.errors.join());
    const cluster = new SimulatedCluster(found);
    const store = createStore();
    store.apply(cluster.hello(1, 0), 0);
    while (!cluster.isOver) for (const frame of cluster.tick()) store.apply(frame, 0);
    const outcome = resultOf(cluster);
    const nameOf = (id: number): string => found.scenario.nodes.find((node) => node.id === id)?.name ?? '';
    const states: readonly StateView[] = store.snapshots.between(0, outcome.spanUs).map(({ state }) => state);
    const stops = findStepTimes(guide, store.events.between(0, Number.POSITIVE_INFINITY), nameOf);
    expect(stops.map(({ station }) => station.text)).toEqual(guide.steps.map(({ text: says }) => says));
    // What is written there, in the header and beside the stage, is what the stage shows.
    for (const { atUs, station } of stops)
      for (const node of store.snapshots.at(atUs + stepDelayUs)?.state.nodes ?? []) {
        const { is, leads } = activityOf(store.lanes, node.id, atUs + stepDelayUs);
        const written = { up: node.up, leads: isLeading(node), inside: node.mutex?.state === 'held' };
        expect(written, `${node.name}: ${station.text}`).toEqual({ up: is !== 'down', leads, inside: is === 'inside' });
      }
    expect(guide.options).toContain(guide.answer({ outcome, states, events: store.events.between(0, Number.POSITIVE_INFINITY) }).is);
    expect(outcome.held).toBe(true);
  });

  it('has a sheet for a class with a real cluster', () => {
    const number = `${guides.indexOf(guide) + 1}`.padStart(2, '0');
    const sheet = sheets.find((name) => name.startsWith(number)) ?? '';
    const text = readFileSync(`docs/guide/${sheet}`, 'utf8');
    expect(text.split('\n')[0]).toBe(`# ${+number}. ${guide.title}`);
    expect(text).toContain(`npx lockstep run ${guide.name} --on processes`);
  });
});
