/** Which episodes of the lock the journal has. `steps/lock/lock.swarm.test.ts` checks what they say. */
import { expect, it } from 'vitest';
import { lockExplainers } from '../../../../shared/monitor/steps/lock/explainers.ts';
import { createSimulatedConsole } from '../../../helpers/browser/simulated-console.ts';
import { clusterOf, journalRun } from '../../../helpers/swarm/journal-run.ts';

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const allAsk = (atMs) => names.map((name) => `${atMs}ms enter ${name}`);
const lockEpisodesOf = ({ episodes }) => episodes.filter(({ kind }) => kind in lockExplainers);

/** `think` is the mean time between an exit and the next request. */
function run(mutex, edits, { think = 'off', spanS = 12, size = 5, election = 'bully' } = {}) {
  const cluster = clusterOf(size);
  const workload = { ...cluster.mutex.workload, think };
  const scenario = { ...cluster, mutex: { ...cluster.mutex, workload } };
  const result = journalRun(edits, { instead: { mutex, election }, spanS, scenario });
  const episodes = lockEpisodesOf(result.journal);
  return { ...result, episodes };
}

it.each([
  [3, 2e6, 120],
  [5, 200_000, 20],
  [5, 'saturated', 20],
])('has no episode after the start of %i members that ask by themselves, every %s µs', (size, think, spanS) => {
  const { episodes, history } = run('central-lease', [], { size, think, spanS });
  expect(history.filter(({ kind }) => kind === 'mutex.entered').length).toBeGreaterThan(100);
  expect(episodes.filter(({ fromUs }) => fromUs > 1e6)).toEqual([]);
});

it('has one crowd for each time that all are told to ask, but one for commands that keep the queue full', () => {
  expect(run('central', [...allAsk(3_000), ...allAsk(7_000)], { think: 2e6 }).episodes).toMatchObject([
    { kind: 'crowd', fromUs: 3e6, isOver: true },
    { kind: 'crowd', fromUs: 7e6, isOver: true },
  ]);
  const steady = Array.from({ length: 40 }, (_, i) => allAsk(3_000 + 100 * i)).flat();
  expect(run('central', steady).episodes).toHaveLength(1);
});

it('finds a crowd of a live cluster by the notes of its commands, which come one after another', () => {
  const timeline = names.map((node, i) => ({ at: 5e6 + i * 10_000, verb: 'enter', node }));
  const crowdsAfter = (hasNotes) => {
    const lab = createSimulatedConsole({ timeline });
    lab.advance(5.1);
    for (const node of lab.monitor.nodes.filter(({ name }) => hasNotes && names.includes(name)))
      lab.monitor.recordNote(node, 'command.result', { verb: 'enter', args: [node.name], ok: true });
    lab.advance(3);
    return lockEpisodesOf(lab.monitor.journal).map(({ kind }) => kind);
  };
  expect([crowdsAfter(true), crowdsAfter(false)]).toEqual([['crowd'], []]);
});

it('has a crash of a member that does not use the lock only if the lock then needs it', () => {
  const edits = ['3s kill kmc', '3.5s kill mit', '4s kill tapmi', '6s enter sols'];
  expect(run('central-lease', edits).episodes).toEqual([]);
  const { episodes } = run('ricart-agrawala', edits);
  expect(episodes.toSorted((a, b) => a.node - b.node)).toMatchObject(
    ['still-down', 'still-down', 'crashed'].map((how) => ({
      how,
      fromUs: 4e6,
      steps: [{ kind: 'waited', waits: [{ node: 'sols' }] }],
    })),
  );
});

it('follows each of two crashes in one instant to the entry after its own recovery', () => {
  const edits = ['3s enter kmc', '3010ms enter mit', '3020ms enter master', '3030ms kill kmc', '3030ms kill mit'];
  const crashes = run('central-lease', edits).episodes.filter(({ kind }) => kind === 'crash');
  expect(crashes.map(({ node, phase }) => `${node} ${phase}`)).toEqual(['1 held', '2 wanted']);
  for (const { node, steps, span } of crashes) {
    expect(steps.slice(-2)).toMatchObject([
      { kind: 'reclaimed', from: node },
      { kind: 'entered', node: 5, atUs: span[1] },
    ]);
  }
});

it('keeps the holder’s messages until a restart that comes a minute later', () => {
  const edits = ['3s enter kmc', '3030ms kill kmc', '4s enter mit', '64s restart kmc'];
  const [crash] = run('ricart-agrawala', edits, { spanS: 66 }).episodes;
  expect(crash).toMatchObject({ lacksMessages: false, isShortened: false, span: [3e6, crash.steps.at(-1).atUs] });
  expect(crash.steps.map(({ kind }) => kind)).toEqual(['waited', 'restarted', 'entered']);
  expect(crash.messages.filter(({ sentUs }) => sentUs < 3.03e6)).toHaveLength(8);
});

it('ends a crash and a crowd at a switch, with the members that were waiting', () => {
  const edits = ['3s kill kmc', ...allAsk(4_000).slice(1), '6s switch mutex=token-ring'];
  const { episodes } = run('ricart-agrawala', edits);
  expect(episodes.slice(0, 2).map(({ kind, isOver, entries }) => [kind, isOver, entries.length])).toEqual([
    ['crash', true, 4],
    ['crowd', true, 4],
  ]);
});

it('says once that the winner of a ring election took over', () => {
  const [{ steps }] = run('central', ['4s kill master'], { election: 'ring', think: 2e6 }).episodes;
  expect(steps.filter(({ kind }) => kind === 'coordinator')).toMatchObject([{ node: 4 }]);
});

it('has one episode for all overlaps of a partition', () => {
  const { episodes } = run('central-lease', ['2s partition kmc,mit/tapmi,sols,master'], { think: 200_000, spanS: 30 });
  expect(episodes).toMatchObject([{ kind: 'overlap', isPartitioned: true }]);
  expect(episodes[0].count).toBeGreaterThan(30);
});

it('sees no holder in a member that left just before it stalled', () => {
  const { history } = run('central', ['3s enter kmc'], { spanS: 4 });
  const { trueUs } = history.find(({ kind }) => kind === 'mutex.exited');
  const edits = ['3s enter kmc', `${trueUs + 1}us stall kmc 1s`, '6s enter mit'];
  expect(run('central', edits, { spanS: 7 }).episodes).toEqual([]);
});
