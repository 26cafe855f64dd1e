/** A hint says what the faulty step did. Each hint about a logical clock is followed, and the program must then pass. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createProgramLauncher } from '../../../services/common/program/launcher.ts';
import { loadAssignment } from '../../../services/grader/check/assignment.ts';
import { runTrial } from '../../../shared/teaching/assignments/run-trial.ts';
import { trialsOf } from '../../../shared/teaching/assignments/stage-trials.ts';
import { temporaryFolder } from '../../helpers/run-command.ts';
import { launchInProcess } from '../../programs/examples.ts';
import { findFalseStatements } from '../../programs/hint-oracle.ts';
import { writeFiles } from '../../programs/messy-class.ts';
import { hasPython } from '../../programs/released.ts';
import { python } from '../../programs/solutions.ts';
import { answerMs, failuresOf, launchSubmission } from '../../programs/submissions.ts';
import { trialOf } from '../../programs/trials.ts';

const read = (path: string): string => readFileSync(path, 'utf8');

const lamport = `from lockstep import Node, run
class Mine(Node):
    def __init__(self): self.time = 0
    def on_local(self): self.time += 1; self.report(self.time)
    def on_send(self, peer): self.on_local(); self.send(peer, "event", time=self.time)
    def on_message(self, peer, message): self.time = result = max(self.time, message["time"]) + 1; self.report(result)
run(Mine)`;
const list = read('test/programs/solutions/vector_clock.py');
const converted = '{int(k): v for k, v in message["vector"].items()}';
const dict = (merge: string): string =>
  list
    .replace('[0] * len(self.nodes)', '{n: 0 for n in self.nodes}')
    .replace('self.id - 1', 'self.id')
    .replace(/self.vector = \[max.*/, merge);
const map = `import { Node, run } from './lockstep.mjs';
run(class extends Node {
  vector = new Map(this.nodes.map((id) => [id, 0]));
  onLocal() { this.vector.set(this.id, this.vector.get(this.id) + 1); this.report(this.vector); }
  onSend(peer) { this.onLocal(); this.send(peer, 'event', { stamp: Object.fromEntries(this.vector) }); }
  onMessage(peer, { stamp }) {
    for (const [key, t] of Object.entries(stamp)) this.vector.set(Number(key), Math.max(this.vector.get(Number(key)) ?? 0, t));
    this.onLocal();
  }
});`;

/** Returns all that the student reads about a failure. */
function check(source: string): string | undefined {
  const cwd = temporaryFolder();
  const command = source.startsWith('import {') ? [process.execPath, 'mine.mjs'] : [python, '-S', 'mine.py'];
  writeFiles(cwd, {
    [command.at(-1)]: source,
    'lockstep.py': read('services/starter/python/lockstep.py'),
    'lockstep.mjs': read('services/starter/javascript/lockstep.mjs'),
  });
  const { launch, close } = createProgramLauncher(command, { cwd });
  try {
    const trial = trialOf(source.includes('vector') ? 'vector-clock' : 'lamport-clock', 'two-nodes');
    const { failure } = runTrial({ ...trial, repeat: false }, launch, { answerMs });
    return failure && `${failure.message} ${failure.hint} ${failure.output}`;
  } finally {
    close();
  }
}

