/** When the web UI shows a Docker command in place of the button Restart. */
import { expect, it } from 'vitest';
import { findHostRestart, listHostHints } from '../../../../../services/web/data/control/host-restart.ts';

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

const nodes = [
  { name: 'kmc', state: 'running' },
  { name: 'mit', state: 'unreachable' },
  { name: 'master', state: 'down' },
  { name: 'ledger', state: 'down' },
];

it('gives one Compose command for all paused nodes, and one for all dead ones', () => {
  expect(listHostHints({ faults: [], nodes }, { world: 'docker' }, 'inside')).toEqual([
    { purpose: 'If you paused mit', command: 'docker compose unpause mit' },
    { purpose: 'To restart master and ledger', command: 'docker compose restart master ledger' },
  ]);
});

it('names all dead nodes on Swarm, whose command takes only one', () => {
  const hello = { world: 'docker', orchestrator: { name: 'swarm', stack: 'lab' } };
  expect(listHostHints({ faults: [], nodes }, hello, 'inside').at(-1)).toEqual({
    purpose: 'To restart master and ledger, begin with master',
    command: 'docker service update --force --replicas 1 lab_master',
  });
});
