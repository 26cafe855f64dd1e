/** The lessons finish on a live cluster, and with every algorithm that the user may have chosen. */
import { describe, it } from 'vitest';
import { lessons } from '../../../../services/web/lessons/index.ts';
import { obstacleOf } from '../../../../services/web/lessons/lesson.ts';
import { electionNames } from '../../../../shared/algorithms/elections/index.ts';
import { inTab, live, play } from '../../../helpers/sim/lesson-play.ts';

const clusters = {
  'the default cluster': {},
  ...Object.fromEntries([1, 2, 3, 4].map((seed) => [`seed ${seed}`, { seed }])),
  ...Object.fromEntries([3, 10].map((members) => [`${members} members`, { members }])),
  ...Object.fromEntries(electionNames.map((algorithm) => [algorithm, { election: { algorithm } }])),
  'safe mode': { election: { mode: 'safe' } },
};

describe.each(Object.entries(clusters))('live, with %s', (_, overrides) => {
  const { state } = live(overrides).store.snapshots.last;
  it.each(lessons.filter((lesson) => obstacleOf(lesson, state) === undefined))('$name finishes', (lesson) =>
    play(lesson, live(overrides)),
  );
});

describe.each(lessons.filter(({ keeps }) => keeps !== undefined))(
  '$title, with the algorithm that the user chose',
  (lesson) => {
    it.each(electionNames)('finishes with %s', (name) => play(lesson, inTab(lesson, { [lesson.keeps]: name })));
  },
);
