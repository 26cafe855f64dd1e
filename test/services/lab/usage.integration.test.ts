/** The command line as a process: its exit codes, and what it prints on stdout and stderr. */
import { expect, it } from 'vitest';
import { runLockstep } from '../../helpers/integration/lab/command-line.ts';

it('an unknown command exits with 2 and suggests a similar one', async () => {
  expect(await runLockstep(['kil', 'master'])).toEqual({
    code: 2,
    out: '',
    err: expect.stringContaining('Did you mean kill?'),
  });
});

it('explains what to do if no cluster is running, as text or as JSON', async () => {
  const noCluster = { CONSOLE_PORT: '1', PATH: '' };
  expect(await runLockstep(['status'], noCluster)).toEqual({
    code: 1,
    out: '',
    err: 'no cluster is running: start one with npm start, or with docker compose up\n',
  });
  expect(await runLockstep(['kill', 'master', '--json'], noCluster)).toEqual({
    code: 1,
    out: '{"ok":false,"error":"no cluster is running: start one with npm start, or with docker compose up"}\n',
    err: '',
  });
});

it('doctor runs every check, and works without Docker', async () => {
  const { code, out } = await runLockstep(['doctor', '--json'], {
    PATH: '',
    LOCKSTEP_PORT_BASE: '20000',
    CONSOLE_PORT: '29999',
  });
  const { ok, checks } = JSON.parse(out) as { ok: boolean; checks: { what: string; is: string; says: string }[] };
  expect(new Set(checks.map(({ what }) => what))).toEqual(
    new Set(['Node', 'npm', 'ports', 'memory', 'page', 'Engine', 'Compose']),
  );
  expect(checks.find(({ what }) => what === 'Engine')).toEqual({
    what: 'Engine',
    is: 'warning',
    says: expect.stringMatching(/^the command docker is not found: install Docker, or run .* up without it$/),
  });
  expect(ok).toBe(checks.every(({ is }) => is !== 'problem'));
  expect(code).toBe(ok ? 0 : 1);
});
