/** The monitor does not throw for any sequence of well-formed events, whatever the verdicts are. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { electionDefaults } from '../../../shared/algorithms/elections/config.ts';
import { mutexDefaults } from '../../../shared/algorithms/locks/config.ts';
import { nodeId } from '../../../shared/core/protocol.ts';
import { ppm } from '../../../shared/core/time.ts';
import { Monitor } from '../../../shared/monitor/monitor.ts';
import { events } from '../../../shared/runtime/wire/events.ts';
import { arbitrary } from '../../helpers/fuzz/arbitrary.ts';
import { decodeEvents } from '../../helpers/unit/decode-events.ts';
import { cluster as others } from '../../helpers/unit/fake-nodes.ts';

const cluster = [...others, { id: nodeId(103), name: 'ledger', role: 'ledger' as const }];
const roles = new Map(cluster.map(({ id, role }) => [id as number, role]));
const wallUs = Date.UTC(2026, 0) * 1_000;

const randomEvent = fc.record({
  by: fc.constantFrom(...cluster.map(({ id }) => id as number)),
  after: fc.nat(200_000),
  start: fc.boolean(),
  event: fc.oneof(
    ...Object.values(events).map((schema) => arbitrary(schema, { cluster: roles, from: { id: 1, incarnation: 1 } })),
  ) as fc.Arbitrary<object>,
});

it('the monitor survives random events in random order', async () => {
  await fc.assert(
    fc.property(
      fc.array(randomEvent, { minLength: 50, maxLength: 300 }),
      fc.constantFrom('central-lease', 'maekawa', 'raymond', 'lamport'),
      (history, algorithm) => {
        const monitor = new Monitor(cluster, 'processes', { rho: ppm(200) }, electionDefaults, {
          ...mutexDefaults,
          algorithm,
          fencing: true,
          ledger: nodeId(103),
        });
        const incarnations = new Map(cluster.map(({ id }) => [id as number, 1]));
        const seqs = new Map<number, number>();
        let now = 0;
        const hello = (id: number): void => {
          const node = monitor.nodes.find((n) => n.id === id) ?? expect.fail();
          const { name, role } = node;
          monitor.handleFrame(
            node,
            { type: 'hello', bootId: 'b', name, role, incarnation: incarnations.get(id) ?? 1, trueUs: now },
            now,
          );
        };
        for (const id of roles.keys()) hello(id);
        for (const { by, after, start, event } of history) {
          now += after;
          if (start && after % 10 === 0) {
            incarnations.set(by, (incarnations.get(by) ?? 1) + 1);
            seqs.set(by, 0);
            hello(by);
          }
          const seq = (seqs.get(by) ?? 0) + 1;
          seqs.set(by, seq);
          const header = {
            seq,
            node: by,
            incarnation: incarnations.get(by),
            trueUs: now,
            clockUs: now,
            lamport: seq,
            vector: {},
            hybrid: { l: now, c: 0 },
          };
          const frame = decodeEvents([{ ...event, ...header }], { node: by, cluster: roles, wallUs, nowUs: now });
          for (const node of monitor.nodes) {
            if (node.id === by) monitor.handleFrame(node, frame, now);
            monitor.handleFrame(node, { type: 'upto', trueUs: now, messages: {} }, now);
          }
          monitor.tick(now);
        }
      },
    ),
    { numRuns: 15 },
  );
});
