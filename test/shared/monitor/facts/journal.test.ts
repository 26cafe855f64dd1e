import { expect, it } from 'vitest';
import { Journal, maxEpisodes } from '../../../../shared/monitor/facts/journal.ts';
import { JournalReader } from '../../../../shared/monitor/facts/reader.ts';
import { Splice } from '../../../../shared/monitor/resume/splice.ts';

const episode = (id, kind, more = {}) => ({ id, kind, fromUs: id * 1e6, messages: Array(100).fill({}), ...more });

function copy(journal, reader, to) {
  const update = reader.next(journal);
  if (update !== undefined) to.add(update);
  expect(reader.next(journal)).toBeUndefined();
  return to;
}

const contentsOf = ({ episodes, changes, curve, droppedEpisodes }) => ({ episodes, changes, curve, droppedEpisodes });

it('drops its oldest episodes, but not the first convergence or the last of a kind', () => {
  const journal = new Journal();
  for (const [i, kind] of ['convergence', 'convergence', 'convergence', 'switch'].entries())
    journal.putEpisode(episode(i + 1, kind));
  for (let id = 5; id <= 1_000; id += 1) journal.putEpisode(episode(id, 'election'));
  expect(journal.episodes.slice(0, 4).map(({ id }) => id)).toEqual([1, 3, 4, 704]);
  expect([journal.episodes.length, journal.droppedEpisodes]).toEqual([maxEpisodes, 700]);
});

it('gives a late reader, and one that was away, what a reader has that watched', () => {
  const journal = new Journal();
  const [watching, away] = [0, 1].map(() => ({ reader: new JournalReader(), journal: new Journal() }));
  for (let id = 1; id <= 700; id += 1) {
    journal.putEpisode(episode(id, id % 250 === 1 ? 'convergence' : 'election'));
    if (id % 97 === 0) journal.putEpisode(episode(id - 1, 'election', { isWithdrawn: true }));
    journal.putChange({ id, fromUs: id * 1e6, kind: 'crashed' });
    for (const atUs of [2 * id * 1e6, (2 * id + 1) * 1e6]) journal.addSample({ atUs, errorsUs: Array(50).fill(id) });
    copy(journal, watching.reader, watching.journal);
    if (id < 97) copy(journal, away.reader, away.journal);
  }
  expect(journal.curve.intervalUs).toBe(4e6);
  expect(journal.curve.samples[0].atUs).toBe(4e6);
  for (const other of [
    watching.journal,
    ...[away.journal, new Journal()].map((to) => copy(journal, new JournalReader(), to)),
  ])
    expect(contentsOf(other)).toEqual(contentsOf(journal));
});

it('after a restart of the console, a new episode names its cause by the number that the stored journal gives it', () => {
  const [stored, rebuilt] = [new Journal(), new Journal()];
  for (const id of [1, 2]) stored.putChange({ id, kind: 'started', fromUs: id * 1e6 });
  const splice = new Splice(rebuilt, { journal: stored, progress: { untilUs: 3e6, checkedUntilUs: 3e6 } }, 3e6);
  const crash = { id: 1, kind: 'crashed', fromUs: 4e6 };
  rebuilt.putChange(crash);
  rebuilt.putEpisode(episode(5, 'election', { cause: crash }));
  splice.update();
  expect(stored.changes.at(-1)).toEqual({ ...crash, id: 3 });
  expect(stored.lastAt('election').cause).toEqual(stored.changes.at(-1));
});

it('a copy gets a close-up once, without waiting for the next sample', () => {
  const [journal, reader] = [new Journal(), new JournalReader()];
  const closeUp = { fromUs: 1, setup: { clock: 'berkeley' }, limits: { periodUs: 5e6 } };
  journal.putCloseUp(closeUp);
  expect(reader.next(journal).curve.closeUps).toEqual([closeUp]);
  expect(reader.next(journal)).toBeUndefined();
});
