/** All that is told of the lock agrees with the history, in seeded random runs with a student's settings. */
import { expect, it } from 'vitest';
import { entriesUpTo, sourceOf } from '../../../../../services/web/views/lock/source.ts';
import { lockNames } from '../../../../../shared/algorithms/locks/index.ts';
import { namesWidthOf } from '../../../../../shared/diagrams/draw.ts';
import { layOutInGroups } from '../../../../../shared/diagrams/in-groups.ts';
import { cutEntry, entryExplainer } from '../../../../../shared/monitor/steps/lock/entry.ts';
import { lockExplainers } from '../../../../../shared/monitor/steps/lock/explainers.ts';
import { storeAfter } from '../../../../helpers/browser/simulated-store.ts';
import { clusterOf, journalRun, randomJournalRun } from '../../../../helpers/swarm/journal-run.ts';
import { createLockOracle, expectTrueLockEpisodes } from '../../../../helpers/swarm/lock-oracle.ts';
import { swarm } from '../../../../helpers/swarm/swarm.ts';

const locks = lockNames.filter((name) => name !== 'program');
const kinds = ['kill', 'restart', 'restart', 'stall', 'pause', 'lose', 'partition'];
const spanS = 16;
const width = 760;

function checkJournal(run) {
  for (const { picture } of expectTrueLockEpisodes(run, spanS * 1e6, width)) {
    const plotWidth = width - namesWidthOf(picture.diagram.lanes, 13);
    expect(layOutInGroups(picture.diagram, picture.groups, plotWidth, 13).width, run.context).toBe(plotWidth);
  }
}

function checkEntries(run, options) {
  const check = createLockOracle(run);
  const { store, nowUs } = storeAfter(spanS, run.edits, options, clusterOf(options.size));
  const entries = entriesUpTo(store, nowUs - 500_000);
  for (const subject of entries.filter((_, i) => i % 3 === options.seed % 3)) {
    const entry = cutEntry(sourceOf(store), options.instead.mutex, subject, entries, nowUs - 500_000);
    check(entryExplainer, entry, nowUs, width);
  }
}

function checkSeed(seed) {
  const mutex = locks[seed % locks.length];
  const instead = { mutex, election: seed % 4 === 0 ? 'ring' : 'bully', mode: 'classic', clock: 'berkeley' };
  const options = { seed, instead, spanS, size: [5, 5, 3, 5, 7][seed % 5] };
  const random = randomJournalRun(seed, { ...options, kinds });
  checkJournal(random);
  checkEntries(random, options);

  // Random faults seldom hit a holder. In the same run, all members now ask while one is inside, which then fails.
  const { node, trueUs } = random.history
    .filter(({ kind }) => kind === 'mutex.entered')
    .slice(0, 4)
    .at(-1);
  const members = random.nodeLabels.nodes.filter(({ role }) => role === 'member');
  const holder = random.nodeLabels.nameOf(node);
  const atMs = Math.ceil(trueUs / 1_000);
  const faults = [[], [`kill ${holder}`], [`kill ${holder}`, `restart ${holder}`], [`pause ${holder} 3s`]][
    Math.floor(seed / 2) % 4
  ];
  const edits = [
    ...members.map(({ name }) => `${atMs}ms enter ${name}`),
    ...faults.map((fault, i) => `${atMs + 20 + i * 2_500}ms ${fault}`),
  ];
  checkJournal(journalRun([...random.edits, ...edits], options));
}

it('tells every lock truly', () => void swarm(locks.length, checkSeed, 'next'));

it.each([
  [20, 'an exit just before a stall'],
  [38, 'a token that is sent twice'],
  [46, 'a waiter that crashes while the coordinator is paused'],
  [47, 'a holder that is paused and then killed'],
])('tells seed %i truly, which has %s', checkSeed);

it('gives the token to nobody while a lost pass has not been repeated', () => {
  const asks = ['sols', 'mit', 'tapmi', 'kmc', 'master'].map((name) => `7119ms enter ${name}`);
  const instead = { election: 'hirschberg-sinclair', clock: 'cristian', mutex: 'token-ring' };
  const run = journalRun(['4149ms wipe master 0.3s', '4969ms lose mit 0.3 6s', ...asks], { seed: 31, instead, spanS });
  const [first] = lockExplainers.crowd.story(run.journal.lastAt('crowd'), run.nodeLabels, width).steps;
  expect(first.facts.text.map(({ kind }) => kind)).toEqual(['lock-at-first']);
});
