/** When the web UI shows a Docker command in place of the button Restart. */
import { expect, it } from 'vitest';
import { findHostRestart } from '../../../../../services/web/data/control/host-restart.ts';

const command = 'docker compose restart master';
const find = ({ faults = [], world = 'docker', executor = 'inside', ...node } = {}) =>
  findHostRestart({ faults }, { name: 'master', state: 'down', ...node }, { world }, executor);

it.each([
  ['a killed container', {}, command],
  ['a killed container, with the agent', { executor: 'hands' }, undefined],
  ['a paused container', { state: 'unreachable' }, 'docker compose unpause master'],
  ['a kill in the web UI', { faults: [{ verb: 'kill', args: ['master'] }] }, undefined],
  ['a node that is starting', { state: 'starting' }, undefined],
  ['a simulated node', { world: 'simulator' }, undefined],
  ['a node whose program has failed', { failure: {} }, undefined],
])('for %s', (_, situation, expected) => expect(find(situation)).toBe(expected));
