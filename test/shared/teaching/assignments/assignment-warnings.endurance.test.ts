/** A warning of `check` changes no result, and can be replayed. */
import { expect, it } from 'vitest';
import { waitForExit } from '../../../helpers/integration/lab/command-line.ts';
import { createWorkspace, suggestedCommand } from '../../../programs/workspace.ts';

/** The coordinator takes the lock back after 5 s. */
const lease = `from lockstep import Node, run
class Lease(Node):
    queue = []
    def on_want(self): self.send(1, "request")
    def on_release(self): self.send(1, "release")
    def on_timer(self, name): self.free()
    def on_message(self, peer, message):
        if message["type"] == "grant": return self.enter()
        if message["type"] == "release": return self.free()
        self.queue.append(peer)
        if len(self.queue) == 1: self.grant()
    def free(self):
        del self.queue[:1]
        if self.queue: self.grant()
    def grant(self):
        self.send(self.queue[0], "grant")
        self.set_timer("lease", 5)
run(Lease)
`;

it('warns after the pass, with a replay, and with the key warnings', async () => {
  const { lockstep, startLine } = createWorkspace({ 'lease.py': lease });
  const check = (...flags) => lockstep('check', 'mutex', '--seeds', '1', ...flags, '--', 'python3', 'lease.py');
  const { code, out } = await check();
  expect(out).toMatch(/4 of 4 stages passed.*Warning.*long-pause.*mutex\.exclusion/s);
  expect(code).toBe(0);

  const replay = await waitForExit(startLine(suggestedCommand(out, 'Replay it')));
  expect([replay.code, replay.out.trim()]).toEqual([0, out.slice(out.indexOf('Warning')).trim()]);

  expect(JSON.parse((await check('--json')).out)).toMatchObject({
    ok: true,
    score: 4,
    maxScore: 4,
    stages: { length: 4 },
    warnings: [{ name: 'long-pause', failure: { invariant: 'mutex.exclusion', replay: expect.any(String) } }],
  });
  expect(JSON.parse((await check('--json', '--stage', 'alone')).out).warnings).toEqual([]);
});

it('keeps the exit code of a pass after Ctrl-C in the further runs', async () => {
  const stuck = lease.replace('name): self.free()', 'name):\n        while self.queue: pass');
  const { start } = createWorkspace({ 'lease.py': stuck });
  const check = start('check', 'mutex', '--seeds', '1', '--timeout', '1h', '--', 'python3', 'lease.py');
  const finished = waitForExit(check);
  check.stdout.on('data', (text) => String(text).includes('stages passed') && check.kill('SIGINT'));
  expect(await finished).toMatchObject({ code: 0, out: expect.stringContaining('were stopped') });
});

it('fails the replay of a further run if the program has a syntax error', async () => {
  const { lockstep } = createWorkspace({ 'broken.py': 'def (' });
  const { code, out } = await lockstep('check', 'bully', '--stage', 'leader-returns', '--', 'python3', 'broken.py');
  expect([code, out]).toEqual([1, expect.stringMatching(/^FAIL.*SyntaxError/s)]);
});
