/** The headers that let a page at `localhost` go to the printed address apply to nothing else. */
import { expect, it, onTestFinished } from 'vitest';
import { startTestConsole } from '../../../helpers/integration/console/test-console.ts';
import { sendRequest } from '../../../helpers/integration/console/web-client.ts';

async function serve(printedOrigin) {
  const served = await startTestConsole({ page: 'page', access: { origins: new Set([printedOrigin]) } });
  onTestFinished(() => served.close());
  return (host, path) => sendRequest(served.port, path, { headers: { host } });
}

const printed = 'http://127.0.0.1:8080';

it.each([
  [printed, 'localhost:8080', '/', 'same-origin-allow-popups', true],
  [printed, 'localhost:8080', '/assets/program-worker-a.js', 'same-origin-allow-popups', false],
  [printed, 'localhost:9000', '/?from=localhost', 'same-origin', false],
  [printed, '127.0.0.1:8080', '/', 'same-origin', false],
  [printed, '127.0.0.1:8080', '/?from=localhost', 'unsafe-none', false],
  ['http://127.0.0.1', 'localhost', '/', 'same-origin-allow-popups', true],
  ['https://lab.example', 'localhost:8080', '/', 'same-origin', false],
  ['https://lab.example', '127.0.0.1:8080', '/?from=localhost', 'same-origin', false],
])('at %s, %s%s has the opener policy %s', async (origin, host, path, openerPolicy, mayConnect) => {
  const { headers } = await (await serve(origin))(host, path);
  expect(headers['cross-origin-opener-policy']).toBe(openerPolicy);
  expect(headers['content-security-policy'].includes(`${origin}/api/address`)).toBe(mayConnect);
});

it('gives each console another id, which only the page at localhost may read from another origin', async () => {
  const ask = async () => (await serve(printed))('127.0.0.1:8080', '/api/address');
  const [first, second] = [await ask(), await ask()];
  expect(first.headers['access-control-allow-origin']).toBe('http://localhost:8080');
  expect(JSON.parse(first.text).url).toBe(`${printed}/`);
  expect(JSON.parse(first.text).id).not.toBe(JSON.parse(second.text).id);
});
