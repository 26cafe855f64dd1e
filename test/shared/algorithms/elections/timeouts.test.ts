/**
 * With the default timeouts, every election finds a leader soon and keeps it, on slow links and with rare heartbeats
 * too.
 */
import { expect, it } from 'vitest';
import { electionNames } from '../../../../shared/algorithms/elections/index.ts';
import { seconds } from '../../../../shared/core/time.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { checkRun, type Run } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';

const variants = [...electionNames.map((name) => [name, 'classic'] as const), ['bully', 'safe'] as const];

function run(fields: object): Run {
  const read = readScenario({ lockstep: 2, name: 'slow', nodes: 3, ...fields });
  return runScenario(read.ok ? read.scenario : expect.fail(read.errors.join('\n')));
}
const eventsOf = ({ history }: Run, wanted: string) => history.filter(({ kind }) => kind === wanted);

it.each(variants)('%s, %s: a leader is elected on slow links', (algorithm, mode) => {
  const { verdicts } = checkRun(
    run({ nodes: 5, election: { algorithm, mode }, delay: 'constant:400ms', timeline: ['9s kill master'] }),
  );
  expect(verdicts).toContainEqual(expect.objectContaining({ rule: 'election.agreement', verdict: 'holds' }));
});

it('the candidates of timed do not collide on slow links, at the start or after a crash', () => {
  for (let seed = 1; seed <= 10; seed += 1) {
    const timed = run({
      seed,
      election: 'timed',
      delay: 'uniform:100ms:400ms',
      span: '10s',
      timeline: ['5s kill kmc'],
    });
    expect(eventsOf(timed, 'election.started').map(({ node }) => node)).toEqual([1, 2]);
    expect(eventsOf(timed, 'election.elected')[2]?.trueUs).toBeLessThan(seconds(3));
  }
});

it.each([
  ['chang-roberts', 'election'],
  ['hirschberg-sinclair', 'probe'],
])('%s on slow links does not wait for the timeout of the whole election after a lost message', (election, message) => {
  const common = { nodes: 5, election, delay: '400ms' };
  const lost = run({ ...common, span: '15s', timeline: [`0s lose master:all 1 1s --message ${election}.${message}`] });
  expect(eventsOf(lost, 'election.elected')[0]?.trueUs).toBeLessThan(seconds(election === 'chang-roberts' ? 7 : 11));
  // sols becomes a candidate while it still trusts master, which has stopped answering.
  const paused = run({ ...common, span: '40s', timeline: ['22s pause master', '22s elect sols'] });
  const elected = eventsOf(paused, 'election.elected').find(({ leader }) => leader === 4);
  expect(elected?.trueUs).toBeLessThan(seconds(election === 'chang-roberts' ? 30 : 38));
});

it.each(['1s', '2s'])('safe Bully keeps its leader with a heartbeat every %s', (every) => {
  const safe = run({ election: { mode: 'safe', detector: { every } } });
  expect(eventsOf(safe, 'election.elected')).toHaveLength(3);
  expect(eventsOf(safe, 'election.stepped-down')).toEqual([]);
});

it('no node is suspected on links that take longer than twelve default heartbeat intervals', () => {
  expect(eventsOf(run({ election: 'bully', delay: 'constant:4s' }), 'heartbeat.suspected')).toEqual([]);
});

it('the detector does not stop time on a clock that runs three times too fast', () => {
  const nodes = { a: { drift: '2000000ppm' }, b: {}, c: {} };
  const suspicions = Array.from({ length: 5 }, (_, seed) =>
    eventsOf(run({ seed, nodes, election: 'bully', span: '8s', timeline: ['3s pause b'] }), 'heartbeat.suspected'),
  );
  for (const events of suspicions) expect(events).toContainEqual(expect.objectContaining({ node: 1, peer: 2 }));
});

it('the detector waits for more than twelve missed heartbeats if it is told to', () => {
  const paused = run({ election: { detector: { missed: 20 } }, span: '12s', timeline: ['3s pause kmc'] });
  expect(eventsOf(paused, 'heartbeat.suspected')[0]).toMatchObject({ silent: expect.closeTo(seconds(5.125), -4) });
});
