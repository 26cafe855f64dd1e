/** Every pair of overlapping faults, in both orders. */
import { expect, it } from 'vitest';
import { scheduleSteps } from '../../../../services/lab/runner/schedule.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { milliseconds, type TrueTime } from '../../../../shared/core/time.ts';
import { Links } from '../../../../shared/runtime/faults/links.ts';
import { mapFaultNodes } from '../../../../shared/runtime/faults/types.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import type { Scenario } from '../../../../shared/scenarios/scenario.ts';
import { createScenarioSimulator, runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';

function read(timeline: readonly string[]): Scenario {
  const found = readScenario({ lockstep: 1, name: 'overlap', nodes: 2, span: '2s', timeline });
  return found.ok ? found.scenario : expect.fail(found.errors.join('\n'));
}
const pairs = (faults: readonly string[]) => faults.flatMap((a) => faults.map((b) => [a, b] as const));

const linkFaults = [
  'partition 1/2',
  'lose 1/2 1',
  'burst 1/2 1 0',
  'corrupt 1/2 1',
  'duplicate 1/2 1',
  'reorder 1/2 0',
  'delay 1/2 constant:7us',
  'delay all constant:9us',
  'hold 1/2',
];

it.each(pairs(linkFaults))('%s and a shorter %s both apply, and the first outlasts the second', (long, short) => {
  const links = new Links(1, []);
  const faults = [
    [long, 100_000, 1_100_000],
    [short, 200_000, 300_000],
  ] as const;
  for (const entry of read(faults.map(([line, from, until]) => `${from}us ${line} ${until - from}us`)).timeline)
    links.applyFault(
      mapFaultNodes(entry as never, (name) => nodeId(name === 'kmc' ? 1 : 2)),
      entry.at as number as TrueTime,
    );
  for (const now of [250_000, 500_000, 1_200_000]) {
    const active = faults.filter(([, , until]) => until > now);
    const has = (verb: string) => active.filter(([line]) => line.startsWith(verb));
    const delay = Number(/(\d)us/.exec(has('delay').at(-1)?.[0] ?? '')?.[1] ?? 0);
    const arrival = Math.max(now + delay, ...has('hold').map(([, , until]) => until));
    const drop = Object.entries({ partition: 'cut', lose: 'lost', burst: 'lost', corrupt: 'corrupted' }).find(
      ([verb]) => has(verb).length > 0,
    )?.[1];
    const outcome = links.decideOutcome({ from: nodeId(1), to: nodeId(2), kind: 'bully.ok' }, now as TrueTime);
    expect(outcome, `at ${now}`).toEqual(drop ?? (has('duplicate').length > 0 ? [arrival, arrival] : [arrival]));
  }
});

function stateAt(timeline: readonly string[], ms: number) {
  const sim = createScenarioSimulator(read(timeline), { seed: 1, observe: () => undefined });
  sim.run(milliseconds(ms));
  const { up, paused, clock } = sim.process(nodeId(1));
  return {
    up,
    paused,
    frozen: clock.oscillator.frozen,
    variation: clock.oscillator.variation?.kind,
    lies: sim.shared.links.lies.map(({ by }) => by),
  };
}
const nodeFaults = [
  'kill 1',
  'wipe 1',
  'pause 1',
  'stall 1',
  'slow 1 2',
  'freeze 1',
  'strobe 1 5ms',
  'wander 1 5ppm',
  'sine 1 5ppm 10s',
  'lie 1 5ms',
];
const endsProcess = (line: string) => /^(?:kill|wipe)/.test(line);

it.each(pairs(nodeFaults))('%s outlasts a shorter %s, unless that ends its process', (long, short) => {
  const timeline = [`100ms ${long} 1s`, `200ms ${short} 100ms`];
  expect(stateAt(timeline, 500)).toEqual(
    stateAt(endsProcess(short) && !endsProcess(long) ? [] : timeline.slice(0, 1), 500),
  );
  expect(stateAt(timeline, 1_200)).toEqual(stateAt([], 1_200));
});

it.each(pairs(['kill 1', 'wipe 1', 'pause 1']))(
  'a live run of %s and %s leaves the node as the simulator does',
  (first, second) => {
    for (const duration of ['100ms', '1500ms']) {
      const timeline = [`100ms ${first} 1s`, `200ms ${second} ${duration}`];
      for (const ms of [250, 500, 1_200, 1_800]) {
        const last = scheduleSteps(read(timeline).timeline).findLast(({ at }) => at <= milliseconds(ms))?.verb ?? '';
        expect(stateAt(timeline, ms)).toMatchObject({ up: !endsProcess(last), paused: last === 'pause' });
      }
    }
  },
);

it('a live run gives a paused node its fault when it resumes, for the time that is left', () => {
  const steps = scheduleSteps(read(['100ms pause 1 400ms', '200ms freeze 1 1s', '200ms slow 1 2 100ms']).timeline);
  expect(steps).toMatchObject([{ verb: 'pause' }, { verb: 'resume' }, { verb: 'clock', at: 500_000, lasts: 700_000 }]);
});

it.each([
  [['1s pause 1', '2s freeze 1', '2s resume 1'], 'pause resume clock'],
  [['1s pause 1', '2s freeze 1', '2s kill 1'], 'pause kill'],
  [['1s stall 1 5s', '1500ms freeze 1', '2s restart 1'], 'stall restart'],
  [['1s freeze 1', '1s pause 1'], 'clock pause'],
])('a live run sends no command to a node that cannot receive it: %j', (timeline, verbs) =>
  expect(scheduleSteps(read(timeline).timeline).map(({ verb }) => verb)).toEqual(verbs.split(' ')),
);

it('restart stops a running node and starts it again', () => {
  const events = runScenario(read(['1s restart kmc'])).history.filter(
    ({ kind, trueUs }) => trueUs > 0 && /^node\.st/.test(kind),
  );
  expect(events).toMatchObject([
    { kind: 'node.stopped', how: 'left' },
    { kind: 'node.started', incarnation: 2 },
  ]);
});
