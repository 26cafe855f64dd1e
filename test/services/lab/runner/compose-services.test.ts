/** Every node of a scenario gets its own service of the Compose file. */
import { expect, it } from 'vitest';
import { assignServices } from '../../../../services/lab/runner/compose-services.ts';

const scenarioOf = (nodes) => ({ name: 'mine', nodes: nodes.map(([name, role = 'member']) => ({ name, role })) });

it('prefers the service with the name of the node, and then one of its role', () => {
  const nodes = [['p0'], ['KMC'], ['key'], ['a', 'device'], ['mobile', 'device'], ['b', 'device']];
  const serviceOf = assignServices(scenarioOf(nodes));
  expect(nodes.map(([name]) => serviceOf(name))).toEqual(['mit', 'kmc', 'tapmi', 'laptop', 'mobile', 'sols']);
});

it('refuses more nodes than there are services', () =>
  expect(() => assignServices(scenarioOf(Array.from({ length: 14 }, (_, i) => [`n${i}`])))).toThrow(
    '--on docker runs at most 13',
  ));
