/**
 * The solution of each example passes the public seeds and 20 seeds of the day in every stage. Each of its bugs fails from
 * ten fixed first seeds, of which a day plays one. `EXAMPLE_SEEDS=200` plays that many seeds, and all ten first seeds.
 * The built-in elections also work if the lowest id wins.
 */

import { describe, expect, it } from 'vitest';
import { loadAssignment } from '../../../../services/grader/check/assignment.ts';
import { builtInFolderOf } from '../../../../shared/teaching/assignments/catalogue.ts';
import { readAssignmentFolder } from '../../../../shared/teaching/assignments/folder/reader.ts';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { shrinkFailure } from '../../../../shared/teaching/assignments/shrink.ts';
import { trialsOf } from '../../../../shared/teaching/assignments/stage-trials.ts';
import { exampleNames } from '../../../../shared/teaching/assignments/types.ts';
import { firstSeedOfDay, howToRepeat, shareOfDay } from '../../../../tools/suites/long/date.ts';
import { exampleBugs, launchInProcess } from '../../../programs/examples.ts';

const seeds = Number(process.env.EXAMPLE_SEEDS ?? 20);
const allFirstSeeds = Array.from({ length: 10 }, (_, i) => 1 + 1_001 * i);
const firstSeeds = process.env.EXAMPLE_SEEDS === undefined ? shareOfDay(allFirstSeeds) : allFirstSeeds;
const timeout = 600_000;

const firstFailure = (assignment, stage, launch, options) =>
  trialsOf(assignment, stage, options)
    .values()
    .map((trial) => runTrial(trial, launch).failure)
    .find((failure) => failure !== undefined);

const explain = (failure) => failure && [`seed ${failure.trial.seed}: ${failure.message}`, ...failure.trace].join('\n');

describe.each(exampleNames.map(loadAssignment))('the solution of $name', (assignment) => {
  it.each(assignment.stages)('passes the stage $name', { timeout }, (stage) => {
    const launch = launchInProcess(`examples/${assignment.name}.mjs`);
    expect(explain(firstFailure(assignment, stage, launch))).toBeUndefined();
    expect(
      explain(firstFailure(assignment, stage, launch, { firstSeed: firstSeedOfDay, seeds })),
      howToRepeat,
    ).toBeUndefined();
  });
});

it.each(exampleBugs)('%s: a program that %s fails the stage %s', { timeout }, (name, _, stageName, invariant, edit) => {
  const assignment = loadAssignment(name);
  const stage = assignment.stages.find((each) => each.name === stageName);
  const launch = launchInProcess(`examples/${name}.mjs`, edit);
  const failures = firstSeeds.map((firstSeed) => firstFailure(assignment, stage, launch, { firstSeed }));
  expect(
    failures.map((failure) => failure?.invariant),
    howToRepeat,
  ).toEqual(firstSeeds.map(() => invariant));
  expect(shrinkFailure(failures[0], launch).invariant).toBe(invariant);
});

/** Gives a program the ids in reverse, so that it elects the lowest node where it would elect the highest. */
const mirrored = (launch) => (node) => {
  const process = launch(node);
  let count = 0;
  const mirror = (value) => ({
    ...value,
    ...Object.fromEntries(['id', 'peer', 'to'].flatMap((key) => (value[key] ? [[key, count + 1 - value[key]]] : []))),
  });
  return {
    ask(text, timeoutMs) {
      const line = JSON.parse(text);
      count ||= line.nodes.length;
      const { answer, printed } = process.ask(JSON.stringify(mirror(line)), timeoutMs);
      return { answer: { ...answer, do: answer.do.map(mirror) }, printed };
    },
    end: () => process.end(),
  };
};

describe.each([
  ['bully', 'solutions/bully.mjs'],
  ['ring', 'solutions/ring.mjs'],
  ['election', 'solutions/bully.mjs'],
])('%s with "winner: lowest"', (name, path) => {
  const text = builtInFolderOf(name, {})
    .get('assignment.yaml')
    .replace(/winner: \w+/, 'winner: lowest');
  const { assignment } = readAssignmentFolder(new Map([['assignment.yaml', text]]));

  it.each(assignment.stages)('passes only the mirrored solution in the stage $name', { timeout }, (stage) => {
    const launch = launchInProcess(path);
    expect(explain(firstFailure(assignment, stage, mirrored(launch), { seeds: 12 }))).toBeUndefined();
    expect(firstFailure(assignment, stage, launch)).toMatchObject({
      invariant: 'election.lowest',
      message: expect.not.stringContaining('high'),
    });
  });
});
