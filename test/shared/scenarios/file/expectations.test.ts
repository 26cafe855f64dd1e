/** The `expect` field of a scenario file, and what an unmet expectation reports. */
import { expect, it } from 'vitest';
import { checkRun } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { formatRunReport } from '../../../helpers/run-report.ts';
import { readText } from '../../../helpers/unit/round-trip.ts';

/** c is down. a and b exchange one ELECTION, one OK and one COORDINATOR. */
const election =
  'nodes: [a, b, c]\nelection: { begins: manual }\ndelay: 10ms\nspan: 400ms\ntimeline: [100ms kill c, 150ms elect a]';
/** The mean of the three clocks is five minutes ahead. */
const clocks =
  'nodes: { a: { offset: 25min }, b: { offset: -10min }, c: {} }\ntuning: { berkeley: { average: mean } }\ndelay: 10ms\nspan: 1s';
const fileOf = (cluster, expected) => `lockstep: 2\nname: mine\nexpect: { ${expected} }\n${cluster}`;

it.each([
  ['messages: { election: 3, bully: 3, BULLY.OK: 1, bully.election: 1:2, mutex: 0 }', election],
  ['clocks: { all: 5min, a: 300s }', clocks],
  ['clocks: { 1: 299s }, within: 1s', clocks],
])('%s is met', (expected, cluster) => {
  const { expectations } = checkRun(runScenario(readText(fileOf(cluster, expected))));
  expect(new Set(expectations.map(({ met, instead }) => `${met} ${instead}`))).toEqual(new Set(['true undefined']));
});

it.each([
  ['leader: a', 'all running members follow b', election],
  ['leader: b', 'a follows c; b follows b', `${election}\nlinks: [drop bully.coordinator]`],
  ['leaders: 2', 'it is 1', election],
  ['entries: 1', 'it is entered 0 times', election],
  ['messages: { bully: 4:9 }', '3 are delivered (1 bully.election, 1 bully.ok, 1 bully.coordinator)', election],
  ['messages: { bully.ok: 0 }', '1 is delivered', election],
  ['clocks: { c: 0 }', 'c is down', election],
  ['clocks: { a: 25min }', 'a ends at +5 min', clocks],
])('%s is not met, because %s', (expected, instead, cluster) => {
  const run = runScenario(readText(fileOf(cluster, expected)));
  const result = checkRun(run);
  expect(result).toMatchObject({ held: false, expectations: [{ met: false, instead }] });
  expect(formatRunReport(run, result, { withTranscript: false })).toContain(
    `NOT MET ${result.expectations[0].says}; instead, ${instead}`,
  );
});

it.each([
  ['messages: { buly: 3 }', /found "buly".*bully/],
  ['messages: { heartbeat.beat: 3 }', /expected a kind of message/],
  ['messages: { bully: 9:3 }', /found "9:3", expected a whole number/],
  ['messages: 28', /expected a mapping such as/],
  ['clocks: { d: 0 }', /found "d".*expected one of these names/],
  ['clocks: { a: 5 }', /the unit is missing/],
])('%s is refused', (expected, error) => expect(() => readText(fileOf(election, expected))).toThrow(error));
