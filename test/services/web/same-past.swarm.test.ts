/**
 * Every page has the same journal and the same last minute, whenever it was opened, and a recording of the run has the
 * same episodes. The monitor, the console's stream, the page's connection and its store are the real ones. The oracle
 * for the leaders is the simulator's true history.
 */

import { expect, it } from 'vitest';
import { clusterOf } from '../../../services/launcher/cluster.ts';
import { overlapsOf } from '../../../services/web/data/analysis/overlaps.ts';
import { homeScenario } from '../../../services/web/data/simulation/experiment/home.ts';
import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { stream } from '../../../shared/core/random.ts';
import { writeHistorySpan } from '../../../shared/histories/file/history.ts';
import { replayOf } from '../../../shared/histories/replay/replay.ts';
import { recordHeal, recordLinkFault } from '../../../shared/monitor/commands/fault-records.ts';
import { recordProcessFault } from '../../../shared/monitor/commands/process-commands.ts';
import { Journal } from '../../../shared/monitor/facts/journal.ts';
import { RunJournal } from '../../../shared/monitor/journal/run-journal.ts';
import { switchable } from '../../../shared/runtime/node/switch-arguments.ts';
import { endOf } from '../../../shared/scenarios/scenario.ts';
import { deliverRequest } from '../../../shared/simulation/simulator/inject.ts';
import { parseHistory, playInWebUi } from '../../helpers/released-history.ts';
import { amount, swarm } from '../../helpers/swarm/swarm.ts';
import { Page, startConsoleWithStream } from '../../helpers/swarm/viewers.ts';
import { WatchedCluster } from '../../helpers/swarm/watched-cluster.ts';

