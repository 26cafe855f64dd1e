/** Firefox's driver cannot freeze a tab, so the second test keeps all events from it. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { serveSite } from '../../helpers/browser/site.ts';
import { typeAfterBack, typeInTabThatMissedEverything } from '../../helpers/browser/work-tab.ts';
import { launchFirefox } from '../../helpers/engines/firefox.ts';

let [site, browser] = [];
beforeAll(async () => {
  [site, browser] = await Promise.all([serveSite(), launchFirefox()]);
});
afterAll(async () => {
  await browser?.close();
  await site?.stop();
});

it('Firefox keeps the newer program after Back', async () => expect(await typeAfterBack(browser, site.url)).toBe(true));

it('Firefox gives either text back if two tabs have changed a program', () =>
  typeInTabThatMissedEverything(browser, site.url));
