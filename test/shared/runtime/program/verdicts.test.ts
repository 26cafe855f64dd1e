import { expect, test } from 'vitest';
import { seconds } from '../../../../shared/core/time.ts';
import { checkRun } from '../../../../shared/scenarios/scenario.ts';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { berkeley, bully, launcher, scenarioOf } from '../../../helpers/unit/fake.ts';

const verdictOf = (invariant, scenario, create) =>
  checkRun(runProgram(scenario, launcher(create)).run).verdicts.find(({ rule }) => rule === invariant);
const pauseLeader = { at: seconds(2), verb: 'pause', node: 'n3', lasts: seconds(2) };

test('a textbook election that stays split after a pause is an expected violation, however long ago the pause was', () => {
  const deaf = (id) => {
    const handle = bully(id);
    return (line) => (id === 3 && line.now > 2e6 ? [] : handle(line));
  };
  const scenario = scenarioOf('election', { timeline: [pauseLeader], span: seconds(30) });
  expect(verdictOf('election.agreement', scenario, deaf).verdict).toBe('expected-violation');
});

test('a pause that the election survived does not explain a later failure', () => {
  const stubborn = () => (line) => (line.type === 'init' ? [{ type: 'leader', id: 3 }] : []);
  const scenario = scenarioOf('election', {
    timeline: [pauseLeader, { at: seconds(20), verb: 'kill', node: 'n3' }],
    span: seconds(40),
  });
  expect(verdictOf('election.agreement', scenario, stubborn).verdict).toBe('bug');
});

test.each(['strip', 'offset'])(
  'no clock jump is reported when a program steps the clock that a device reads with %s',
  (discipline) => {
    const { nodes } = scenarioOf('clock');
    const scenario = scenarioOf('clock', {
      nodes: [...nodes, { id: 101, name: 'mobile', role: 'device', offset: 0, drift: 0 }],
    });
    const late = (id) => {
      const handle = berkeley(id);
      return (line) => handle(line).map((action) => (line.type === 'leader' ? { ...action, after: 3e6 } : action));
    };
    const { run } = runProgram({ ...scenario, tuning: { cristian: { discipline } } }, launcher(late));
    const { verdicts } = checkRun(run);
    expect(
      run.history.some(({ kind, node, by }) => kind === 'program.adjusted' && node === 3 && Math.abs(by) > 50_000),
    ).toBe(true);
    expect(verdicts.map(({ rule }) => rule)).toContain('clock.bound');
    expect(verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
    expect(run.history.filter(({ status }) => status === 'disrupted')).toEqual([]);
  },
);
