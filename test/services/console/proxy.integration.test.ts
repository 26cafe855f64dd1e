/** The web UI, the live stream and commands behind each common kind of reverse proxy. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { type ProxyOptions, proxyTo } from '../../helpers/integration/console/proxy.ts';
import { startTestConsole } from '../../helpers/integration/console/test-console.ts';
import { openViewer, refusalStatus, sendRequest } from '../../helpers/integration/console/web-client.ts';
import { startNodes } from '../../helpers/unit/fake-nodes.ts';

const name = 'lab.example';
/** The result of ALLOWED_HOSTS=lab.example and PUBLIC_URL=https://lab.example/user/ada/lab/. */
const access = {
  hosts: new Set(['localhost', '127.0.0.1', name]),
  origins: new Set([`https://${name}`]),
  basePath: '/user/ada/lab',
};

it.each<[string, ProxyOptions]>([
  ['forwards the host name', {}],
  ['forwards the host name with the default port', { host: `${name}:443` }],
  ["replaces the host name with the console's address", { host: '127.0.0.1:8080' }],
  ['removes its path prefix', { path: '/user/ada/lab' }],
  ['forwards its path prefix', { path: '/user/ada/lab', keepsPath: true }],
])('the console works behind a proxy that %s', async (_, options) => {
  const errors = vi.spyOn(console, 'error');
  const served = await startTestConsole({ page: '<p>the page</p>', access });
  const proxy = await proxyTo(served.port, options);
  onTestFinished(async () => {
    proxy.close();
    await served.close();
  });
  startNodes(served.monitor, {});
  served.monitor.tick(100_000);
  const { path = '' } = options;
  const browser = { host: name, origin: `https://${name}` };

  expect(await sendRequest(proxy.port, `${path}/`, { headers: browser })).toMatchObject({
    status: 200,
    text: '<p>the page</p>',
  });
  const viewer = openViewer(proxy.port, browser, `${path}/live`);
  viewer.send({ type: 'auth', token: served.token });
  await viewer.waitForFrame(({ type }) => type === 'state');
  const post = (headers: Record<string, string>) =>
    sendRequest(proxy.port, `${path}/api/commands`, {
      method: 'POST',
      headers: { ...headers, authorization: `Bearer ${served.token}`, 'content-type': 'application/json' },
      body: '{"id":"a","verb":"kill","args":["kmc"]}',
    });
  expect(await post({ ...browser, 'sec-fetch-site': 'same-origin' })).toMatchObject({
    status: 200,
    text: '{"ok":true}',
  });

  const otherSite = { host: name, origin: 'https://evil.example' };
  expect((await post(otherSite)).status).toBe(403);
  expect(await refusalStatus(openViewer(proxy.port, otherSite, `${path}/live`))).toBe(403);
  expect(errors).not.toHaveBeenCalled();
});

it('the base path redirects to itself with a trailing slash, so that relative URLs work', async () => {
  const served = await startTestConsole({ page: '<p>the page</p>', access });
  onTestFinished(served.close);
  expect(await sendRequest(served.port, access.basePath)).toMatchObject({
    status: 308,
    headers: { location: `${access.basePath}/` },
  });
});
