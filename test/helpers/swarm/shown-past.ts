/** What the views Cluster, Elections and Lock show of an earlier instant. A fact is `undefined` if it is not known. */
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import { findFaultyLinks } from '../../../services/web/components/network-graph/faulty-links.ts';
import { knowsBarsAt } from '../../../services/web/data/history/drawn-bars.ts';
import { describeEntry, knowsMessagesOf, messagesOf } from '../../../services/web/views/lock/entry-diagram.ts';
import { entriesUpTo, presentScene } from '../../../services/web/views/lock/scene.ts';
import { describeScene } from '../../../services/web/views/lock/sentences.ts';
import { isLeading } from '../../../shared/monitor/frames/leaders.ts';

function lockOf(store, state, atUs) {
  const scene = presentScene(entriesUpTo(store, state, atUs), atUs, true);
  const { inside, waiting, order, subject } = scene;
  const messages = subject && knowsMessagesOf(store, subject) && messagesOf(store, subject, scene, atUs);
  return {
    queue: { title: describeScene(scene, String), inside, waiting, order },
    entry: subject && describeEntry(subject, subject.node, undefined),
    cost: messages ? describeEntry(subject, subject.node, messages) : undefined,
  };
}

/** The `exact` facts come from events. The `sampled` ones come from snapshots, which each page gets at its own rate. */
export function viewsAt({ store }, atUs) {
  store.playback.seek(atUs);
  store.updateDisplay(0);
  store.playback.toLive();
  const state = store.shown.value;
  const { nodes, faults } = state ?? store.partial.value;
  const members = store.hello.value.cluster.filter(({ role }) => role === 'member');
  const { elections } = store.highlights;
  const exact = { links: findFaultyLinks(faults, members), ...(state && lockOf(store, state, atUs)) };
  const sampled = {
    election: (state ? elections.at(atUs) : elections.newestAt(atUs))?.fromUs,
    counts: state?.elections.last?.delivered,
    setup: state?.setup,
    writes: state?.ledger?.accepted,
  };
  for (const node of nodes) {
    const facts = knowsBarsAt(store, node.id, atUs) ? exact : sampled;
    facts[`${node.name} runs`] = node.state === 'running';
    facts[`${node.name} leads`] = state ? isLeading(node) : node.leads;
    sampled[`${node.name} is`] = node.state;
    sampled[`${node.name} follows`] = node.leader;
  }
  return { exact, sampled, sampledUs: store.shownUs(), isWhole: state !== undefined };
}

/** The totals of a snapshot are up to a second old, and old snapshots are a second apart. */
const samplingUs = 2_000_000;

/** Each fact on a page must be that of the watcher, or not known. */
export function compareViews(watcher, pages, atUs, context) {
  const expected = viewsAt(watcher, atUs);
  const views = pages.map((page) => viewsAt(page, atUs));
  for (const [i, { exact, sampled, sampledUs }] of views.entries()) {
    const where = `on page ${i}, for the instant ${atUs} ${context}`;
    const differences = (facts, others) =>
      Object.entries(facts).filter(
        ([name, fact]) => fact !== undefined && others[name] !== undefined && !isDeepStrictEqual(fact, others[name]),
      );
    for (const [name, fact] of differences(exact, expected.exact))
      expect(fact, `${name} ${where}`).toEqual(expected.exact[name]);
    expect(atUs - sampledUs, `the age of the numbers ${where}`).toBeGreaterThanOrEqual(0);
    expect(atUs - sampledUs, `the age of the numbers ${where}`).toBeLessThan(5_000_000);
    for (const [name, fact] of differences(sampled, expected.sampled)) {
      const near = watcher.store.snapshots.between(sampledUs - samplingUs, sampledUs + samplingUs);
      const facts = near.map((snapshot) => viewsAt(watcher, snapshot.atUs).sampled[name]);
      // A counter also has the values between two snapshots.
      const isBetween = name === 'writes' && facts.some((n) => n < fact) && facts.some((n) => n > fact);
      if (!isBetween) expect(facts, `${name} ${where}`).toContainEqual(fact);
    }
  }
}
