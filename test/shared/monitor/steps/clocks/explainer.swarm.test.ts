/** Every arrow, sentence and number of the clocks' steps agrees with the history of a seeded run. */
import { expect, it } from 'vitest';
import { correctionAt } from '../../../../../services/web/views/clocks/corrections.ts';
import { messageNameOf } from '../../../../../shared/core/message-names.ts';
import { pageOf } from '../../../../helpers/sim/clock-runs.ts';
import { expectTrueConvergence, expectTrueCorrection } from '../../../../helpers/swarm/clock-oracle.ts';
import { clusterOf, journalRun, randomJournalRun } from '../../../../helpers/swarm/journal-run.ts';
import { swarm } from '../../../../helpers/swarm/swarm.ts';

/** Returns the kinds of the convergences and corrections that it has checked. */
function expectTrueSteps(run) {
  const convergences = run.journal.episodes.filter(({ kind }) => kind === 'convergence');
  for (const convergence of convergences) expectTrueConvergence(run, convergence);
  const page = pageOf(run);
  const endUs = run.history.at(-1).trueUs;
  // The exchanges are many, and alike.
  const decisions = page.decisions.filter(({ kind }, i) => kind !== 'exchange' || i % 4 === 0);
  for (const [i, decision] of decisions.entries()) {
    const atUs = Math.min(endUs, decision.event.trueUs + [3e6, 3e6, 4_000][i % 3]);
    expectTrueCorrection(run, correctionAt(page, decision, atUs));
  }
  return [...convergences.map(({ origin }) => origin), ...decisions.map(({ kind }) => kind)];
}

it.each([
  [['8s freeze kmc', '11s thaw kmc'], 'berkeley', ['drift', 'repair']],
  [['9s step kmc 25min'], 'berkeley', ['jump']],
  [['5s partition kmc/mit,tapmi,sols,master', '9s step kmc 200ms', '12s heal'], 'cristian', ['repair']],
  [['5s step master 200ms', '11s kill master 2s'], 'cristian', ['restart', 'adoption']],
])('the steps of %j under %s are true', (edits, clock, kinds) => {
  const run = journalRun(edits, { instead: { clock, mutex: null }, spanS: 20, drifts: 'real' });
  expect(expectTrueSteps(run)).toEqual(expect.arrayContaining(kinds));
});

it.each([
  [
    ['11s switch sync=off', '31s switch sync=on'],
    ['drift', 'repair'],
  ],
  [
    ['11s partition mit,sols/kmc,tapmi,master,mobile,laptop', '41s heal'],
    ['drift', 'repair'],
  ],
  [['11s scramble', '19s switch period=2s'], ['jump']],
  [
    ['11s step mobile 500ms', '30s kill mit 9s'],
    ['jump', 'restart'],
  ],
  [['8s delay kmc:master constant:30ms', '14s delay mit:master constant:300ms', '24s step sols 400ms'], ['jump']],
])('the steps of %j with large drifts are true', (edits, kinds) => {
  for (const clock of ['berkeley', 'cristian'])
    expect(expectTrueSteps(journalRun(edits, { instead: { clock, mutex: null }, spanS: 55 }))).toEqual(
      expect.arrayContaining(kinds),
    );
});

it('the steps of devices that use Marzullo’s algorithm are true', () => {
  const scenario = { ...clusterOf(5, 'real'), tuning: { servers: 'all' } };
  const run = journalRun(['6s kill mit', '7s lose all 0.1 4s', '8s step mobile 500ms'], {
    scenario,
    instead: { mutex: null },
    spanS: 14,
  });
  expect(expectTrueSteps(run)).toContain('selection');
});

it('the steps of a program are true, and begin after its previous adjustment', () => {
  // The built-in algorithm stands in for a program that sends the same messages.
  const run = journalRun([], { instead: { mutex: null }, spanS: 10, drifts: 'real' });
  const asProgram = (event) => (event.kind === 'berkeley.adjusted' ? { ...event, kind: 'program.adjusted' } : event);
  const page = pageOf({ ...run, history: run.history.map(asProgram) });
  const between = (...span) =>
    page.messages.between(...span).map((one) => ({ ...one, kind: one.kind.replace('berkeley.', 'program.clock.') }));
  const [previous, last] = page.decisions.filter(({ kind, event }) => kind === 'program' && event.node === 1).slice(-2);
  const correction = correctionAt({ ...page, messages: { between } }, last, 10e6);
  const recorded = run.messages.filter(
    ({ message, from, to, sentUs }) =>
      message.kind.startsWith('berkeley.') &&
      [from, to].includes(1) &&
      sentUs > previous.event.trueUs &&
      sentUs <= last.event.trueUs,
  );
  expect(recorded.length).toBeGreaterThan(2);
  expect(correction.messages.map(({ sentUs }) => sentUs)).toEqual(recorded.map(({ sentUs }) => sentUs));
  const messages = run.messages.map((one) => ({
    ...one,
    name: messageNameOf(one.message.kind.replace('berkeley.', 'program.clock.')),
  }));
  expectTrueCorrection({ ...run, history: run.history.map(asProgram), messages }, correction);
});

it('the steps of random runs are true', { timeout: 0 }, () => {
  const check = (seed) =>
    expectTrueSteps(
      randomJournalRun(seed, {
        instead: { mutex: null },
        spanS: 20,
        size: [5, 3, 5, 8][seed % 4],
        drifts: seed % 3 === 0 ? 'real' : 'large',
      }),
    );
  swarm(Number(process.env.SEEDS ?? 4), check, 'of-the-day');
});
