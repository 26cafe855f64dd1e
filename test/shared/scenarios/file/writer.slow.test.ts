/**
 * A scenario that is written as YAML reads back to the same run. test/shared/scenarios/scenario-writer.endurance.test.ts compares whole
 * runs.
 */
import { describe, expect, it } from 'vitest';
import { seconds } from '../../../../shared/core/time.ts';
import { bully10Crashed } from '../../../../shared/scenarios/catalog/election/lab-sheet.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { writeScenario } from '../../../../shared/scenarios/file/writer.ts';
import { checkRun, configOf } from '../../../../shared/scenarios/scenario.ts';
import { digestOf } from '../../../../shared/simulation/simulator/digest.ts';
import { randomCluster } from '../../../../shared/simulation/simulator/random-cluster.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { readText, writeAndRead } from '../../../helpers/unit/round-trip.ts';

/** Everything that the simulator reads of a scenario. */
function inputsOf(scenario) {
  const { seed, nodes, delay, loss, links = [], span, timeline } = scenario;
  return {
    seed,
    nodes,
    delay,
    loss,
    links,
    span,
    timeline,
    configs: nodes.map(({ role }) => configOf(scenario, role)),
  };
}

describe('the writer of scenario files', () => {
  const clusters = Array.from({ length: 12 }, (_, seed) => randomCluster(seed, seed % 4 === 0 ? { slowdown: 2 } : {}));

  it.each([...scenarios, ...clusters])('gives the simulator the same input for $name', (scenario) => {
    expect(inputsOf(writeAndRead(scenario))).toEqual(inputsOf(scenario));
  });

  it.each([randomCluster(3), randomCluster(1, { slowdown: 2 })])('gives the same run for $name, cut short', (whole) => {
    const scenario = { ...whole, span: seconds(12) };
    expect(digestOf(runScenario(writeAndRead(scenario)).history)).toBe(digestOf(runScenario(scenario).history));
  });

  it('states or mentions every expectation', () => {
    for (const scenario of scenarios) {
      const text = writeScenario(scenario);
      const commented = scenario.expectations.filter(({ says }) => text.includes(`# - ${says}\n`));
      expect(commented.length + readText(text).expectations.length, scenario.name).toBe(scenario.expectations.length);
    }
  });

  it('writes expectations that the run meets', () => {
    const { expectations } = checkRun(runScenario(writeAndRead(bully10Crashed)));
    expect(expectations).toEqual([
      { says: 'all members follow p9 at the end', met: true },
      { says: '28 election messages are delivered', met: true },
    ]);
  });

  it('writes the text of a file again', () => {
    const expected =
      '{ leader: nobody, leaders: 1, entries: 2, messages: { clock: 3:9, bully.ok: 0 }, clocks: { kmc: -2s, all: 0 }, within: 1ms }';
    const text = writeScenario(readText(`lockstep: 2\nname: mine\nexpect: ${expected}`));
    expect(readText(text).expectations).toHaveLength(7);
    expect(writeScenario(readText(text))).toBe(text);
  });

  it.each([
    [3, '', 'median'],
    [4, '', 'usual'],
    [6, 'tuning: { berkeley: { firstRound: mean } }', 'mean'],
  ])('writes version %i with %j as the newest, and keeps its first round', (version, tuning, firstRound) => {
    const text = writeScenario(readText(`lockstep: ${version}\nname: mine\n${tuning}`));
    expect(text).toMatch(/^lockstep: 7\n/);
    expect(configOf(readText(text), 'member').berkeley.firstRound).toBe(firstRound);
  });

  it('names the settings that a file cannot state', () => {
    const text = writeScenario({ ...bully10Crashed, mutex: { grace: seconds(2) } }, ['first\nsecond']);
    expect(text).toMatch(/^# first\n# second\nlockstep: 7\n.*# - mutex\.grace\n$/s);
    expect(readText(text).mutex).toMatchObject({ algorithm: 'central-lease' });
  });

  it.each([
    'clock: program',
    'election: { algorithm: program, ring: [5, 4, 3, 2, 1] }\ntimeline: [1s drop OK]',
    'mutex: program\nlinks: [drop request]',
  ])('writes %j again', (text) => {
    const scenario = readText(`lockstep: 2\nname: mine\n${text}`);
    expect(inputsOf(writeAndRead(scenario))).toEqual(inputsOf(scenario));
  });

  it('turns any name and title into valid ones', () => {
    expect(writeAndRead({ ...bully10Crashed, name: '(stage 2) of: bully', title: 'x: #'.repeat(99) }).name).toBe(
      'stage-2-of-bully',
    );
  });
});
