/** The lessons finish on a live cluster, and with every algorithm that the user may have chosen. */
import { describe, it } from 'vitest';
import { lessons } from '../../services/web/lessons/index.ts';
import { obstacleOf } from '../../services/web/lessons/lesson.ts';
import { electionNames } from '../../shared/elections/index.ts';
import { lockNames } from '../../shared/locks/index.ts';
import { inTab, live, play } from '../sim/web/lesson-play.ts';

const defaultState = live().store.snapshots.last.state;

it.each(lessons.filter((lesson) => obstacleOf(lesson, defaultState) === undefined))('$name finishes on the default live cluster', (lesson) =>
  play(lesson, live()),
);

describe.each(lessons.filter(({ keeps }) => keeps !== undefined))('$title, with the algorithm that the user chose', (lesson) => {
  it.each({ election: electionNames, mutex: lockNames }[lesson.keeps])('finishes with %s', (name) =>
    play(lesson, inTab(lesson, { [lesson.keeps]: name })),
  );
});
