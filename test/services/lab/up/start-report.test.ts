import { afterEach, expect, it, vi } from 'vitest';
import { Failure } from '../../../../services/common/cli/failure.ts';
import * as client from '../../../../services/lab/client/console-client.ts';
import { formatStartReport } from '../../../../services/lab/up/start-report.ts';

const url = 'http://127.0.0.1:8080';
const launcher = { consoleUrl: url, publicUrl: url, workspace: { token: 'secret' } };
const state = { nodes: [], leader: 'master', term: null, spreadUs: null };

afterEach(() => vi.restoreAllMocks());

it('waits for a console that is too busy to answer', async () => {
  vi.spyOn(client, 'fetchState').mockRejectedValueOnce(new client.ConsoleTimeout('late')).mockResolvedValue(state);
  expect((await formatStartReport(launcher, 1, false)).join('\n')).toContain('Leader master');
});

it('fails if the console has ended', async () => {
  vi.spyOn(client, 'fetchState').mockRejectedValue(new Failure('refused'));
  await expect(formatStartReport(launcher, 1, false)).rejects.toThrow('refused');
});
