/** The web UI's real store, which gets the frames of a `WatchedCluster`'s console. */
import { expect } from 'vitest';
import { Store } from '../../../services/web/data/state/store.ts';
import { correctionAt, findDecision } from '../../../services/web/views/clocks/corrections.ts';
import { JournalReader } from '../../../shared/monitor/facts/reader.ts';
import { explainCorrection } from '../../../shared/monitor/steps/clocks/explain.ts';
import { labelNodes } from '../../../shared/monitor/steps/node-labels.ts';
import { eventsForViewers } from '../../../shared/monitor/viewer-data.ts';

export function connectStore(cluster) {
  const store = new Store();
  store.apply({ type: 'hello', cluster: cluster.nodes, world: 'docker', wallUs: 0, epoch: 1 }, 0);
  let cursor = 0;
  const reader = new JournalReader();
  cluster.onTick = () => {
    const { history, snapshot, overdue } = cluster.monitor;
    const apply = (frame) => store.apply(frame, cluster.sim.now() / 1_000);
    while (cursor < history.newest) {
      const { events, next } = history.after(cursor, 1e6);
      apply({ type: 'events', events: eventsForViewers(events) });
      cursor = next;
    }
    apply({ type: 'state', atUs: snapshot.atUs, state: snapshot.state, overdue });
    const part = reader.next(cluster.monitor.journal);
    if (part !== undefined) apply({ type: 'journal', ...part });
  };
  return store;
}

const microsecondsIn = (text) => (text.match(/−?[\d.]+/g) ?? []).map((n) => Math.round(1e3 * n.replace('−', '-')));
const mean = (terms) => terms.reduce((sum, term) => sum + term) / terms.length;
const median = (terms) => mean(terms.toSorted((a, b) => a - b).slice((terms.length - 1) >> 1, (terms.length >> 1) + 1));

/** Compares the Clocks view of every round with what its leader recorded. Returns the number of rounds. */
export function compareRounds({ truth }, store, story) {
  const rounds = store.events.between(0, Infinity).filter(({ kind }) => kind === 'berkeley.round-finished');
  const nodes = store.snapshots.last.state.nodes.map((node) => ({ ...node, up: true }));
  for (const { node, incarnation, trueUs } of rounds) {
    const step = truth.get(`${node}/${incarnation}`).filter((event) => event.trueUs === trueUs);
    const { round, counted, average, rule } = step.find(({ kind }) => kind === 'berkeley.round-finished');
    const readings = [...step.filter(({ kind }) => kind === 'berkeley.sampled'), { of: node, offset: 0 }];
    const correction = findDecision(store, { ...store.snapshots.last.state, nodes }, 'berkeley', trueUs, {
      isLast: true,
      preferred: node,
    });
    const { subject, working, picture } = explainCorrection(correctionAt(store, correction, trueUs), labelNodes(nodes));
    const context = `${subject}: ${working[0]}, ${story}`;
    const unitUs = correction.sizeUs > 10_000 ? 1_000 : 10;
    const expectRounded = (shown, us, units = 0.5) =>
      expect(Math.abs(shown - us), context).toBeLessThanOrEqual(units * unitUs);

    expect(subject, context).toBe(`Round ${round}`);
    const terms = microsecondsIn(/^(?:mean = \((.*)\) \/|median of (.*) [=≈])/.exec(working[0])?.[0] ?? '');
    const result = microsecondsIn(working[0]).at(-1);
    expect(terms, context).toHaveLength(counted.length);
    for (const [i, { offset }] of counted.entries()) expectRounded(terms[i], offset);
    expectRounded(result, (rule === 'median' ? median : mean)(terms));
    // The terms are rounded, and so is their average.
    expectRounded(result, average, 1);

    expect(picture.rows, context).toHaveLength(readings.length);
    for (const { of, offset } of readings) {
      const { text } = picture.rows.find(({ label }) => label === nodes.find(({ id }) => id === of).name);
      expectRounded(microsecondsIn(text)[0], offset);
      expect(text.includes('left out'), context).toBe(counted.every((one) => one.of !== of));
    }
  }
  return rounds.length;
}
