/**
 * Every page shows the same past, whenever it was opened. The monitor, the console's stream, the page's connection and
 * its store are the real ones. The oracle for the leaders is the simulator's true history.
 */

import { expect, it } from 'vitest';
import { clusterOf } from '../../../services/lab/launcher/cluster.ts';
import { overlapsOf } from '../../../services/web/data/analysis/overlaps.ts';
import { homeScenario } from '../../../services/web/data/simulation/experiment/home.ts';
import { groupByCause } from '../../../services/web/views/verdicts/effects.ts';
import { incidentsAt } from '../../../services/web/views/verdicts/incidents.ts';
import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { problemsOf } from '../../../shared/checkers/standing.ts';
import { stream } from '../../../shared/core/random.ts';
import { recordHeal, recordLinkFault } from '../../../shared/monitor/commands/fault-records.ts';
import { recordProcessFault } from '../../../shared/monitor/commands/process-commands.ts';
import { switchable } from '../../../shared/runtime/node/switch-arguments.ts';
import { deliverRequest } from '../../../shared/simulation/simulator/inject.ts';
import { compareViews, viewsAt } from '../../helpers/swarm/shown-past.ts';
import { amount, swarm } from '../../helpers/swarm/swarm.ts';
import { Page, startConsoleWithStream } from '../../helpers/swarm/viewers.ts';
import { WatchedCluster } from '../../helpers/swarm/watched-cluster.ts';

const minuteUs = 60e6;
/** How far back the pages must agree on each kind of bar. */
const barSpansUs = {
  up: 10 * minuteUs,
  leads: 10 * minuteUs,
  stalled: 10 * minuteUs,
  election: 10 * minuteUs,
  round: minuteUs,
  wanted: minuteUs,
  held: minuteUs,
  lapsed: minuteUs,
};
/** The bars may show two leaders for this long by mistake, because the console knows only a node's last report. */
const toleranceUs = 200_000;
const instantsPerRun = 30;

const nameIn = (cluster, id) => cluster.boxes.get(id).node.name;

/** Each takes the cluster, a member, a duration in seconds, and a function that picks from a list. */
const faults = {
  kill(cluster, id, lasts) {
    cluster.kill(id);
    cluster.after(lasts, () => cluster.start(id));
  },
  'kill by command'(cluster, id, lasts) {
    cluster.killByCommand(id);
    cluster.after(lasts, () => cluster.start(id));
  },
  stop(cluster, id, lasts) {
    cluster.stop(id);
    cluster.after(lasts, () => cluster.start(id));
  },
  pause(cluster, id, lasts) {
    cluster.pause(id);
    cluster.after(lasts, () => cluster.resume(id));
  },
  'pause by command'(cluster, id, lasts) {
    recordProcessFault(cluster.monitor, 'pause', nameIn(cluster, id), cluster.sim.now() + lasts * 1e6);
    faults.pause(cluster, id, lasts);
  },
  partition(cluster, id, lasts) {
    const side = [id, id === 1 ? 2 : 1];
    const sides = [side, cluster.nodes.flatMap((node) => (side.includes(node.id) ? [] : [node.id]))];
    const named = sides.map((ids) => ids.map((one) => nameIn(cluster, one)));
    recordLinkFault(cluster.monitor, { verb: 'partition', sides: named }, null);
    cluster.split(sides);
    cluster.after(lasts, () => {
      recordHeal(cluster.monitor);
      cluster.heal();
    });
  },
  switch(cluster, _id, _lasts, pick) {
    const choices = [{ election: pick(switchable.election) }, { clock: 'cristian' }, { mutex: pick(lockNames) }];
    cluster.request({ verb: 'switch', choice: pick(choices) });
  },
  'clock jump': (cluster, id, lasts) => cluster.step(id, Math.round(lasts * 1e5)),
  'clock freeze'(cluster, id, lasts) {
    cluster.injectClockFault(id, { fault: 'freeze' });
    cluster.after(lasts, () => cluster.injectClockFault(id, { fault: 'thaw' }));
  },
};

