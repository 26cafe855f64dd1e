/** Draws locks, kills, restarts and switches, and checks each statement on who waits for what against the history. */
import { describe, expect, it } from 'vitest';
import { findLastWaits } from '../../../../services/lab/runner/run-waits.ts';
import { prepareExperiment } from '../../../../services/web/data/simulation/experiment/experiment.ts';
import { homeScenario } from '../../../../services/web/data/simulation/experiment/home.ts';
import { SimulatedCluster } from '../../../../services/web/data/simulation/worker/cluster.ts';
import { Store } from '../../../../services/web/data/state/store.ts';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { stream } from '../../../../shared/core/random.ts';
import { absentNodesOf, waitsFor } from '../../../../shared/monitor/facts/waits.ts';
import { RunJournal } from '../../../../shared/monitor/journal/run-journal.ts';

const members = homeScenario.nodes.filter(({ role }) => role === 'member');
const idOf = (name) => members.find((node) => node.name === name).id;
const spanUs = 16e6;
/** `SEEDS=50` draws that many runs for each lock. */
const seeds = Array.from({ length: Number(process.env.SEEDS ?? 1) }, (_, i) => i + 1);

function draw(mutex, seed) {
  const random = stream(seed, 'waits', lockNames.indexOf(mutex));
  const pick = (list) => list[Math.floor(random() * list.length)];
  const edits = [];
  const down = new Set();
  for (let atUs = 2e6; atUs < spanUs - 3e6; atUs += Math.round(1e5 + 2.5e6 * random())) {
    const { name } = pick(members);
    const action = pick(['kill', 'kill', 'kill', 'restart', 'restart', 'switch']);
    if (action === 'switch') edits.push(`${atUs}us switch mutex=${pick(lockNames)}`);
    else if (action === 'kill' && !down.has(name) && down.size < 2)
      edits.push(`${atUs}us kill ${down.add(name) && name}`);
    else {
      const [restarted = name] = down;
      down.delete(restarted);
      edits.push(`${atUs}us restart ${restarted}`);
    }
  }
  // Members ask so often that a kill usually finds one inside or waiting.
  const workload = { think: pick([2e5, 1e6]), shortest: 1e5, longest: 3e5 };
  const scenario = {
    ...homeScenario,
    name: 'drawn',
    span: spanUs,
    nodes: members,
    mutex: { algorithm: mutex, workload, onCrash: pick(['block', 'block', 'suspect']) },
  };
  return { edits, experiment: prepareExperiment({ scenario: 'drawn', seed, edits }, [scenario]) };
}

function play(experiment) {
  const cluster = new SimulatedCluster(experiment);
  const store = new Store();
  store.apply(cluster.hello(1, 0), 0);
  const moments = [];
  while (!cluster.isOver) {
    for (const frame of cluster.tick()) store.apply(frame, 0);
    moments.push({ atUs: cluster.uptoUs, count: cluster.history.length, state: store.snapshots.last.state });
  }
  return { cluster, store, moments };
}

const messageOf = (event) => event.message?.kind?.split('.')[1].toUpperCase();
const isReceipt = (event) => event.kind === 'message.received' || event.kind === 'mutex.recovered';
const isOpening = (event) => event.kind === 'node.opened';
const isDown = (past, id) =>
  past.findLast((e) => e.node === id && ['node.started', 'node.stopped'].includes(e.kind))?.kind !== 'node.started';

const hasCrashedAgain = (past, id) =>
  isDown(past, id) && past.filter((e) => e.node === id && e.kind === 'node.stopped').length > 1;

/** Whether the node has requested the lock that it runs, and has not entered. */
function isWaiting(past, id) {
  const kinds = ['mutex.requested', 'mutex.entered', 'node.started', 'node.stopped', 'node.opened'];
  const isNewLock = (e) => e.kind === 'node.switched' && e.generation === e.number;
  return past.findLast((e) => e.node === id && (kinds.includes(e.kind) || isNewLock(e)))?.kind === 'mutex.requested';
}

/** Whether the message has arrived since the node last had reason to expect it. */
function wasDelivered(past, id, message, from, algorithm) {
  const sends = (e, ...names) => e.kind === 'message.sent' && e.node === id && names.includes(messageOf(e));
  const isCause = (e) => {
    if (message === 'RELEASE')
      return algorithm === 'lamport' ? e.node === from && e.kind === 'mutex.requested' : sends(e, 'GRANT');
    if (e.node === from && e.kind === 'node.started') return true;
    // A message for an earlier process is refused, and a node in a tree passes the token on for others.
    if (e.node === id && (e.kind === 'mutex.requested' || e.kind === 'mutex.refused')) return true;
    return sends(e, 'TOKEN') || (e.to === from && sends(e, 'REQUEST', 'YIELD'));
  };
  const cause = past.findLastIndex(isCause);
  const isOfEarlierEntry = (e) => message === 'RELEASE' && e.trueUs - (e.delayUs ?? 0) <= past[cause].trueUs;
  return past
    .slice(cause + 1)
    .filter((e) => e.node === id && isReceipt(e) && messageOf(e) === message && !isOfEarlierEntry(e))
    .some((e) => from === undefined || e.from === from);
}

