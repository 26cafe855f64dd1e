/** The console's part of `kill holder`, with members that answer as each test says. */
import { expect, it } from 'vitest';
import { createHolderKiller } from '../../../../services/console/control/kill-holder.ts';
import { mutexDefaults } from '../../../../shared/algorithms/locks/config.ts';
import { meansHolder } from '../../../../shared/monitor/commands/holder.ts';
import { notInsideYet } from '../../../../shared/monitor/commands/results.ts';

const member = (name, phase = 'idle', state = 'running') => ({
  ...{ name, role: 'member', state, up: state === 'running' },
  mutex: { state: phase },
});

/** mit leads. `answer` gets the number of the `stay` command. */
function setUp(nodes, answer = () => ({ ok: true }), longest = 200_000) {
  const state = { nodes, leader: 'mit', mutex: { waits: [], obstacle: null } };
  const monitor = { nodes, snapshot: { state }, lock: { workload: { ...mutexDefaults.workload, longest } } };
  const sent = [];
  let nowUs = 0;
  const send = async ({ name }, verb, args) => answer(sent.push(`${verb} ${name} ${args}`));
  const killHolder = createHolderKiller(monitor, send, () => (nowUs += 6e6));
  const kill = (result = { ok: true }) => killHolder(async ({ name }) => sent.push(`kill ${name}`) && result);
  return { state, sent, kill };
}

it('kills only when the member has answered that it is inside', async () => {
  const { sent, kill } = setUp([member('kmc'), member('mit', 'held')], (n) => ({ ok: n > 1, error: notInsideYet }));
  expect(await kill()).toEqual({ ok: true, holder: 'kmc' });
  expect(sent).toEqual(['stay kmc 30s', 'stay kmc 30s', 'kill kmc']);
});

it('kills the leader if its entry is long enough to be seen', async () =>
  expect(await setUp([member('kmc'), member('mit', 'held')], undefined, 2e6).kill()).toMatchObject({ holder: 'mit' }));

it('waits for members that a busy machine has made unreachable', async () => {
  const { state, kill } = setUp([member('kmc', 'idle', 'unreachable')]);
  const result = kill();
  state.nodes = [member('kmc')];
  expect(await result).toMatchObject({ holder: 'kmc' });
});

it('lets the member leave if the kill fails, or if it never enters', async () => {
  const refused = setUp([member('kmc')]);
  expect(await refused.kill({ ok: false, error: 'no' })).toEqual({ ok: false, error: 'no' });
  const late = setUp([member('kmc')], () => ({ ok: false, error: notInsideYet }));
  expect(await late.kill()).toEqual({ ok: false, error: 'nobody has entered within 20 s' });
  expect(late.sent).not.toContain('kill kmc');
  for (const { sent } of [refused, late]) expect(sent.at(-1)).toBe('stay kmc 0s');
});

it('passes on the refusal of a member', async () => {
  const { sent, kill } = setUp([member('kmc')], () => ({ ok: false, error: 'refused' }));
  expect(await kill()).toEqual({ ok: false, error: 'refused' });
  expect(sent).not.toContain('kill kmc');
});

it('kills one member for two commands at once', async () => {
  const { kill } = setUp([member('kmc'), member('tapmi')]);
  expect((await Promise.all([kill(), kill()])).map(({ ok }) => ok)).toEqual([true, false]);
});

it('leaves a node that is named holder its name', () => {
  expect(meansHolder([{ id: 1, name: 'kmc' }], 'Holder')).toBe(true);
  expect(meansHolder([{ id: 1, name: 'holder' }], 'holder')).toBe(false);
});
