/** What the Lock view chooses and says in simulated runs. */
import { expect, it } from 'vitest';
import { describeFaults, partStatusOf } from '../../../../../services/web/components/part-view/part-status.ts';
import { lockLineOf } from '../../../../../services/web/data/analysis/summary-lines.ts';
import { presentScene, recentScene } from '../../../../../services/web/views/lock/scene.ts';
import {
  describeEarlierOverlap,
  describeScene,
  lockProblemOf,
} from '../../../../../services/web/views/lock/sentences.ts';
import { entriesUpTo, sourceOf } from '../../../../../services/web/views/lock/source.ts';
import { layOutInOrder } from '../../../../../shared/diagrams/in-order.ts';
import { describeLockStep } from '../../../../../shared/monitor/sentences/lock.ts';
import { explainWaits } from '../../../../../shared/monitor/sentences/waits.ts';
import { ownMessagesOf } from '../../../../../shared/monitor/steps/lock/entry.ts';
import { switchable } from '../../../../../shared/runtime/node/switch-arguments.ts';
import { tellEntry } from '../../../../helpers/browser/lock-entries.ts';
import { storeAfter } from '../../../../helpers/browser/simulated-store.ts';
import { plain } from '../../../../helpers/sim/stories.ts';

const runUntil = (untilS, edits, instead = {}) => storeAfter(untilS, edits, { instead });
const members = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const allAsk = members.map((name) => `7s enter ${name}`);

function lockOf(run) {
  const { store, state, nowUs, nameOf } = run;
  const entries = entriesUpTo(store, nowUs);
  const messages = sourceOf(store).messagesBetween(0, nowUs);
  const scene = recentScene(entries, 7e6, nowUs, false, (entry) => ownMessagesOf(entry, entries, messages).length > 0);
  const told = scene && tellEntry(store, scene.subject, nowUs);
  const problem = lockProblemOf(state, entries, store.journal.lastAt('overlap', nowUs), nowUs, nameOf);
  return { entries, scene, problem, diagram: told?.picture, title: told && plain(told.title) };
}

const costs = {
  central: /3 messages: REQUEST, GRANT and RELEASE$/,
  'central-lease': /3 messages: REQUEST, GRANT and RELEASE$/,
  'ricart-agrawala': /8 messages: 4 REQUEST and 4 REPLY$/,
  lamport: /12 messages: 4 REQUEST, 4 ACK and 4 RELEASE$/,
  'token-ring': /TOKEN/,
};
it.each(switchable.mutex.filter((name) => name !== 'program' && name !== 'off'))(
  'shows one holder, the queue in the order of entry, and named messages for %s',
  (mutex) => {
    const run = runUntil(10, allAsk, { mutex });
    const { scene, problem, diagram, title } = lockOf(run);
    expect(problem).toBeUndefined();
    expect(scene.inside).toEqual([scene.subject]);
    expect(scene.waiting.length).toBeGreaterThan(2);
    const entered = run.store.events.between(scene.atUs, run.nowUs).filter(({ kind }) => kind === 'mutex.entered');
    expect(scene.waiting.map(({ node }) => node)).toEqual(
      [...new Set(entered.map(({ node }) => node))].filter((id) => scene.waiting.some(({ node }) => node === id)),
    );
    expect(title).toMatch(costs[mutex] ?? /REQUEST/);
    const inside = layOutInOrder(diagram, 1200, 14)
      .bars.filter(({ kind }) => kind === 'inside')
      .toSorted((a, b) => a.fromX - b.fromX);
    expect(inside.map(({ node }) => node)).toContain(scene.subject.node);
    const [next] = scene.waiting;
    expect(diagram.bars).toContainEqual(
      expect.objectContaining({ kind: 'inside', node: next.node, fromUs: next.enterUs }),
    );
    for (const [i, { fromX }] of inside.entries()) expect(fromX).toBeGreaterThanOrEqual(inside[i - 1]?.toX ?? 0);
  },
);