test.runIf(hasPython).each([
  [
    /int\(k\).*both the keys 1 and '1'/,
    dict(`for k, t in ${converted}.items(): self.vector[k] = max(self.vector.get(k, 0), t)`),
    converted,
    'message["vector"]',
  ],
  [
    /arrive as strings.*int\(k\)/,
    dict(`for n in self.nodes: self.vector[n] = max(self.vector[n], ${converted}.get(n, 0))`),
    converted,
    'message["vector"]',
  ],
  [/entry of node \d fell.*of each entry/, list, /\[max.*/g, 'max(self.vector, message["vector"])'],
  [/Keep the timestamp of a receipt/, lamport, 'self.time = result', 'result'],
  [/Lockstep\. Choose another name.*self\.time\.$/, lamport, 'self.time', 'self.clock'],
  [/self\.send\(peer, "event", time=4\)/, lamport, '"event", time=self.time', '{"time": self.time}'],
  [/Object\.fromEntries/, map, 'Object.fromEntries', ''],
  [/both the keys 1 and '1'.*Number\(key\)/, map, 'Number(key)', 'key'],
  [
    /plain object.*Object\.fromEntries/,
    map.replace('report(this.vector', 'report(Object.fromEntries(this.vector)'),
    'report(Object.fromEntries',
    'report(Array.from',
  ],
])('the hint %s leads to a program that passes', (hint, source, advised, mistake) => {
  expect(check(source.replaceAll(advised, mistake))).toMatch(hint);
  expect(check(source)).toBeUndefined();
});

test.runIf(hasPython)('a dict may have a key both as a number and as a string', () => {
  expect(check(read('test/programs/should-pass/vector_own_entry.py'))).toBeUndefined();
});

test.runIf(hasPython).each([
  ['hints/cristian_one_tenth.py', 'cristian', 'offsets', /right sign, but is too small/],
  ['hints/berkeley_averages_times.py', 'berkeley', 'offsets', /its reading of n\d was .*older/],
  ['hints/berkeley_one_by_one.py', 'berkeley', 'offsets', /leader n\d has never adjusted/],
  ['hints/berkeley_waits_for_all.py', 'berkeley', 'crashes', /none from n4, which is down/],
  ['subtle-bugs/berkeley_old_master_goes_on.py', 'berkeley', 'crashes', /n3 still sends corrections/],
  ['hints/bully_follows_nobody.py', 'bully', 'successor-dies', /from n2.*, which is now down/],
  ['hints/bully_ignores_coordinator.py', 'bully', 'one-notices', /n1 received .* from n4.*has not followed n4/],
  ['hints/ring_forgets_own_id.py', 'ring', 'start', /n1 won .*when it handled .* from n3/],
  ['hints/bully_without_on_elect.py', 'bully', 'one-notices', /did nothing when it was asked/],
  ['hints/ra_without_reset.py', 'ricart-agrawala', 'restarts', /got reset.*, but did not send/],
  ['hints/ra_stamp_before_tick.py', 'ricart-agrawala', 'restarts', /got reset.*, but did not send/],
])('the hint names the mistake of %s, also with secret seeds', (name, assignment, stage, mistake) => {
  const [failure] = failuresOf(assignment, launchSubmission(name), { stage, seeds: 1 });
  const { hint, secret } = failure;
  // A note comes from the library, which sees the program's text.
  expect(findFalseStatements({ ...failure, hint: hint.split(' Note: ')[0] })).toEqual([]);
  for (const text of [hint, secret.hint]) expect(text).toMatch(mistake);
  expect(secret.hint).not.toMatch(/"|\d ms/);
});

test.runIf(hasPython).each([
  ['mutex_always_free.py', 'mutex', 'crowd', /[A-Z] +from n\d: request +to n\d: grant/],
  ['lamport_no_release.py', 'mutex', 'alone', /[A-Z] +release +\(nothing\)/],
  ['ra_current_clock.py', 'ricart-agrawala', 'crowd', /n3 +[A-Z] +from n2: request.* to n2: reply/],
  ['ra_defers_ties.py', 'ricart-agrawala', 'crowd', /request\(time=1\) +\(nothing\)/],
  ['token_timer_stays.py', 'token-ring', 'crowd', /n2 +A +want +enter\n.*n2 +B +timer "pass" +to n3: token/],
  ['token_kept.py', 'token-ring', 'alone', /n1 +init +\(nothing\)/],
  ['ring_follows_sender.py', 'ring', 'start', /[A-Z] +from n2: coordinator\(winner=3.* follow n2/],
])('the trace of %s has the faulty step, and its hint is true', (file, name, stageName, step) => {
  const assignment = loadAssignment(name);
  const stage = assignment.stages.find((each) => each.name === stageName);
  const { failure } = runTrial(trialsOf(assignment, stage)[0], launchSubmission(`hints/${file}`), { answerMs });
  expect(failure.trace.join('\n')).toMatch(step);
  expect(findFalseStatements(failure)).toEqual([]);
});

test('names the node that has replied twice, and shows the step of the extra reply', () => {
  const { failure } = runTrial(trialOf('ricart-agrawala', 'crowd', 2), launchInProcess('hints/ra-flags-stay.mjs'));
  expect(failure.hint).toMatch(/n4 entered .* after 2 messages "reply" from n2 .*, and none from n3/);
  expect(failure.secret.hint).toMatch(/^[^"]* several messages .* from n2, and none from n3/);
  expect(failure.trace.join('\n')).toMatch(/n2 +release +.*(?:\n {20,}.*)*to n4: reply\(time=31\)/);
});

test.each([
  [
    'never replies',
    ["if (this.phase === 'idle' ||", 'if (false &&'],
    /has received (?:no message|"request" from [^"]*)\. n\d has asked .* no answer/,
  ],
  ['never enters', ['this.enter();', ''], /No node has called enter.*received "reply"/],
  ['never asks', ["this.broadcast('request', { time: this.stamp });", ''], /No node has sent a message/],
] as const)('tells a lock that %s what the trace shows', (_, edit, hint) => {
  const launch = launchInProcess('hints/ra-flags-stay.mjs', edit);
  expect(runTrial(trialOf('ricart-agrawala', 'alone'), launch).failure.hint).toMatch(hint);
});

test('does not speak of a permission if a node has entered without a message', () => {
  const launch = launchInProcess('hints/ra-flags-stay.mjs', [
    "this.broadcast('request', { time: this.stamp });",
    'this.enter();',
  ]);
  expect(runTrial(trialOf('ricart-agrawala', 'crowd'), launch).failure.hint).toMatch(/entered \(B\) when it wanted/);
});

test.runIf(hasPython)(
  'says that on_elect is missing, which the trace cannot tell from a handler that returns early',
  () => {
    const launch = launchSubmission('hints/bully_without_on_elect.py');
    expect(failuresOf('bully', launch, { stage: 'one-notices', seeds: 1 })[0].hint).toContain('has no method on_elect');
  },
);
