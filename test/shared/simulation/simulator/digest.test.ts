/** The digest of a shared run follows what happened, not how it is worded. */
import { expect, it } from 'vitest';
import { text } from '../../../../shared/runtime/wire/event-schema.ts';
import { events } from '../../../../shared/runtime/wire/events.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { digestOf, proseFields } from '../../../../shared/simulation/simulator/digest.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';

const history = runScenario(scenarios.find(({ name }) => name === 'coordinator-killed')).history;
const digest = digestOf(history);

it('omits every free-text field, except the name and role of a node', () => {
  const free = Object.entries(events).flatMap(([kind, { shape = {} }]) =>
    Object.keys(shape).flatMap((key) => (shape[key] === text ? [`${kind} ${key}`] : [])),
  );
  expect(free.sort()).toEqual(
    [...Object.entries(proseFields).map((entry) => entry.join(' ')), 'node.started name', 'node.started role'].sort(),
  );
});

it('is the same after rewording', () => {
  const reworded = history.map((event) =>
    event.kind === 'election.started' ? { ...event, why: 'other words' } : event,
  );
  expect(reworded).not.toEqual(history);
  expect(digestOf(reworded)).toBe(digest);
});

it('is the same for another order of fields, and after a JSON round trip', () => {
  expect(digestOf(history.map((event) => Object.fromEntries(Object.entries(event).reverse())))).toBe(digest);
  expect(digestOf(JSON.parse(JSON.stringify(history)))).toBe(digest);
});

it.each([
  ['a time', 'election.started', (event) => ({ trueUs: event.trueUs + 1 })],
  ['a nested field', 'election.elected', (event) => ({ term: { ...event.term, number: 99 } })],
  [
    'a reason from a closed list',
    'heartbeat.suspected',
    (event) => ({ why: event.why === 'missed' ? 'unreachable' : 'missed' }),
  ],
])('changes with %s', (_, kind, change) => {
  const i = history.findIndex((event) => event.kind === kind);
  expect(digestOf(history.with(i, { ...history[i], ...change(history[i]) }))).not.toBe(digest);
});