const leads = (past, id) =>
  past.findLast((e) => e.node === id && /^(?:node\.st|election\.(?:elected|stepped))/.test(e.kind))?.leader === id;

function checkWaits({ mutex: { algorithm, waits, obstacle } }, past) {
  for (const { node, message, from } of waits) {
    const id = idOf(node);
    expect(isDown(past, id), `${node} runs`).toBe(false);
    expect(from).not.toContain(node);
    if (message !== 'RELEASE') expect(isWaiting(past, id), `${node} waits`).toBe(true);
    for (const sender of from.length === 0 ? [undefined] : from.map(idOf))
      expect(wasDelivered(past, id, message, sender, algorithm), `${message} for ${node}`).toBe(false);
  }
  if (obstacle?.until === 'election') expect(members.filter(({ id }) => leads(past, id))).toEqual([]);
  if (obstacle?.state === 'down') for (const name of obstacle.nodes) expect(isDown(past, idOf(name))).toBe(true);
}

/** What is said to end the wait does end it, and nothing else does. */
function checkEnding({ mutex: { waits, obstacle } }, atUs, future) {
  const absent = absentNodesOf(obstacle).map(idOf);
  const isChange = (e) =>
    ['node.switched', 'node.started', 'node.stopped'].includes(e.kind) || isOpening(e) || e.kind === 'election.elected';
  const calmUntilUs = future.find(isChange)?.trueUs ?? spanUs;
  const calm = future.filter(({ trueUs }) => trueUs < calmUntilUs);
  const comesSoon = (kind) => calmUntilUs < atUs + 3e6 || calm.some((e) => e.kind === kind);
  if (obstacle?.until === 'lease') expect(comesSoon('mutex.reclaimed'), 'the lease expires').toBe(true);
  if (obstacle?.until === 'token') expect(comesSoon('mutex.regenerated'), 'a token is created').toBe(true);
  // A message that the crashed node has sent may still be on its way.
  const isInFlight = calm.some((e) => isReceipt(e) && absent.includes(e.from));
  if (obstacle?.until !== 'restart' || isInFlight) return;
  for (const { node, message } of waitsFor(waits, obstacle.nodes)) {
    const entries = calm.filter((e) => e.kind === 'mutex.entered' && e.node === idOf(node));
    expect(entries, `${node} needs a restart for its ${message}`).toEqual([]);
  }
}

describe.each(lockNames)('who waits for what, beginning with %s', (mutex) => {
  it.each(seeds)('agrees with the history of seed %i', (seed) => {
    const { edits, experiment } = draw(mutex, seed);
    const { cluster, store, moments } = play(experiment);
    const events = cluster.history;
    const journal = new RunJournal(cluster.run);
    const runUpTo = (span) => ({ ...cluster.run, scenario: { ...cluster.run.scenario, span } });
    const isRelevant = (e) => e.kind !== 'clock.line' && !/^(?:berkeley|cristian)\./.test(e.message?.kind ?? e.kind);
    const relevant = events.filter(isRelevant);
    const past = [];
    let observed = 0;
    for (const { atUs, count, state } of moments) {
      for (; observed < count; observed += 1) {
        journal.observe(events[observed]);
        if (isRelevant(events[observed])) past.push(events[observed]);
      }
      if (state.mutex === null) continue;
      try {
        checkWaits(state, past);
        if (state.mutex.obstacle !== null) checkEnding(state, atUs, relevant.slice(past.length));
        // No message is lost here, so a long wait has a cause. But no event shows whether an arbiter has its vote back.
        if (state.mutex.algorithm !== 'maekawa' || members.every(({ id }) => !hasCrashedAgain(past, id)))
          expect(state.mutex.obstacle?.until).not.toBe('message');
        expect(members.map(({ id }) => store.lanes.at(id, 'wanted', atUs) !== undefined)).toEqual(
          members.map(({ id }) => isWaiting(past, id)),
        );
        const { algorithm, holders, entries, ...waits } = state.mutex;
        if (algorithm === (past.findLast((e) => e.kind === 'node.switched')?.mutex ?? mutex))
          expect(findLastWaits(runUpTo(atUs), journal)).toEqual(waits);
      } catch (error) {
        error.message = `${edits.join(', ')}; at ${atUs}us: ${JSON.stringify(state.mutex)}\n${error.message}`;
        throw error;
      }
    }
  });
});