function createCluster(seed, members, lock = {}) {
  const nodes = clusterOf(members).map(({ offsetMs, driftPpm, id, name, role }) => ({
    id,
    name,
    role,
    offset: 1_000 * offsetMs,
    drift: driftPpm,
  }));
  const cluster = new WatchedCluster(seed, { nodes, mutex: { ...homeScenario.mutex, ...lock } });
  cluster.defersLinkFaults = true;
  // This test needs the true history, but no verdicts on it.
  cluster.oracle = { observe: () => undefined };
  for (const { id } of cluster.nodes) cluster.after(0.3 * cluster.random(), () => cluster.start(id));
  cluster.after(0.1, () => startConsoleWithStream(cluster));
  return cluster;
}

function openPage(cluster, isOperator) {
  let page;
  cluster.after(0, () => (page = new Page(cluster, isOperator)));
  cluster.run(0.01);
  page.store.wantsMessages.value = true;
  return page;
}

function pastOf({ store }, cluster, atUs) {
  const nameOf = (id) => nameIn(cluster, id);
  const bars = Object.entries(barSpansUs).flatMap(([kind, spanUs]) =>
    cluster.nodes.flatMap(({ id }) =>
      store.lanes
        .claimsBetween(id, kind, atUs - spanUs, atUs)
        .map((bar) => `${nameOf(id)} ${kind} ${bar.label} ${bar.fromUs} to ${Math.min(bar.toUs, atUs)}`),
    ),
  );
  const incidents = incidentsAt(store, atUs, nameOf);
  const problems = problemsOf(store.snapshots.last.state.verdicts);
  const cards = groupByCause(problems, incidents, nameOf);
  return {
    bars,
    incidents: incidents.map(({ atUs, text }) => `${atUs} ${text}`),
    cards: cards.map(({ cause, atUs, problems }) => `${atUs} ${cause}: ${problems.map(({ of }) => of.rule)}`),
    notable: store.rare.notableAt(atUs, 10).map(({ atUs, text }) => `${atUs} ${text}`),
    faults: [...store.lanes.faults.values()].map(({ label, fromUs, toUs }) => `${label} ${fromUs} to ${toUs}`),
  };
}

/** The spans in which each process believed that it led. */
function trueLeadershipsOf({ truth }) {
  return [...truth.values()].flatMap((events) => {
    const marks = events.filter(({ kind }) => /^(election\.(elected|stepped-down)|node\.stopped)$/.test(kind));
    return marks.flatMap(({ kind, node, leader, trueUs }, i) =>
      kind === 'election.elected' && leader === node
        ? [{ node, fromUs: trueUs, toUs: marks[i + 1]?.trueUs ?? Infinity }]
        : [],
    );
  });
}

const lengthOf = ({ fromUs, toUs }) => toUs - fromUs;
/** The parts of a span that none of the others covers. */
const uncovered = (span, others) =>
  others.reduce(
    (parts, other) =>
      parts
        .flatMap(({ fromUs, toUs }) => [
          { fromUs, toUs: Math.min(toUs, other.fromUs) },
          { fromUs: Math.max(fromUs, other.toUs), toUs },
        ])
        .filter((part) => lengthOf(part) > 0),
    [span],
  );

function twoLeadersIn(bars, atUs) {
  const clipped = bars.map((bar) => ({ ...bar, toUs: Math.min(bar.toUs, atUs) }));
  return clipped.flatMap((bar) => overlapsOf(bar, clipped));
}

const leadersOn = ({ store }, { nodes }, atUs) =>
  nodes.flatMap(({ id }) => store.lanes.claimsBetween(id, 'leads', 0, atUs));

