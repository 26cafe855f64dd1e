/** Plays a lesson without a browser, as the web UI's player does. */
import { expect } from 'vitest';
import { eventsForViewers } from '../../../services/console/monitor/viewer-data.ts';
import { commandDelayUs } from '../../../services/web/lessons/clusters.ts';
import { assignRoles, contextOf } from '../../../services/web/lessons/lesson.ts';
import { parseEdit, prepareExperiment } from '../../../services/web/simulation/experiment/experiment.ts';
import { SimulatedCluster } from '../../../services/web/simulation/worker/cluster.ts';
import { createStore } from '../../../services/web/state/store.ts';
import { scenarios } from '../../../shared/scenario/catalog/index.ts';
import { createSimulatedConsole } from '../../browser/simulated-console.ts';

/** The cluster of a browser tab. As there, commands become edits, and each step sees the whole run. */
export function inTab(lesson, instead = {}) {
  const experiment = prepareExperiment({ ...lesson.experiment, instead: { ...lesson.experiment.instead, ...instead } }, scenarios);
  const edits = [];
  const store = createStore();
  const run = () => {
    const cluster = new SimulatedCluster({ ...experiment, edits });
    store.apply(cluster.hello(edits.length, 0), 0);
    while (!cluster.isOver) for (const frame of cluster.tick()) store.apply(frame, 0);
  };
  run();
  return {
    store,
    startUs: lesson.startUs,
    send(commands, afterUs) {
      const atUs = afterUs + commandDelayUs;
      edits.push(...commands.map(({ verb, args }) => parseEdit([`${atUs}us`, verb, ...args].join(' '), experiment.scenario)));
      run();
      return atUs;
    },
    wait: () => false,
  };
}

/** The console of the default cluster, whose members also request the lock by themselves. */
export function live() {
  const { monitor, router, advance, hello } = createSimulatedConsole();
  const store = createStore();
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
      for (const { verb, args } of commands) expect(await router.execute({ id: `${count++}`, verb, args }), verb).toMatchObject({ ok: true });
      return monitor.snapshot.atUs;
    },
    wait() {
      advance(0.5, forward);
      return monitor.snapshot.atUs < 90e6;
    },
  };
}

/** Plays all steps, and returns their texts and the answers. */
export async function play(lesson, { store, startUs, send, wait }) {
  const roles = assignRoles(store.snapshots.at(startUs).state) ?? expect.fail('there is no leader');
  const [texts, answers] = [[], []];
  let [sinceUs, afterUs] = [startUs, startUs];
  let open: readonly string[] | undefined;
  for (const step of lesson.steps) {
    if ('ask' in step) {
      expect(open, 'the previous question has no answer').toBeUndefined();
      open = step.ask(roles).options;
      texts.push(step.ask(roles).text);
      continue;
    }
    if (step.commands !== undefined) sinceUs = await send(step.commands(roles), afterUs);
    const find = () => step.findResult(contextOf(store, roles, sinceUs, afterUs, store.snapshots.last.atUs));
    while (find() === undefined && wait());
    const result = find() ?? expect.fail(`“${step.preview(roles)}” did not happen after: ${texts.join(' ')}`);
    afterUs = result.atUs;
    texts.push(step.preview(roles), result.text);
    if (result.answer === undefined) continue;
    expect(open).toContain(result.answer);
    answers.push(result.answer.replaceAll('\u00a0', ' '));
    open = undefined;
  }
  expect(open, 'the last question has no answer').toBeUndefined();
  for (const text of texts) {
    expect(text).not.toMatch(/undefined|NaN|Infinity|–/);
    // Every member is named with its id. The page shows no id for a device, so the text has none either.
    expect(text).not.toMatch(/\b(kmc|mit|tapmi|sols|master)\b(?!\s\(id\s\d+\))/);
    expect(text).not.toMatch(/\bmobile\s\(id/);
  }
  return answers;
}
