/**
 * Every built-in scenario can run on real nodes: they accept its settings and faults, and get the same configuration as
 * in the simulator.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { type Cluster, parseCluster } from '../../../../services/common/cluster.ts';
import { readConfig } from '../../../../services/common/config/node-config.ts';
import { parseNodeCommand } from '../../../../services/common/control/commands.ts';
import { nodesEnvironment, simulatorOnlySettings } from '../../../../services/lab/runner/environment.ts';
import type { NodeId } from '../../../../shared/core/protocol.ts';
import { milliseconds } from '../../../../shared/core/time.ts';
import { processCommands } from '../../../../shared/monitor/commands/process-commands.ts';
import { mapFaultNodes, rulesOfFault } from '../../../../shared/runtime/faults/types.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { baseLinkRulesOf, configOf } from '../../../../shared/scenarios/scenario.ts';
import { commandOf } from '../../../../shared/scenarios/text.ts';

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

  it("gives real nodes the simulator's configuration", () => {
    expect(simulatorOnlySettings(scenario)).toEqual([]);
    for (const { id, role } of scenario.nodes) {
      const env = {
        CLUSTER: text,
        NODE_ID: `${id}`,
        KEY_FILE: key,
        STATE_DIR: folder,
        ...nodesEnvironment(scenario, 7, milliseconds(500)),
      };
      const read = readConfig(env);
      if (!read.ok) throw new Error(read.errors.join('; '));
      const { election, ...node } = read.config.node;
      const { election: simulatedElection, ...simulated } = configOf(scenario, role);
      expect(node).toEqual(simulated);
      // Without elections, the highest node always leads. Real nodes get this behaviour from manual elections.
      expect(election).toEqual(simulatedElection ?? expect.objectContaining({ begins: 'manual' }));
      const links = (scenario.links ?? []).flatMap((entry) => rulesOfFault(mapFaultNodes(entry, idOf)));
      expect(read.config.rules).toEqual([...links, ...baseLinkRulesOf(scenario)]);
    }
  });

  it('has only commands that real nodes accept', () => {
    for (const entry of scenario.timeline) {
      const { verb, args } = commandOf(entry);
      if ((processCommands as readonly string[]).includes(verb)) continue;
      const result = parseNodeCommand(verb, 'node' in entry ? args.slice(1) : args, cluster);
      expect(result).toMatchObject({ ok: true });
    }
  });
});
