/** A hint states only what its run shows. `assignment-hints.endurance.test.ts` plays all mistakes in all stages. */

import { readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { expect, it } from 'vitest';
import { launchJavaScript } from '../../../../services/web/coursework/program-runner/javascript.ts';
import { formatFinding } from '../../../../shared/teaching/assignments/result-lines.ts';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { shrinkFailure } from '../../../../shared/teaching/assignments/shrink.ts';
import { launchInProcess } from '../../../programs/examples.ts';
import { findFalseStatements } from '../../../programs/hint-oracle.ts';
import { mistakes } from '../../../programs/mistakes.ts';
import { trialOf } from '../../../programs/trials.ts';

function fail(name, stage, seed = 1) {
  const { assignment, edits, says } = mistakes.find((each) => each.name === name);
  const launch = launchInProcess(`solutions/${assignment}.mjs`, ...edits);
  return { ...runTrial(trialOf(assignment, stage, seed), launch).failure, says };
}

it.each([
  ['misspells the type of the request', 'offsets'],
  ['misspells the type of the answer', 'start'],
  ['waits 1 ms for an answer', 'start'],
  ['accepts no leader below the old one', 'one-notices'],
  ['does not add its id', 'start'],
])('tells a program that %s what has happened', (name, stage) => {
  const failure = fail(name, stage);
  expect(failure.hint).toMatch(failure.says);
  expect(findFalseStatements(failure)).toEqual([]);
});

it('does not take the result of an earlier election for a message that a node waits after', () =>
  expect(fail('drops a message that was not delivered', 'one-notices', 2).hint).toMatch(/did not reach/));

it.each([
  'n1 received "ok" from n2, but sent it nothing before n2 won.',
  'n2 received "election" from n1, but sent it nothing before n1 won.',
  'n1 had received "ok" from n2, but it still won when its timer "time-out" expired.',
  'n1 won when its timer "time-out" expired. While it waited, it asked no running node with a higher id.',
  'A message and its answer take up to 30 ms together.',
  'Look for a node that waits for a message that never comes.',
  'The winner must call follow too.',
  'Usual causes: the call is missing.',
  'Every request must get its turn.',
  'n1 won (A) when its timer "time-out" expired.',
])('the check of the hints rejects: %s', (hint) =>
  expect(findFalseStatements({ ...fail('misspells the type of the answer', 'start'), hint })).toHaveLength(1),
);

it('names the step that passed a token on too early, and the check of the hints rejects each changed fact', () => {
  const launch = launchInProcess('examples/token-ring.mjs', ["this.cancelTimer('rest');", '']);
  const { failure } = runTrial(trialOf('mutex', 'crowd'), launch);
  expect(failure.hint).toMatch(/from n3, which was sent \(C\) when the timer "rest" expired/);
  expect(findFalseStatements(failure)).toEqual([]);
  const wrongHints = [
    failure.hint.replace('(B)', '(A)'),
    failure.hint.replace('"token"', '"reply"'),
    'No node has sent a message.',
    'n1, n2 and n3 all wait.',
  ];
  for (const hint of wrongHints) expect(findFalseStatements({ ...failure, hint }), hint).toHaveLength(1);
});

it('ends the hint with its advice, which the check of the hints knows only from the data', () => {
  const failure = fail('does not start the election again', 'successor-dies');
  const [, facts, advice] = formatFinding(failure);
  expect([failure.hint, advice]).toEqual([`${facts} ${advice}`, expect.stringMatching(/^Advice: .*time-out/)]);
  expect(formatFinding({ ...failure, ...failure.secret }).at(-1)).toBe(advice);
  expect(findFalseStatements(failure)).toEqual([]);
  expect(findFalseStatements({ ...failure, advice: [] })).toHaveLength(1);
});

it('folds the election from before the crash', () => {
  const { trace } = fail('does not start the election again', 'successor-dies');
  expect(trace.slice(1, 3).join()).toMatch(/steps not shown.*n3 crashes/);
});

it('gives the last letter to the step that drops the result at a node that is down', () => {
  const edit = ['this.sendAfter(peer, message);', "if (message.type === 'election') this.sendAfter(peer, message);"];
  const launch = launchInProcess('solutions/ring.mjs', edit);
  const failure = [1, 2, 3]
    .values()
    .map((seed) => runTrial(trialOf('ring', 'one-notices', seed), launch).failure)
    .find(Boolean);
  expect(failure.steps.findLast(({ role }) => role).input).toMatchObject({
    type: 'undelivered',
    message: { type: 'coordinator' },
  });
  expect(findFalseStatements(failure)).toEqual([]);
});

it('does not take a letter in the name of a timer for that of a step', () => {
  const launch = launchInProcess(
    'solutions/bully.mjs',
    ["setTimer('time-out'", "setTimer('plan (A)'"],
    ["peer, 'ok'", "peer, 'OK'"],
  );
  const { facts, hint } = runTrial(trialOf('bully', 'start'), launch).failure;
  expect(hint).toMatch(/\(A\).*\(B\).*"plan \(A\)"/);
  expect(facts.flatMap(({ letter }) => letter ?? [])).toEqual(['A', 'B']);
});

/** The failure of one seed, whose hint must be true, and the steps that its facts cite. */
function explain(assignment, stage, launch, { seed = 1, shrinks = false } = {}) {
  const { failure: found } = runTrial(trialOf(assignment, stage, seed), launch);
  const failure = shrinks ? shrinkFailure(found, launch) : found;
  expect(findFalseStatements(failure)).toEqual([]);
  const cited = failure.facts.flatMap(({ letter }) => failure.steps.filter(({ role }) => letter && role === letter));
  return { ...failure, cited, advised: failure.advice.map(({ text }) => text).join(' ') };
}

it.each([
  ['sends now as the time', ['time: this.clock', 'time: this.now']],
  ['measures from clock to now', ['askedAt: this.now', 'askedAt: this.clock'], [' || askedAt > this.now', '']],
])('cites the first adjustment of a program that %s', (_, ...edits) => {
  const launch = launchInProcess('solutions/cristian.mjs', [', oneWay + margin', ''], ...edits);
  const { cited, steps, advised, secret } = explain('cristian', 'offsets', launch);
  expect(cited).toEqual([steps.find(({ actions }) => actions.some(({ type }) => type === 'adjust'))]);
  expect(advised).toMatch(/^now .* clock/);
  expect(secret.hint).not.toMatch(/\d m?s/);
});

it.each([1, 2, 3])('tells corrections for the wrong nodes from a forgotten delay, with seed %i', (seed) => {
  const adviceFor = (edit) =>
    explain('berkeley', 'slow-links', launchInProcess('solutions/berkeley.mjs', edit), { seed }).advised;
  expect(adviceFor(["send(node, 'correction'", "send([2, 1][node - 1] ?? node, 'correction'"])).toMatch(
    /which node gets which/,
  );
  expect(adviceFor([' + (this.now - start) / 2', ''])).toMatch(/half is left out/);
});

it('cites the running node that drops an election, and does not blame the node that started it', () => {
  const launch = launchInProcess(
    'solutions/ring.mjs',
    ['  onElect() {', '  onElect() { this.leader = null; this.follow(null);'],
    ['    if (visited.includes', "if (type === 'election' && this.leader !== null) return; if (visited.includes"],
  );
  const failure = explain('ring', 'one-notices', launch, { shrinks: true });
  const drop = failure.steps.findLast(({ role }) => role);
  expect(drop).toMatchObject({ input: { type: 'message', message: { type: 'election' } }, actions: [] });
  expect(failure.advice[0].text).toMatch(new RegExp(`^n${drop.node} should pass`));
});

it('cites the empty start of the highest node, if the timer is set for each higher node', () => {
  const edit = [
    "this.send(peer, 'election');\n    this.waitFor('ok');",
    "{ this.send(peer, 'election'); this.waitFor('ok'); }",
  ];
  const { cited, scenario } = explain('bully', 'start', launchInProcess('solutions/bully.mjs', edit));
  expect(cited[0]).toMatchObject({ node: scenario.nodes.length, input: { type: 'init' }, actions: [] });
});

it('says that an answer came before the restart of its sender', () => {
  const source = readFileSync('test/programs/solutions/ricart-agrawala.mts', 'utf8');
  const text = stripTypeScriptTypes(source)
    .replace(/'[^']*\/lockstep/, "'./lockstep")
    .replace(/this\.send\(peer, 'request'.*/, '');
  const library = { name: 'lockstep.mjs', text: readFileSync('services/starter/javascript/lockstep.mjs', 'utf8') };
  const launch = launchJavaScript({ language: 'javascript', library, main: { name: 'lock.mjs', text } });
  const { hint, cited } = explain('ricart-agrawala', 'restarts', launch, { shrinks: true });
  expect(cited.slice(1, 3).map(({ input }) => input.type)).toEqual(['message', 'reset']);
  expect(hint).not.toContain('no answer');
});
