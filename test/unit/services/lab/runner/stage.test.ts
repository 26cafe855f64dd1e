/** Every scenario can be played by real nodes: they understand all that they are told of it, and run the same as in the simulator. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { type Cluster, parseCluster } from '../../../../../services/common/cluster.ts';
import { readConfig } from '../../../../../services/common/config/node-config.ts';
import { parseNodeCommand } from '../../../../../services/common/control/commands.ts';
import { processCommands } from '../../../../../services/console/control/process-control.ts';
import { nodesEnvironment, simulatorOnlySettings } from '../../../../../services/lab/runner/environment.ts';
import { mapFaultNodes, rulesOfFault } from '../../../../../shared/faults/types.ts';
import type { NodeId } from '../../../../../shared/protocol.ts';
import { scenarios } from '../../../../../shared/scenario/catalog/index.ts';
import { baseLinkRulesOf, configOf } from '../../../../../shared/scenario/scenario.ts';
import { commandOf } from '../../../../../shared/scenario/text.ts';
import { milliseconds } from '../../../../../shared/time.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-test-'));
afterAll(() => rmSync(folder, { recursive: true }));
const key = join(folder, 'key');
writeFileSync(key, Buffer.alloc(32));

const clusterOf = (scenario: (typeof scenarios)[number]): string =>
  scenario.nodes.map(({ id, name, role }, i) => `${id}=${name}:${role}@localhost:${4_000 + i}`).join(',');

describe.each(scenarios)('$name', (scenario) => {
  const text = clusterOf(scenario);
  const parsed = parseCluster(text);
  const cluster: Cluster = parsed.ok ? parsed.cluster : expect.fail(parsed.errors.join());
  const idOf = (name: string): NodeId => cluster.find((peer) => peer.name === name)?.id ?? expect.fail(name);

  it('is told to real nodes whole', () => {
    expect(simulatorOnlySettings(scenario)).toEqual([]);
    for (const { id, role } of scenario.nodes) {
      const own = { CLUSTER: text, NODE_ID: `${id}`, KEY_FILE: key, STATE_DIR: folder, ...nodesEnvironment(scenario, 7, milliseconds(500)) };
      const read = readConfig(own);
      if (!read.ok) throw new Error(read.errors.join('; '));
      const { election, ...node } = read.config.node;
      const { election: held, ...simulated } = configOf(scenario, role);
      expect(node).toEqual(simulated);
      // Without elections the highest leads for ever, which real nodes look at as well.
      expect(election).toEqual(held ?? expect.objectContaining({ begins: 'when-told' }));
      const links = (scenario.links ?? []).flatMap((deed) => rulesOfFault(mapFaultNodes(deed, idOf)));
      expect(read.config.rules).toEqual([...links, ...baseLinkRulesOf(scenario)]);
    }
  });

  it('has deeds that can be done to them', () => {
    for (const deed of scenario.timeline) {
      const { verb, args } = commandOf(deed);
      if ((processCommands as readonly string[]).includes(verb)) continue;
      const order = parseNodeCommand(verb, 'node' in deed ? args.slice(1) : args, cluster);
      expect(order).toMatchObject({ ok: true });
    }
  });
});
