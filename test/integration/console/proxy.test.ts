/** The control room behind a reverse proxy, in each of the manners that such programs have: page, live stream and commands. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { steady } from '../../unit/services/console/cast.ts';
import { ask, open, refused } from './browser-like.ts';
import { type Manner, proxyTo } from './proxy.ts';
import { serve } from './served.ts';

const name = 'lab.example';
/** As ALLOWED_HOSTS=lab.example makes it, and PUBLIC_URL=https://lab.example/user/ada/lab/. */
const access = { hosts: new Set(['localhost', '127.0.0.1', name]), origins: new Set([`https://${name}`]), basePath: '/user/ada/lab' };

it.each<[string, Manner]>([
  ['hands the name on', {}],
  ['hands the name on, with the port that browsers leave out', { host: `${name}:443` }],
  ['asks by the address', { host: '127.0.0.1:8080' }],
  ['takes its own path away', { path: '/user/ada/lab' }],
  ['hands its own path on', { path: '/user/ada/lab', keepsPath: true }],
])('one that %s', async (_, manner) => {
  const errors = vi.spyOn(console, 'error');
  const served = await serve({ page: '<p>the page</p>', access });
  const proxy = await proxyTo(served.port, manner);
  onTestFinished(async () => {
    proxy.close();
    await served.close();
  });
  steady(served.room, {});
  served.room.tick(100_000);
  const { path = '' } = manner;
  const browser = { host: name, origin: `https://${name}` };

  expect(await ask(proxy.port, `${path}/`, { headers: browser })).toMatchObject({ status: 200, text: '<p>the page</p>' });
  const page = open(proxy.port, browser, `${path}/live`);
  page.say({ type: 'auth', token: served.token });
  await page.hears(({ type }) => type === 'state');
  const post = (headers: Record<string, string>) =>
    ask(proxy.port, `${path}/api/commands`, {
      method: 'POST',
      headers: { ...headers, authorization: `Bearer ${served.token}`, 'content-type': 'application/json' },
      body: '{"id":"a","verb":"kill","args":["kmc"]}',
    });
  expect(await post({ ...browser, 'sec-fetch-site': 'same-origin' })).toMatchObject({ status: 200, text: '{"ok":true}' });

  const elsewhere = { host: name, origin: 'https://evil.example' };
  expect((await post(elsewhere)).status).toBe(403);
  expect(await refused(open(proxy.port, elsewhere, `${path}/live`))).toBe(403);
  expect(errors).not.toHaveBeenCalled();
});

it('a path without its last slash leads to the one with it, from where the page finds what it needs', async () => {
  const served = await serve({ page: '<p>the page</p>', access });
  onTestFinished(served.close);
  expect(await ask(served.port, access.basePath)).toMatchObject({ status: 308, headers: { location: `${access.basePath}/` } });
});
