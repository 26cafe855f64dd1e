import { expect, it } from 'vitest';
import { loadAssignment } from '../../../../services/grader/check/assignment.ts';
import { assignmentNames, exampleNames } from '../../../../shared/teaching/assignments/types.ts';
import { findUsualMistakes } from '../../../../shared/teaching/assignments/usual-mistakes.ts';

it.each([...assignmentNames, ...exampleNames])('the task of %s lists several usual mistakes', (name) =>
  expect(findUsualMistakes(loadAssignment(name).task)).toMatch(/^- .*(?:\n- .*)+$/),
);

it.each([
  [undefined, undefined],
  ['# Lab\n\nAvoid the usual mistakes', undefined],
  ['## Usual mistakes\n\n## Stages', undefined],
  ['# Lab\r\n### Usual Mistakes\r\n- one\r\n', '- one'],
  ['# Lab\r## Usual mistakes\r- one\r- two\r## Stages\r', '- one\n- two'],
])('finds in the task %j: %j', (task, expected) => expect(findUsualMistakes(task)).toBe(expected));
