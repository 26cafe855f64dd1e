/** When the web UI shows a Docker command in place of the button Restart. */
import { beforeEach, expect, it } from 'vitest';
import { findHostRestart } from '../../../../../services/web/control/host-restart.ts';

const command = 'docker compose restart master';
const find = ({ faults = [], world = 'docker', executor = 'inside', ...node } = {}) =>
  findHostRestart({ faults }, { name: 'master', up: false, ...node }, { world }, executor);

beforeEach(() => void find({ up: true }));

it.each([
  ['a killed container', {}, command],
  ['a killed container, with the agent', { executor: 'hands' }, undefined],
  ['a simulated node', { world: 'simulator' }, undefined],
  ['a node whose program has failed', { failure: {} }, undefined],
])('for %s', (_, situation, expected) => expect(find(situation)).toBe(expected));

it('keeps the button from a kill in the web UI until the node is up again', () => {
  const steps = [{ faults: [{ verb: 'kill', args: ['master'] }] }, {}, { up: true }, {}];
  expect(steps.map(find)).toEqual([undefined, undefined, undefined, command]);
});