/** Returns whether the pages show two leaders at some time. */
function comparePages(cluster, watcher, others, story) {
  // A hidden page is updated once a second. All pages have the same verdicts just after that.
  const totalsOf = ({ store }) => JSON.stringify([store.snapshots.last?.atUs, store.snapshots.last?.state.verdicts]);
  for (let turn = 0; turn < 30 && others.some((page) => totalsOf(page) !== totalsOf(watcher)); turn += 1)
    cluster.run(0.1);
  const atUs = cluster.monitor.snapshot.atUs - 1_100_000;
  const context = `at ${atUs / 1e6} s, after:\n${story.join('\n')}\n`;
  const shown = twoLeadersIn(leadersOn(others.at(-1), cluster, atUs), atUs);
  const real = twoLeadersIn(trueLeadershipsOf(cluster), atUs);
  const invented = shown.flatMap((span) => uncovered(span, real)).filter((span) => lengthOf(span) > toleranceUs);
  expect(invented, `two leaders ${context}`).toEqual([]);
  const expected = pastOf(watcher, cluster, atUs);
  for (const [i, page] of others.entries())
    expect(pastOf(page, cluster, atUs), `page ${i} ${context}`).toEqual(expected);
  const random = stream(atUs, 'instants');
  for (let left = instantsPerRun; left > 0; left -= 1)
    compareViews(watcher, others, Math.round(1e6 + (atUs - 1e6) * random()), context);
  compareViews(watcher, others, atUs, context);
  expect(viewsAt(watcher, atUs).isWhole, `the present is known ${context}`).toBe(true);
  return shown.some((span) => lengthOf(span) > toleranceUs);
}

function play(seed) {
  const random = stream(seed, 'pages');
  const pick = (list) => list[Math.floor(random() * list.length)];
  const members = seed % 4 === 0 ? 10 : 5;
  const cluster = createCluster(seed, members, { algorithm: lockNames[seed % lockNames.length] });
  const ids = Array.from({ length: members }, (_, i) => i + 1);
  const story = [`${members} members`];
  const tell = (text) => story.push(`${cluster.sim.now() / 1e6} s: ${text}`);
  const watcher = openPage(cluster.run(0.2));
  const others = [];
  // A long run is slow to simulate, so only every tenth has a page that is away for minutes.
  const maxAway = seed % 10 === 7 || seed % 100 === 0 ? 300 : 30;
  let allBackUs = 0;
  cluster.run(3);
  for (let left = 3 + Math.floor(5 * random()); left > 0; left -= 1) {
    if (others.length < 3) {
      const page = openPage(cluster, random() < 0.5);
      const how = pick(['loseConnection', 'loseConnection', 'freeze', 'hide']);
      const [after, lasts] = [5 * random(), maxAway * random()];
      tell(`page ${others.length} opens; ${how} after ${after.toFixed(3)} s for ${lasts.toFixed(3)} s`);
      cluster.after(after, () => page[how](how === 'hide' && random() < 0.5 ? 1e4 : lasts));
      allBackUs = Math.max(allBackUs, cluster.sim.now() + (after + lasts) * 1e6);
      others.push(page);
    }
    const [name, inject] = pick(Object.entries(faults));
    const id = pick([pick(ids), members]);
    const lasts = pick([1, 6, 15]) * random();
    tell(`${name}, node ${id}, ${lasts.toFixed(3)} s`);
    cluster.after(0, () => inject(cluster, id, lasts, pick));
    cluster.run(pick([1, 6, maxAway / 2]) * random());
    if (seed % 5 === 3 && random() < 0.3) {
      tell('the console restarts');
      cluster.retained = pick([30_000, 1e6]);
      cluster.console.kill();
      cluster.after(0.5, () => startConsoleWithStream(cluster));
      cluster.run(1);
    }
  }
  cluster.run(Math.max(0, allBackUs - cluster.sim.now()) / 1e6);
  const isLive = ({ store }) => cluster.monitor.snapshot.atUs - store.snapshots.last?.atUs < 1_500_000;
  for (let left = 40; left > 0 && ![watcher, ...others].every(isLive); left -= 1) cluster.run(1);
  others.push(openPage(cluster, random() < 0.5));
  return comparePages(cluster.run(2), watcher, others, story);
}

it('pages that open late, return or are hidden show the same past as one that watched', { timeout: 0 }, () => {
  swarm(Number(process.env.SEEDS ?? amount(10, 20)), play, 'of-the-day', 5);
});

it('no page counts the messages of an entry while one is in transit to a paused node', () => void play(196));

it('a page without messages does not say that a killed node was down since its last report', () => void play(229));