it('counts no messages before they have reached the page', () => {
  const run = runUntil(10, allAsk);
  const { subject } = lockOf(run).scene;
  expect(tellEntry(run.store, subject, run.nowUs).title).toContain('message');
  run.store.messages.clear();
  expect(tellEntry(run.store, subject, run.nowUs).title).not.toContain('message');
});

it('knows which part a switch changed, and blames no fault for the first token', () => {
  const { store, nameOf, nowUs } = runUntil(8, ['5s switch mutex=token-ring']);
  expect(store.journal.switchedUs('mutex', nowUs)).toBeGreaterThanOrEqual(5e6);
  expect(store.journal.switchedUs('clock', nowUs)).toBe(-Infinity);
  const created = sourceOf(store).recoveriesBetween(5e6, nowUs)[0];
  expect(describeLockStep(created, nameOf)).toContain('master created the first one');
});

it('says that Ricart-Agrawala is stalled after a crash, and sorts the queue by timestamp', () => {
  const run = runUntil(10, ['6s kill master', ...allAsk.slice(0, 4)], { mutex: 'ricart-agrawala' });
  const { entries, problem } = lockOf(run);
  expect(problem).toBe('The lock is stuck');
  expect(explainWaits(run.state.mutex)).toEqual([
    'kmc, mit, tapmi and sols are waiting for REPLY from master, which is down.',
    'There is no timeout. The wait will end only when master restarts.',
  ]);
  const scene = presentScene(entries, run.nowUs, true);
  const timestamps = scene.waiting.map(({ timestamp }) => timestamp);
  expect(timestamps).toHaveLength(4);
  expect(timestamps).toEqual(timestamps.toSorted((a, b) => a - b));
  expect(describeScene(scene, run.nameOf)).toMatch(/^Nobody holds the lock; .* are waiting$/);
});

it('finds nothing wrong once a central lock has a new coordinator', () => {
  const run = runUntil(14, ['6s kill master']);
  expect(partStatusOf(run.state, 'lock', lockOf(run).problem).text).toBe('No problems with the lock.');
  expect(describeFaults(run.state)).toBe('master is down.');
});

it('counts a paused holder as inside, during its pause and after it', () => {
  const { store } = runUntil(9, ['7s enter kmc']);
  const { fromUs } = store.lanes.bars(1, 'held').find((bar) => bar.fromUs > 7e6);
  const edits = ['7s enter kmc', `${fromUs + 10_000}us pause kmc 3s`];
  expect(lockOf(runUntil(8, edits)).problem).toBe('kmc has not left the critical section');
  const { state } = runUntil(9, edits);
  expect(state.mutex.holders).toContain('kmc');
  expect(lockLineOf(state).text).toMatch(/^kmc /);
  const { entries } = lockOf(runUntil(12, edits));
  expect(entries.find(({ enterUs }) => enterUs === fromUs).endUs).toBeGreaterThan(fromUs + 3e6);
});

it('prefers an overlap in a partition, and draws it with a width', () => {
  const edits = ['3s partition kmc,mit,mobile/tapmi,sols,master,laptop,ledger', '9s enter kmc', '9s enter sols'];
  const run = runUntil(10, edits, { mutex: 'central' });
  const { scene, problem, diagram, title } = lockOf(run);
  expect(title).toMatch(/^\w+ held the lock at the same time as \w+/);
  expect(problem).toBe('mit and master each grant the lock, so two nodes can be inside at once');
  expect(describeFaults(run.state)).toBe('The network is split: kmc, mit | tapmi, sols, master.');
  expect(describeScene(scene, run.nameOf)).toMatch(/^\w+ and \w+ held the lock at the same time$/);
  expect(plain(describeEarlierOverlap(scene, scene.atUs + 8e6))).toBe('Mutual exclusion was violated 8 s ago');
  const { bars } = layOutInOrder(diagram, 1200, 14);
  const [a, b] = scene.inside.map(({ node }) => bars.findLast((bar) => bar.kind === 'inside' && bar.node === node));
  expect(Math.min(a.toX, b.toX)).toBeGreaterThan(Math.max(a.fromX, b.fromX));
});
