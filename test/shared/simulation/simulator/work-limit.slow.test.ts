/** The simulator stops a run that would never end, and no run that is only busy. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { job } from '../../../../services/lab/parallel/compare-job.ts';
import { createSharedState, runPart } from '../../../../services/lab/parallel/job.ts';
import { SimulatedCluster } from '../../../../services/web/data/simulation/worker/cluster.ts';
import type { Protocol } from '../../../../shared/core/protocol.ts';
import type { Node } from '../../../../shared/runtime/node/node.ts';
import { createScenarioSimulator } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { runToEnd } from '../../../../shared/simulation/simulator/slices.ts';
import { lockstep, temporaryFolder } from '../../../helpers/run-command.ts';
import { scenarioOf } from '../../../helpers/sim/scenario-of.ts';

const timeStops = { nodes: 2, delay: 'none', mutex: { algorithm: 'ricart-agrawala', think: 'saturated', hold: '0s' } };

function simulate(fields: object, mutate = (protocol: Protocol<Node>): Protocol<Node> => protocol): number {
  const scenario = scenarioOf(fields);
  const sim = createScenarioSimulator(scenario, { seed: 1, mutate, observe: () => undefined });
  sim.run(scenario.span);
  return [...sim.counts.values()].reduce((total, { delivered }) => total + delivered, 0);
}

/** Returns each message to its sender twice. */
const echoTwice = (protocol: Protocol<Node>): Protocol<Node> => ({
  start: protocol.start,
  step(state, input, now) {
    if (input.kind !== 'message') return protocol.step(state, input, now);
    const echo = { kind: 'send', to: input.from, message: input.message } as const;
    return { state, effects: [echo, echo] };
  },
});

it('stops a run whose messages multiply', () => {
  expect(() => simulate({ nodes: 2, election: 'bully' }, echoTwice)).toThrow(
    /stopped at 0\.\d+ s, because its messages keep causing more/,
  );
});

it('does not stop a saturated lock on links with the shortest delay', () => {
  const fields = {
    ...timeStops,
    delay: 'constant:1us',
    span: '270ms',
    mutex: { ...timeStops.mutex, algorithm: 'token-ring' },
  };
  expect(simulate(fields)).toBeGreaterThan(15_000);
});

it('does not stop a run in which a link delivers the messages that it has held for minutes', () => {
  const election = { algorithm: 'bully', detector: { every: '100ms' } };
  expect(() => simulate({ nodes: 3, election, timeline: ['1s hold kmc 4min'], span: '242s' })).not.toThrow();
});

it('gives the reason, the verdicts so far and a failing exit code in `run`', async () => {
  const path = join(temporaryFolder(), 'endless.json');
  writeFileSync(path, JSON.stringify({ lockstep: 2, name: 'endless', ...timeStops }));
  const { code, out, err } = await lockstep('run', path);
  expect(code).toBe(2);
  expect(out).toMatch(/\d+ (other )?invariants hold/);
  expect(err).toMatch(/^The run never ends, because time stops at 0\.25 s/);
});

it('gives the reason, the verdicts so far and a failing exit code in the jobs of `compare` and `simulate`', () => {
  expect(runToEnd(runPart(job.create([scenarioOf(timeStops)]), 0, createSharedState(1)))).toMatchObject({
    exitCode: 2,
    error: { message: expect.stringMatching(/time stops.+so far:.+holds +mutex\.exclusion/s) },
  });
});

it('ends the run with the reason and the verdicts so far in the web UI', () => {
  const cluster = new SimulatedCluster({ scenario: scenarioOf(timeStops), edits: [] });
  while (!cluster.isOver) cluster.tick();
  expect(cluster.stopReason).toMatch(/time stops at 0\.25 s/);
  expect(cluster.check()).toMatchObject({
    held: false,
    verdicts: expect.arrayContaining([expect.objectContaining({ rule: 'mutex.exclusion' })]),
  });
});