it('a late page shows two leaders for a partition, and none for a kill', () => {
  const cluster = createCluster(1, 5);
  const watcher = openPage(cluster.run(0.2));
  cluster.after(5, () => faults.kill(cluster, 5, 10));
  expect(comparePages(cluster, watcher, [openPage(cluster.run(20))], [])).toBe(false);
  cluster.after(0, () => faults.partition(cluster, 5, 8));
  const late = openPage(cluster.run(100));
  expect(comparePages(cluster, watcher, [late], [])).toBe(true);
  expect(pastOf(late, cluster, cluster.sim.now()).cards).toEqual([expect.stringContaining('was partitioned')]);
});

it('a restarted console knows the leader from its first complete event, and nothing before it', () => {
  const cluster = createCluster(1, 5);
  const watcher = openPage(cluster.run(0.2));
  cluster.retained = 10_000;
  cluster.after(30, () => startConsoleWithStream(cluster));
  const late = openPage(cluster.run(40));
  comparePages(cluster, watcher, [late], []);
  const [bar, ...more] = leadersOn(late, cluster, cluster.sim.now());
  expect([bar, more]).toMatchObject([{ node: 5, label: 'term 1', toUs: Infinity }, []]);
  expect(bar.fromUs).toBeGreaterThan(20e6);
  expect(bar.fromUs).toBeLessThan(30e6);
});

it('a leader has no bar for the time of which the console lost its events', () => {
  const cluster = createCluster(1, 5);
  const watcher = openPage(cluster.run(0.2));
  cluster.retained = 3_000;
  cluster.after(5, () => cluster.hide(5, 30));
  cluster.after(10, () => faults.pause(cluster, 5, 5));
  const late = openPage(cluster.run(45));
  expect(comparePages(cluster, watcher, [late], [])).toBe(false);
  const leadsAt = (seconds) => late.store.lanes.at(5, 'leads', seconds * 1e6) !== undefined;
  expect([4, 13, 25, 44].map(leadsAt)).toEqual([true, false, false, true]);
});

it('a late page draws a crash, but not the partition that came after it', () => {
  const cluster = createCluster(1, 5);
  cluster.after(3, () => faults.kill(cluster, 1, 100));
  cluster.after(5, () => faults.partition(cluster, 5, 100));
  const late = openPage(cluster.run(8));
  const { exact, isWhole } = viewsAt(late, 4e6);
  expect(exact).toMatchObject({ links: [], 'kmc runs': false, 'master leads': true });
  expect(isWhole).toBe(false);
  expect(viewsAt(late, 6e6).exact.links).toHaveLength(6);
});

it('a late page has the timestamps of requests that have waited for more than a minute', () => {
  const cluster = createCluster(1, 4, { algorithm: 'ricart-agrawala', think: 'off' });
  const watcher = openPage(cluster.run(0.2));
  cluster.after(3, () => cluster.kill(4));
  for (const id of [3, 2, 1]) cluster.after(8 - id, () => deliverRequest(cluster.sim, { verb: 'enter' }, id));
  const late = openPage(cluster.run(72));
  const { atUs } = cluster.run(1).monitor.snapshot;
  compareViews(watcher, [late], atUs, '');
  expect(viewsAt(late, atUs).exact.queue).toMatchObject({
    order: 'timestamp',
    waiting: [3, 2, 1].map((node) => ({ node, timestamp: expect.any(Number) })),
  });
});

it('a late page knows that a node was expected to start', () => {
  const cluster = createCluster(1, 5);
  const watcher = openPage(cluster.run(0.2));
  cluster.after(3, () => cluster.killByCommand(1));
  cluster.after(4, () => cluster.monitor.activeFaults.end(() => true));
  const late = openPage(cluster.run(6));
  expect([watcher, late].map((page) => viewsAt(page, 5e6).sampled['kmc is'])).toEqual(['starting', 'starting']);
});

it('a late page knows the clocks and the lock of the last minute, and does not guess those before it', () => {
  const cluster = createCluster(1, 5);
  const watcher = openPage(cluster.run(0.2));
  const late = openPage(cluster.run(75));
  cluster.run(1);
  for (let atUs = 74e6; atUs > 1e6; atUs -= 250_000) compareViews(watcher, [late], atUs, '');
  expect([5e6, 20e6].map((atUs) => viewsAt(late, atUs).exact.holders)).toEqual([undefined, expect.any(Array)]);
});
