/** `test/services/web/chapter-one.long.browser.test.ts` does the same on the site. */
import { it, onTestFinished } from 'vitest';
import { defaultNodes } from '../../shared/simulation/scenario/default-cluster.ts';
import { followChapterOne } from '../helpers/browser/chapter-one.ts';
import { start } from '../helpers/e2e/cluster.ts';

it('does in containers what chapter 1 says of each button', { timeout: 900_000 }, async () => {
  const { here, end } = await start({}, 'console', ...defaultNodes.map(({ name }) => name));
  onTestFinished(end, 120_000);
  const token = (await here.compose('exec', '-T', 'console', 'cat', '/var/lib/lockstep/token')).trim();
  await followChapterOne(`${here.console}/#token=${token}`, 'containers');
});
