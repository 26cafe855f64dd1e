/** Members that seem to wait for each other when a run ends, although a message is on its way. */
import { expect, it } from 'vitest';
import { findLastWaits, findTransit } from '../../../../services/lab/runner/run-waits.ts';
import { RunJournal } from '../../../../shared/monitor/journal/run-journal.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { readScenarioText } from '../../../helpers/swarm/chapter-scenario.ts';

function endOf(algorithm, span, timeline) {
  const settings = `mutex: { algorithm: ${algorithm}, think: off }\ndelay: 100ms\nspan: ${span}\ntimeline: [${timeline}]`;
  const run = runScenario(readScenarioText(`lockstep: 6\nname: x\nnodes: [a, b]\nelection: bully\n${settings}`));
  const journal = new RunJournal(run);
  for (const event of run.history) journal.observe(event);
  const waits = findLastWaits(run, journal);
  return { waits: waits.waits.map(({ node, from }) => `${node} ${from}`), transit: findTransit(run, journal, waits) };
}

it('lets only the requester wait while its GRANT is on its way', () =>
  expect(endOf('central', '5.15s', '5s enter a')).toEqual({ waits: ['a b'], transit: undefined }));

it('finds the message between two members that each lack the other’s REPLY', () =>
  expect(endOf('ricart-agrawala', '5.05s', '5s enter a, 5s enter b')).toEqual({
    waits: ['a b', 'b a'],
    transit: ['a', 'b'],
  }));
