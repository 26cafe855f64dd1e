/** Plays a lesson without a browser, as the web UI's player does. */
import { expect } from 'vitest';
import { parseEdit, prepareExperiment } from '../../../services/web/data/simulation/experiment/experiment.ts';
import { readScenarioRun } from '../../../services/web/data/simulation/experiment/scenario-file-reader.ts';
import { SimulatedCluster } from '../../../services/web/data/simulation/worker/cluster.ts';
import { Store } from '../../../services/web/data/state/store.ts';
import { commandDelayUs } from '../../../services/web/lessons/clusters.ts';
import { assignRoles, explainPart } from '../../../services/web/lessons/lesson.ts';
import { eventsForViewers } from '../../../shared/monitor/viewer-data.ts';
import { scenarios } from '../../../shared/simulation/scenario/catalog/index.ts';
import { createSimulatedConsole } from '../browser/simulated-console.ts';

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
    startUs: lesson.startUs,
    send(commands, afterUs) {
      const atUs = afterUs + commandDelayUs;
      edits.push(
        ...commands.map(({ verb, args }) => parseEdit([`${atUs}us`, verb, ...args].join(' '), experiment.scenario)),
      );
      run();
      return atUs;
    },
    wait: () => false,
    history: () => cluster.history,
  };
}

/** The console of the default cluster, whose members also request the lock by themselves. */
export function live(overrides = {}) {
  const { monitor, router, advance, hello } = createSimulatedConsole(overrides);
  const store = new Store();
  store.apply({ type: 'hello', ...hello }, 0);
  let [seq, messagesUs, count] = [0, 0, 0];
  const forward = () => {
    store.apply({ type: 'state', ...monitor.snapshot }, 0);
    const page = monitor.history.after(seq, 10_000);
    store.apply({ type: 'events', events: eventsForViewers(page.events) }, 0);
    seq = page.next;
    const messages = monitor.messages.after(messagesUs);
    if (messages !== undefined) store.apply({ type: 'messages', ...messages }, 0);
    messagesUs = messages?.uptoUs ?? messagesUs;
  };
  advance(12, forward);
  return {
    store,
    startUs: monitor.snapshot.atUs,
    async send(commands) {
      advance(1, forward);
      for (const { verb, args } of commands)
        expect(await router.execute({ id: `${count++}`, verb, args }), verb).toMatchObject({ ok: true });
      return monitor.snapshot.atUs;
    },
    wait() {
      advance(0.5, forward);
      return monitor.snapshot.atUs < 90e6;
    },
  };
}

/** Plays all parts, and returns their steps. */
export async function play(lesson, { store, startUs, send, wait }) {
  const roles = assignRoles(store.snapshots.at(startUs).state) ?? expect.fail('there is no leader');
  const steps = [];
  let [sinceUs, endUs] = [startUs, startUs];
  for (const part of lesson.parts) {
    if (part.commands !== undefined) sinceUs = await send(part.commands(roles), endUs);
    const explain = () => explainPart(part, store, roles, sinceUs, store.snapshots.last.atUs);
    while (explain() === undefined && wait());
    const explanation = explain() ?? expect.fail(`“${part.preview(roles)}” did not happen`);
    expect(explanation.steps, part.preview(roles)).toHaveLength(part.stepCount);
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
