/** What the Lock view says after the crashes of chapter 4. */
import { expect, it } from 'vitest';
import { presentScene } from '../../../../../services/web/views/lock/scene.ts';
import { entriesUpTo } from '../../../../../services/web/views/lock/source.ts';
import { toLogSentence } from '../../../../../shared/monitor/sentences/events.ts';
import { describeCrash, describeLockStep } from '../../../../../shared/monitor/sentences/lock.ts';
import { explainWaits } from '../../../../../shared/monitor/sentences/waits.ts';
import { tellEntry } from '../../../../helpers/browser/lock-entries.ts';
import { storeAfter } from '../../../../helpers/browser/simulated-store.ts';

/** kmc enters at about 4 s, and mit asks while it is inside. Kills `victim` then, and runs until `untilS`. */
function crash(mutex, victim, untilS, ...later) {
  const options = { instead: { mutex } };
  const { store } = storeAfter(5, ['4s enter kmc'], options);
  const { fromUs } = store.lanes.bars(1, 'held').find(({ toUs }) => toUs > 4e6);
  const edits = ['4s enter kmc', `${fromUs + 1}us enter mit`, `${fromUs + 30_000}us kill ${victim}`, ...later];
  const run = storeAfter(untilS, edits, options);
  const view = run.store.journal.lastAt('crash', run.nowUs);
  return {
    ...run,
    title: describeCrash(view, run.nameOf),
    steps: view.steps.map((step) => describeLockStep(step, run.nameOf)).join('\n'),
    present: explainWaits(run.state.mutex).join(' '),
  };
}

it.each([
  ['kmc', 'holding the lock', /^master waited/],
  ['mit', 'waiting for the lock', /A GRANT from master went to mit, which was down/],
])('says that the coordinator waits for the RELEASE of %s, until its restart', (victim, phase, steps) => {
  const blocked = crash('central', victim, 9, '6s enter master', '6s enter sols');
  expect(blocked.title).toBe(`${victim} crashed while ${phase}`);
  expect(blocked.steps).toMatch(steps);
  expect(blocked.present).toMatch(
    new RegExp(
      `^master is waiting for RELEASE from ${victim}, which is down.*only when ${victim} restarts.*sols are waiting for GRANT from master`,
    ),
  );
  expect(blocked.state.nodes[4].mutex.waitingFor).toEqual([victim]);

  const after = crash('central', victim, 10, `9s restart ${victim}`);
  expect(after.steps).toMatch(
    /restarted.\nmaster took the lock back from \w+: it had restarted.\n\w+ got the lock next/,
  );
  const reclaim = after.store.events.between(9e6, 10e6).find(({ kind }) => kind === 'mutex.reclaimed');
  expect(toLogSentence(reclaim, after.nameOf).text).toBe(`master took the lock back from ${victim}: it has restarted`);
  expect(after.present).toBe('');
});

it('says that a lease ends the wait', () => {
  expect(crash('central-lease', 'kmc', 4.9).present).toMatch(/RELEASE from kmc.*lease of kmc expires/);
  expect(crash('central-lease', 'kmc', 7).steps).toMatch(
    /from kmc, 1.1 s after the last GRANT: its lease had expired.\n\w+ got the lock next/,
  );
});

it('says that a new leader took over as coordinator, and why its first GRANT waited', () => {
  const { title, steps } = crash('central', 'master', 9);
  expect(title).toMatch(/^master, the coordinator, crashed/);
  expect(steps).toMatch(/sols was elected.* grants nothing for 1 s, because.*\n\w+ got the lock next/);
});

it('says that the token was lost, and names no successor as awaited', () => {
  const lost = crash('token-ring', 'kmc', 4.5);
  expect(lost.present).toMatch(/^The TOKEN was lost with kmc, which is down.*for the TOKEN\..*new token/);
  expect(lost.state.nodes.flatMap(({ mutex }) => mutex?.waitingFor ?? [])).toEqual([]);
  expect(crash('token-ring', 'kmc', 7).steps).toMatch(/master created a new one.*got the lock next/s);
});

it('shows no request of a blocked lock as waiting for the next lock', () => {
  const edits = ['3s kill master', '12s switch mutex=token-ring'];
  const { store, nowUs } = storeAfter(12.05, edits, { instead: { mutex: 'ricart-agrawala' } });
  const waitingAt = (atUs) => presentScene(entriesUpTo(store, atUs), atUs, false).waiting;
  expect(waitingAt(11.9e6)).toHaveLength(4);
  expect(waitingAt(nowUs).filter(({ requestUs }) => requestUs < 12e6)).toEqual([]);
});

it('draws the time in which a restarted member was down, and says why a REQUEST was repeated', () => {
  const { store, nowUs } = crash('ricart-agrawala', 'kmc', 9, '7s restart kmc');
  const entries = entriesUpTo(store, nowUs);
  const subject = entries.find(({ node, enterUs }) => node === 2 && enterUs > 7e6);
  const { picture, note } = tellEntry(store, subject, nowUs);
  expect(picture.bars.filter(({ kind }) => kind === 'down')).toMatchObject([{ node: 1, untilUs: 7e6, text: 'down' }]);
  expect(note).toMatch(/^mit resent its REQUEST because kmc had gone down\./);
});
