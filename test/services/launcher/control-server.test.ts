import { expect, it, onTestFinished } from 'vitest';
import { createLauncherClient } from '../../../services/lab/client/launcher-client.ts';
import { openControlServer } from '../../../services/launcher/control-server.ts';

it.each([
  [undefined, true],
  [5e6, true],
  [-1, false],
  ['5s', false],
])('a kill with the duration %j is accepted: %s', async (lasts, ok) => {
  const server = await openControlServer('token', async () => ({ ok: true }));
  onTestFinished(server.close);
  const { control } = createLauncherClient({ line: server.url, token: 'token' });
  expect(await control('kill', 'kmc', lasts)).toMatchObject({ ok });
});
