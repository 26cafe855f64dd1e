/** Plays a lesson without a browser, as the web UI's player does. */
import { expect } from 'vitest';
import { parseEdit, prepareExperiment } from '../../../services/web/data/simulation/experiment/experiment.ts';
import { readScenarioRun } from '../../../services/web/data/simulation/experiment/scenario-file-reader.ts';
import { SimulatedCluster } from '../../../services/web/data/simulation/worker/cluster.ts';
import { Store } from '../../../services/web/data/state/store.ts';
import { commandDelayUs } from '../../../services/web/lessons/clusters.ts';
import { assignRoles, explainPart } from '../../../services/web/lessons/lesson.ts';
import { scenarios } from '../../../shared/scenarios/catalog/index.ts';

/** The cluster of a browser tab. As there, commands become edits, and each part sees the whole run. */
export function inTab(lesson, instead = {}) {
  const { file } = lesson.experiment.scenario;
  const { scenario } =
    file === undefined ? lesson.experiment : readScenarioRun(new TextEncoder().encode(file), lesson.name).shared;
  const experiment = prepareExperiment(
    { ...lesson.experiment, scenario, instead: { ...lesson.experiment.instead, ...instead } },
    scenarios,
  );
  const edits = [];
  const store = new Store();
  let cluster: SimulatedCluster;
  const run = () => {
    cluster = new SimulatedCluster({ ...experiment, edits });
    store.apply(cluster.hello(edits.length, 0), 0);
    while (!cluster.isOver) for (const frame of cluster.tick()) store.apply(frame, 0);
  };
  run();
  return {
    store,
    send(commands, afterUs) {
      const atUs = afterUs + commandDelayUs;
      edits.push(
        ...commands.map(({ verb, args }) => parseEdit([`${atUs}us`, verb, ...args].join(' '), experiment.scenario)),
      );
      run();
      return atUs;
    },
    history: () => cluster.history,
  };
}

/** Plays all parts, and returns their steps. */
export function play(lesson, { store, send }) {
  const { startUs } = lesson;
  const roles = assignRoles(store.snapshots.at(startUs).state) ?? expect.fail('there is no leader');
  const steps = [];
  let [sinceUs, endUs] = [startUs, startUs];
  for (const [i, part] of lesson.parts.entries()) {
    if (part.commands !== undefined) sinceUs = send(part.commands(roles), endUs);
    const explanation =
      explainPart(part, store, roles, sinceUs, store.snapshots.last.atUs) ?? expect.fail(`part ${i} did not happen`);
    expect(explanation.steps, `part ${i}`).toHaveLength(part.stepCount);
    endUs = Math.max(endUs, explanation.atUs);
    steps.push(...explanation.steps);
  }
  checkSteps(steps);
  return steps;
}

function checkSteps(steps): void {
  expect(steps[0].picture, 'the first step has a picture').toBeDefined();
  let open: readonly string[] | undefined;
  for (const { options, answer, ...shown } of steps) {
    expect(JSON.stringify(shown)).not.toMatch(/undefined|NaN|Infinity|–|"(?:us|\w+Us)":null/);
    if (options !== undefined) expect(open, 'the previous question has no answer').toBeUndefined();
    if (answer !== undefined) expect(open).toContain(answer);
    open = answer === undefined ? (options ?? open) : undefined;
  }
  expect(open, 'the last question has no answer').toBeUndefined();
}

export const answersOf = (steps) => steps.flatMap(({ answer }) => answer?.replaceAll('\u00a0', ' ') ?? []);
