/** A remedy for the clocks works at the first attempt, gives no right clock a wrong time, and lets the clocks meet. */
import { expect, it } from 'vitest';
import { stream } from '../../../shared/core/random.ts';
import { followRemedies } from '../../helpers/swarm/clock-user.ts';
import { isReplay, swarm } from '../../helpers/swarm/swarm.ts';

const allMembers = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const mobile = { name: 'mobile', role: 'device' };
const common = { election: 'bully', delay: 'uniform:2ms:8ms' };

function drawScenario(seed) {
  const random = stream(seed, 'remedies');
  const pick = (list) => list[Math.floor(random() * list.length)];
  const members = allMembers.slice(-pick([2, 3, 4, 5, 5]));
  const devices = pick([[], [mobile], [mobile]]);
  // Devices alone have nobody to ask, so one member is never killed for good.
  const survivor = pick(members);
  const jump = (name) => `step ${name} ${pick(['', '-'])}${pick(['1010s', '25min', '25min', '60min'])}`;
  const faults = [
    ...Array(4).fill(jump),
    (name) => `step ${name} ${pick(['', '-'])}${pick(['50ms', '5s', '30s'])}`,
    (name) => `freeze ${name}${pick(['', ' --for 3s'])}`,
    (name) => `strobe ${name} ${pick(['200ms', '5s'])}`,
    (name) => `${name === survivor ? 'restart' : 'kill'} ${name}`,
    (name) => `kill ${name} --for 2s`,
    () => `switch --clock ${pick(['berkeley', 'cristian'])}`,
  ];
  let ms = pick([2_000, 8_000, 8_000]);
  const timeline = Array.from({ length: pick([1, 2, 3, 4, 5]) }, () => {
    ms += Math.ceil(pick([1_000, 7_000]) * random());
    return `${ms}ms ${pick(faults)(pick([...members, 'sols', 'master', ...devices.map(({ name }) => name)]))}`;
  });
  const clock = pick(['berkeley', 'cristian']);
  return { ...common, seed, nodes: [...members, ...devices], clock, timeline, span: `${ms + 3_000}ms` };
}

it('every remedy that stands after random faults works', { timeout: 0 }, () => {
  const remedies = swarm(Number(process.env.SEEDS ?? 20), (seed) => followRemedies(drawScenario(seed)));
  const verbs = remedies.flat().map((remedy) => remedy.split(' ')[0]);
  if (!isReplay) expect(verbs).toEqual(expect.arrayContaining(['restart', 'thaw', 'steady']));
});

const twoMembers = ['1s kill kmc', '1s kill mit', '1s kill tapmi', '12s restart sols', '15s step master -25min'];

it.each([
  ['cristian', ['13s step sols 25min', '20s kill master'], ['restart sols']],
  ['berkeley', ['13s step master 25min', '20s switch --clock cristian'], ['restart master']],
  ['cristian', twoMembers, ['kill sols and master, and then restart them']],
  ['cristian', ['13s step master 5s', '18s kill master'], []],
])('under %s, after %j, the remedies are %j', (clock, timeline, remedies) =>
  expect(followRemedies({ ...common, nodes: [...allMembers, mobile], clock, timeline, span: '25s' })).toEqual(remedies),
);

it.each(['mobile', 'master'])('names %s if it jumps to true time, in a group that started far from it', (name) => {
  const nodes = ['kmc', 'mit', { name: 'master', offset: '25min' }, mobile];
  const fields = { ...common, nodes, clock: 'cristian', timeline: [`13s step ${name} -25min`], span: '15s' };
  expect(followRemedies(fields, 1_500e6)).toEqual([`restart ${name}`]);
});
