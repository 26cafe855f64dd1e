/** A simulated cluster, and a user who reads the answer on its clocks and does what it says. */

import { expect } from 'vitest';
import { judgeClocks, spreadOf } from '../../../shared/runtime/clock-agreement.ts';
import { updateClockRecord } from '../../../shared/runtime/clock-record.ts';
import { errorAt, slewAt } from '../../../shared/runtime/oracle.ts';
import { describeInFull } from '../../../shared/runtime/sentences/clock-agreement.ts';
import { createScenarioSimulator, executeScenarioEntry } from '../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../sim/scenario-of.ts';
import { realLimits } from '../unit/clock-limits.ts';

/** A remedy stands if it is shown for this many seconds, which is longer than an election and a round take. */
const standsAfter = 6;
/** A clock is right up to the first error, and wrong from the second. The small faults add up to less than the first. */
const [maxRightUs, minWrongUs] = [200e6, 400e6];

/** Runs the scenario, and then follows each remedy that stands. Returns them. `rightUs` is the error of a right clock. */
export function followRemedies(fields, rightUs = 0) {
  const scenario = scenarioOf({ lockstep: 5, ...fields });
  const nodes = new Map(scenario.nodes.map(({ id, name, role }) => [id, { id, name, role, record: {} }]));
  const setup = { clock: scenario.clock };
  const story = [JSON.stringify(fields)];
  const sim = createScenarioSimulator(scenario, { seed: scenario.seed, vectors: false, observe });

  function observe(event) {
    const node = nodes.get(event.node);
    node.record = updateClockRecord(node.record, event);
    if (event.kind === 'clock.line') node.segment = event;
    if (event.kind === 'node.stopped') node.segment = undefined;
    if (event.kind === 'node.switched') setup.clock = event.clock;
  }

  const listClocks = () =>
    [...nodes.values()].flatMap(({ id, name, role, record, segment }) => {
      if (segment === undefined) return [];
      const [errorUs, slew] = [errorAt(segment, sim.now()), slewAt(segment, sim.now())];
      const clock = { ...record, errorUs, slew, driftPpm: segment.driftPpm, status: segment.status };
      return { name, role, clock, leads: segment.leader === id, offUs: errorUs + (slew?.pendingUs ?? 0) - rightUs };
    });
  const listNames = (isAt) => listClocks().flatMap(({ name, offUs }) => (isAt(Math.abs(offUs)) ? name : []));
  const spreadOfTargets = () => spreadOf(listClocks().map(({ offUs }) => offUs));
  const describeClocks = () => listClocks().map(({ name, offUs }) => `${name} ${(offUs / 1e6).toFixed(2)}`);
  const fail = (problem) => expect.fail([problem, ...story, `targets now: ${describeClocks()}`].join('\n'));

  function readAfterSecond() {
    sim.run(1e6);
    const clocks = listClocks();
    const answer = judgeClocks({
      nodes: clocks,
      setup,
      clockLimits: realLimits,
      leader: clocks.findLast(({ leads }) => leads)?.name ?? null,
    });
    const text = describeInFull(answer);
    if (answer.distanceUs > answer.spreadUs) fail(`a distance is larger than the spread: ${text}`);
    return { text, remedy: /to repair it, (.*)\.$/.exec(text)?.[1] };
  }

  /** Waits for a remedy that stands, or until all clocks have been on their way to one time for as long. */
  function awaitRemedy() {
    let [last, seconds] = [undefined, 0];
    for (let left = 120; left > 0; left -= 1) {
      const { text, remedy } = readAfterSecond();
      const isSettled = remedy !== undefined || spreadOfTargets() < 20_000;
      [last, seconds] = [remedy, isSettled && remedy === last ? seconds + 1 : 0];
      if (seconds < standsAfter) continue;
      story.push(`${sim.now() / 1e6} s: ${text} Targets: ${describeClocks()}`);
      return remedy;
    }
    return fail(`the clocks do not come together: ${readAfterSecond().text}`);
  }

  function follow(remedy) {
    const [verb, ...words] = remedy.split(/,? /);
    const all = [...nodes.values()];
    const absent = all.find(({ role, segment }) => role === 'member' && segment === undefined);
    const names = verb === 'bring' ? [absent.name] : words.filter((word) => all.some(({ name }) => name === word));
    for (const command of { kill: ['kill', 'restart'], bring: ['restart'] }[verb] ?? [verb])
      for (const name of names) {
        const [entry] = scenarioOf({ lockstep: 5, ...fields, timeline: [`0s ${command} ${name}`] }).timeline;
        executeScenarioEntry(sim, scenario, entry);
        readAfterSecond();
      }
  }

  while (sim.now() < scenario.span) readAfterSecond();
  const followed = [];
  for (let remedy = awaitRemedy(); remedy !== undefined; ) {
    if (followed.includes(remedy)) fail(`"${remedy}" has to be followed twice`);
    followed.push(remedy);
    // Within the panic limit, the algorithms themselves follow a leader that has jumped, or average its clock.
    const right = spreadOfTargets() > 1_000e6 ? listNames((us) => us < maxRightUs) : [];
    follow(remedy);
    remedy = awaitRemedy();
    const spoilt = listNames((us) => us > minWrongUs).filter((name) => right.includes(name));
    if (spoilt.length > 0) fail(`"${followed.at(-1)}" has given ${spoilt} a wrong time`);
  }
  return followed;
}
