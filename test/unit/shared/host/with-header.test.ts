import { expect, it } from 'vitest';
import type { EventHeader } from '../../../../shared/history.ts';
import { withHeader } from '../../../../shared/host/with-header.ts';
import { initialStamp } from '../../../../shared/logical/stamp.ts';
import type { Node } from '../../../../shared/node.ts';
import { incarnation, nodeId, type Protocol } from '../../../../shared/protocol.ts';
import { randomCluster } from '../../../../shared/sim/random-cluster.ts';
import { createScenarioSimulator } from '../../../../shared/sim/run-scenario.ts';
import { type ClockTime, seconds, type TrueTime } from '../../../../shared/time.ts';

it('an event keeps all the fields that its protocol emitted, in the same order', () => {
  const bodies = new Map<string, Node['event']>();
  const collect = (protocol: Protocol<Node>): Protocol<Node> => ({
    ...protocol,
    step(state, input, now) {
      const step = protocol.step(state, input, now);
      for (const effect of step.effects) if (effect.kind === 'emit') bodies.set(effect.event.kind, effect.event);
      return step;
    },
  });
  for (const seed of [1, 2, 3, 4])
    createScenarioSimulator(randomCluster(seed, {}), { seed, mutate: collect, observe: () => undefined }).run(seconds(10));
  const literals = ['cristian.sampled', 'ledger.accepted', 'mutex.requested', 'mutex.entered', 'mutex.exited', 'mutex.written'];
  expect([...bodies.keys()]).toEqual(expect.arrayContaining(literals));
  const clockUs = 5 as ClockTime;
  const header: EventHeader = { seq: 1, node: nodeId(2), incarnation: incarnation(3), trueUs: 4 as TrueTime, clockUs, ...initialStamp(clockUs) };
  for (const body of bodies.values()) expect(Object.entries(withHeader(header, body))).toEqual(Object.entries({ ...header, ...body }));
});
