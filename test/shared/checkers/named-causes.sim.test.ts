/** A cause begins before its effect, and concerns the nodes of the violation. */
import { describe, expect, it } from 'vitest';
import { checkRun, verdictsOf } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { scenarioOf } from '../../helpers/sim/scenario-of.ts';
import { checkCauses } from '../../helpers/swarm/cause-oracle.ts';

const runOf = (fields) => runScenario(scenarioOf({ lockstep: 5, nodes: ['a', 'b', 'c'], span: '10s', ...fields }));

function verdictOn(rule, run) {
  const verdicts = verdictsOf(run);
  expect(checkCauses(run, verdicts)).toEqual([]);
  const found = verdicts.find((one) => one.rule === rule);
  expect(found.verdict).toBe('expected-violation');
  return found;
}

/** What the oracle says if a verdict has this cause. */
const judge = (run, found, cause) =>
  checkCauses(run, [{ ...found, ongoing: undefined, cause: { ...found.cause, ...cause } }]).join();

it('names the pause of a node whose permission was skipped', () => {
  const run = runOf({
    nodes: ['a', 'b'],
    mutex: { algorithm: 'ricart-agrawala', hold: '2s', onCrash: 'suspect' },
    timeline: ['2s enter a', '2500ms enter b', '3s pause a --for 3s'],
  });
  const found = verdictOn('mutex.exclusion', run);
  expect(found.cause.description).toMatch(/permission of a.*: a was paused$/);
  expect(found.detail).not.toContain('was running');
  const description = 'b entered without the permission of a, which was running';
  expect(judge(run, found, { description })).toContain('a was not running');
});

it('does not blame an expired lease on the crash of an idle node', () => {
  const run = runOf({
    mutex: { algorithm: 'central-lease', hold: '2s' },
    timeline: ['3s kill a', '4s enter b', '4100ms enter c', '4600ms partition b/a,c --for 3s'],
  });
  const found = verdictOn('mutex.exclusion', run);
  expect(found.cause.description).toMatch(/lease expired: the link from b to c was cut/);
  expect(found.possibleCauses).toBeUndefined();
});

describe('the reason for a suspicion', () => {
  it.each(['election.one-leader', 'election.agreement'])('is no later pause of the suspecting node, in %s', (rule) => {
    const run = runOf({ election: 'bully', span: '15s', timeline: ['2s partition a/b,c --for 6s', '5s pause a'] });
    const found = verdictOn(rule, run);
    expect(found.cause.description).toMatch(/^a suspected c.*from c to a was cut$/);
    const judgeReason = (reason) => judge(run, found, { description: `a suspected c, which was running: ${reason}` });
    expect(judgeReason('a was paused')).toContain('began after the suspicion');
    expect(judgeReason('the link from b to a was cut')).toContain('b is a bystander');
  });

  it('leaves a later fault possible, if that has kept the suspicion up', () => {
    const kept = runOf({ election: 'bully', span: '20s', timeline: ['2s pause c --for 3s', '4s partition c/a,b'] });
    expect(verdictOn('election.agreement', kept).detail).toMatch(/Possible causes: c was paused.*; .* was cut\./);
  });

  it('is no pause after which the nodes heard each other', () => {
    const run = runOf({
      mutex: { algorithm: 'suzuki-kasami', hold: '10s' },
      timeline: ['2s enter a', '2.2s enter c', '3s pause c --for 1s', '5s partition a/b,c'],
    });
    expect(verdictOn('mutex.exclusion', run).detail).toMatch(
      /Cause: c suspected a, which was running: the link .* cut\./,
    );
  });

  it('is left out if two faults can have caused the silence', () => {
    const run = runOf({ election: 'bully', timeline: ['2s partition c/a,b', '2.1s lose all 0.3'] });
    const { cause, detail } = verdictOn('election.one-leader', run);
    expect(cause.description).toMatch(/ suspected \w+, which was running$/);
    expect(detail).toMatch(/Possible causes: .* was cut; .* loses 30 %/);
  });

  it('does not call a paused node running', () => {
    const run = runOf({ election: 'ring', timeline: ['3s pause c'] });
    const found = verdictOn('election.one-leader', run);
    expect(found.cause.description).toBe('b suspected c, which was still up: c was paused');
    expect(judge(run, found, { description: 'b suspected c, which was running' })).toContain('was not running');
  });
});

it('does not name a pause after which all nodes agreed', () => {
  const run = runOf({
    nodes: ['a', 'b', 'c', 'd', 'e'],
    election: 'hirschberg-sinclair',
    delay: '1s',
    span: '50s',
    timeline: ['25s pause d --for 3s', '33s kill e --for 1s'],
  });
  const { cause, possibleCauses } = verdictOn('election.agreement', run);
  expect([cause.description, possibleCauses]).toEqual([expect.stringMatching(/^e restarted/), undefined]);
  expect(checkRun(run).unexpected).toEqual([]);
});

it('does not blame two leaders for a wait in a lock that uses none', () => {
  const run = runOf({
    election: 'bully',
    mutex: { algorithm: 'maekawa', hold: '2s', think: '5s' },
    span: '30s',
    seed: 766,
    timeline: ['4900ms partition b/a,c', '5900ms pause a --for 3s'],
  });
  const found = verdictOn('mutex.progress', run);
  expect(found.possibleCauses[0]).toMatchObject({ assumption: 'no-loss', nodes: expect.arrayContaining(['b']) });
  expect(found.detail).not.toContain('leader');
  expect(judge(run, found, { assumption: 'one-coordinator' })).toContain('uses no leader');
});

it.each([
  [['a', 'b', 'c'], 'partition c/a,b', /^c cannot reach a majority, so b rightly leads/, /^the link from c .* cut$/],
  [['a', 'b', 'c'], 'pause c', /^c cannot reach a majority, so b rightly leads/, /^c was paused$/],
  [['a', 'b'], 'partition a/b', /^no node can reach a majority.* rightly no leader/, /^the link .* cut$/],
  [['a', 'b', 'c'], 'partition a/b/c', /^no node can reach a majority.* rightly no leader/, /was cut$/],
])('says who may lead among %j in safe mode after %s', (nodes, fault, finding, cause) => {
  const run = runOf({ nodes, election: { algorithm: 'bully', mode: 'safe' }, timeline: [`3s ${fault}`] });
  expect(verdictOn('election.agreement', run)).toMatchObject({
    finding: expect.stringMatching(finding),
    cause: { description: expect.stringMatching(cause) },
  });
});

it('says that the highest node should lead in safe mode once the partition has healed', () => {
  const election = { algorithm: 'bully', mode: 'safe' };
  const run = runOf({ election, span: '6001ms', timeline: ['3s partition c/a,b --for 3s'] });
  expect(verdictOn('election.agreement', run).finding).toMatch(/the leader should be c$/);
});

it('names the follower that refuses a correction beyond the panic limit', () => {
  const run = runOf({ clock: 'berkeley', span: '45s', timeline: ['10s step a 1h'] });
  expect(verdictOn('clock.convergence', run).ongoing.cause.description).toMatch(/^a refused .* 1 h/);
});
