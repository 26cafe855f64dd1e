/** Events that reach the console late, or never, must not give a sound lock the verdict `bug`. */
import { expect, it } from 'vitest';
import { Monitor } from '../../../../../services/console/monitor/monitor.ts';
import { readScenario } from '../../../../../shared/scenario/file/reader.ts';
import { clockAssumptionsOf } from '../../../../../shared/scenario/scenario.ts';
import { runScenario } from '../../../../../shared/sim/run-scenario.ts';
import { delaysOf, electionConfigOf, mutexConfigOf } from '../../../../../shared/tuning.ts';

const { scenario, errors } = readScenario({
  lockstep: 1,
  name: 'busy',
  nodes: 5,
  span: '12s',
  mutex: { algorithm: 'ricart-agrawala', think: '300ms' },
});
if (scenario === undefined) throw new Error(errors.join());
const { history } = runScenario(scenario);
/** The trouble starts while this node is in the critical section. */
const entry = history.find(({ kind, trueUs }) => kind === 'mutex.entered' && trueUs > 3e6);

/** From `entry` until 8 s the `silent` nodes send nothing. Then they send the events of that time, or have lost them. */
function finalVerdicts(silent, outcome) {
  const mutex = { ...mutexConfigOf(scenario.mutex, delaysOf(scenario)), fencing: true };
  const monitor = new Monitor(scenario.nodes, 'processes', clockAssumptionsOf(scenario), electionConfigOf(scenario), mutex);
  const unsent = new Map(monitor.nodes.map(({ id }) => [id, history.filter(({ node }) => node === id).map((e, i) => ({ ...e, seq: i + 1 }))]));
  for (const node of monitor.nodes)
    monitor.handleFrame(node, { type: 'hello', bootId: 'b', name: node.name, role: node.role, incarnation: entry.incarnation, trueUs: 0 }, 0);
  for (let nowUs = 1e5; nowUs <= scenario.span; nowUs += 1e5) {
    for (const node of monitor.nodes) {
      const isAffected = silent.includes(node.id);
      const untilUs = isAffected && nowUs < 8e6 ? Math.min(nowUs, entry.trueUs) : nowUs;
      const isLost = ({ trueUs }) => isAffected && outcome === 'lost' && trueUs > entry.trueUs && trueUs < 8e6;
      const due = unsent.get(node.id).filter(({ trueUs }) => trueUs <= untilUs);
      unsent.get(node.id).splice(0, due.length);
      monitor.handleFrame(node, { type: 'events', events: due.filter((event) => !isLost(event)) }, nowUs);
      if (untilUs === nowUs) monitor.handleFrame(node, { type: 'upto', trueUs: nowUs, messages: {}, awaits: [] }, nowUs);
    }
    monitor.tick(nowUs);
  }
  return monitor.snapshot.state.verdicts;
}

const others = [1, 2, 3, 4, 5].filter((id) => id !== entry.node);

it.each([
  ['late', 1],
  ['late', 3],
  ['lost', 1],
  ['lost', 3],
])('finds no bug if events are %s, from %i nodes', (outcome, count) => {
  const verdicts = finalVerdicts([entry.node, ...others].slice(0, count), outcome);
  expect(verdicts.filter(({ verdict }) => verdict === 'bug').map(({ rule, detail }) => `${rule}: ${detail}`)).toEqual([]);
  expect(verdicts.find(({ rule }) => rule === 'mutex.exclusion').verdict).toBe('inconclusive');
});
