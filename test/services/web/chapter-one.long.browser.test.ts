import { it, onTestFinished } from 'vitest';
import { followChapterOne } from '../../helpers/browser/chapter-one.ts';
import { serveSite } from '../../helpers/browser/site.ts';

it('does on the site what chapter 1 says of each button', async () => {
  const site = await serveSite();
  onTestFinished(site.stop);
  await followChapterOne(site.url, 'site');
});