const minuteUs = 60e6;
const barKinds = ['up', 'leads', 'stalled', 'election', 'round', 'wanted', 'held', 'lapsed'];
/** The bars may show two leaders for this long by mistake, because the console knows only a node's last report. */
const toleranceUs = 200_000;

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
  stall: (cluster, id, lasts) => faults.pause(cluster, id, lasts / 10),
  'lost messages'(cluster, _id, lasts, pick) {
    const fault = { verb: 'lose', links: {}, probability: pick([0.1, 0.5]), lasts: Math.round(lasts * 1e6) + 1 };
    cluster.sim.applyLinkFault(fault);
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

/** A lock that members request only when they are told to. */
const onRequest = { algorithm: 'ricart-agrawala', workload: { ...homeScenario.mutex.workload, think: 'off' } };

function createCluster(seed, members, lock = {}) {
  const nodes = clusterOf(members).map(({ offsetMs, driftPpm, id, name, role }) => ({
    id,
    name,
    role,
    offset: 1_000 * offsetMs,
    drift: driftPpm.large,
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

const contentsOf = ({ episodes, changes, curve, droppedEpisodes }) => ({ episodes, changes, curve, droppedEpisodes });

const lastMinuteOf = ({ store }, cluster, atUs) =>
  barKinds.flatMap((kind) =>
    cluster.nodes.flatMap(({ id }) =>
      store.lanes
        .claimsBetween(id, kind, atUs - minuteUs, atUs)
        .map((bar) => `${nameIn(cluster, id)} ${kind} ${bar.label} ${bar.fromUs} to ${Math.min(bar.toUs, atUs)}`),
    ),
  );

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
  // A hidden page is updated once a second. All pages have the console's journal just after that.
  const isCurrent = ({ store }) => store.snapshots.last?.atUs === cluster.monitor.snapshot.atUs;
  for (let turn = 0; turn < 300 && ![watcher, ...others].every(isCurrent); turn += 1) cluster.run(0.01);
  const atUs = cluster.monitor.snapshot.atUs - 1_100_000;
  const context = `at ${atUs / 1e6} s, after:\n${story.join('\n')}\n`;
  const shown = twoLeadersIn(leadersOn(others.at(-1), cluster, atUs), atUs);
  const real = twoLeadersIn(trueLeadershipsOf(cluster), atUs);
  const invented = shown.flatMap((span) => uncovered(span, real)).filter((span) => lengthOf(span) > toleranceUs);
  expect(invented, `two leaders ${context}`).toEqual([]);
  const journal = JSON.parse(JSON.stringify(contentsOf(cluster.monitor.journal)));
  expect(journal.episodes.length * journal.curve.samples.length, context).toBeGreaterThan(0);
  for (const [i, page] of [watcher, ...others].entries()) {
    expect(contentsOf(page.store.journal), `page ${i} ${context}`).toEqual(journal);
    expect(lastMinuteOf(page, cluster, atUs), `page ${i} ${context}`).toEqual(lastMinuteOf(watcher, cluster, atUs));
  }
  return shown.some((span) => lengthOf(span) > toleranceUs);
}

/** What does not depend on the origin of time. */
const outlineOf = (episodes) =>
  episodes.map(({ kind, messages, messageCount, delivered, winners }) => ({
    kind,
    messages: messages?.length,
    messageCount,
    delivered,
    winners,
  }));

/** Saves the console's history, and reads that file as `export` does, and as the web UI does. */
function compareRecording({ monitor }, story, isPlayed) {
  const events = [];
  for (let page = monitor.history.after(0, 1e6); page.events.length > 0; page = monitor.history.after(page.next, 1e6))
    events.push(...page.events);
  expect(events[0].seq, 'the console still has all events').toBe(1);
  const untilUs = monitor.snapshot.atUs;
  const complete = events.filter(({ trueUs }) => trueUs <= untilUs).sort((a, b) => a.trueUs - b.trueUs);
  const file = writeHistorySpan({ header: { run: monitor.runInfo }, events: complete, untilUs });
  const context = `the recording of:\n${story.join('\n')}\n`;
  const { run } = replayOf(parseHistory(file));
  const writer = new RunJournal(run);
  for (const event of run.history) writer.observe(event);
  const recorded = writer.finish(endOf(run)).episodes;
  expect(outlineOf(recorded), context).toEqual(outlineOf(monitor.journal.episodes));
  if (!isPlayed) return;
  const played = new Journal();
  for (const frame of playInWebUi(file).frames) if (frame.type === 'journal') played.add(frame);
  // The web UI counts from the first event, so it samples the clocks at other instants. That can join two convergences.
  const [shown, live] = [played, monitor.journal].map(({ episodes }) =>
    outlineOf(episodes.filter(({ kind, origin }) => kind !== 'convergence' || origin === 'start')),
  );
  expect(shown, `the web UI with ${context}`).toEqual(live);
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
  comparePages(cluster.run(2), watcher, others, story);
  // The history of a restarted console lacks the start, and that of a long run has lost it.
  if (seed % 5 !== 3 && maxAway === 30) compareRecording(cluster.run(5), story, seed % 3 === 0);
}

it('pages that open late, return or are hidden have the same past as one that watched, and so does a recording', {
  timeout: 0,
}, () => {
  swarm(Number(process.env.SEEDS ?? amount(10, 20)), play, 'of-the-day', 5);
});

it('a late page shows two leaders for a partition, and none for a kill', () => {
  const cluster = createCluster(1, 5);
  const watcher = openPage(cluster.run(0.2));
  cluster.after(5, () => faults.kill(cluster, 5, 10));
  expect(comparePages(cluster, watcher, [openPage(cluster.run(20))], [])).toBe(false);
  cluster.after(0, () => faults.partition(cluster, 5, 8));
  const late = openPage(cluster.run(30));
  expect(comparePages(cluster, watcher, [late], [])).toBe(true);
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

it('a late page has the timestamps of requests that have waited for more than a minute', () => {
  const cluster = createCluster(1, 4, onRequest);
  const watcher = openPage(cluster.run(0.2));
  cluster.after(3, () => cluster.kill(4));
  for (const id of [3, 2, 1]) cluster.after(8 - id, () => deliverRequest(cluster.sim, { verb: 'enter' }, id));
  const late = openPage(cluster.run(72));
  const { atUs } = cluster.run(1).monitor.snapshot;
  const timestampsOn = ({ store }) => [3, 2, 1].map((id) => store.lanes.at(id, 'wanted', atUs - 1e6).timestamp);
  expect(timestampsOn(late)).toEqual(timestampsOn(watcher));
  expect(timestampsOn(late)).toEqual([0, 1, 2].map(() => expect.any(Number)));
});

it.each([
  ['long before', 3.45, ['mit']],
  ['just before', 3.949, []],
  ['just after', 3.951, []],
])('a start that is reported late: a request %s it is listed only if it waited', (_when, at, expected) => {
  const cluster = createCluster(1, 4, onRequest);
  cluster.after(3, () => faults.kill(cluster, 1, 0.95));
  cluster.after(at, () => deliverRequest(cluster.sim, { verb: 'enter' }, 2));
  compareRecording(cluster.run(10), [], false);
  const steps = cluster.monitor.journal.episodes.flatMap((episode) => episode.steps ?? []);
  expect(steps.flatMap(({ waits = [] }) => waits.map(({ node }) => node))).toEqual(expected);
});
