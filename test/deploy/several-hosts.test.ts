/** Checks that the Docker Swarm stack describes the same cluster as the other runtimes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseCluster } from '../../services/common/cluster.ts';
import { generateComposeFile } from '../../services/lab/compose/compose-file.ts';
import { generateStackFile } from '../../services/lab/compose/stack-file.ts';
import { clusterOf } from '../../services/launcher/cluster.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
/** A large cluster uses more YAML aliases than the parser allows by default. */
const parseOptions = { merge: true, maxAliasCount: -1 };

describe('on Docker Swarm', () => {
  const checkedIn = read('docker-stack.yml');

  test('lockstep compose generates the committed stack', () =>
    expect(generateStackFile(checkedIn, { members: 5, hosts: 2 })).toBe(checkedIn));

  test.each([
    [1, 1],
    [9, 3],
    [50, 4],
  ])('%i members go to %i hosts in turn', (members, hosts) => {
    const { services, volumes } = parse(generateStackFile(checkedIn, { members, hosts }), parseOptions);
    const voters = clusterOf(members).filter(({ role }) => role === 'member');
    const on = voters.map(({ name }) => services[name].deploy.placement.constraints[0]);
    expect(on).toEqual(voters.map((_, i) => `node.labels.lockstep == ${(i % hosts) + 1}`));
    for (const { name } of clusterOf(members)) expect(volumes).toHaveProperty(`${name}-state`);
    const parsed = parseCluster(services.console.environment.CLUSTER);
    expect(parsed.ok && parsed.cluster).toHaveLength(members + 3);
  });

  test('publishes only the console', () => {
    const { services } = parse(checkedIn, parseOptions);
    expect(Object.keys(services).filter((name) => services[name].ports !== undefined)).toEqual(['console']);
  });
});

test('a large cluster in containers sends fewer heartbeats, as one of processes does', () => {
  const { services } = parse(generateComposeFile(read('docker-compose.yml'), { members: 50 }), parseOptions);
  expect(services.kmc.environment.HEARTBEAT_MS).toBe(`\${HEARTBEAT_MS:-2440}`);
  expect(services.console.environment.HEARTBEAT_MS).toBe(services.kmc.environment.HEARTBEAT_MS);
});
