/** Starts the system's Firefox with Puppeteer. Playwright works only with its own build of Firefox. */
import { type ElementHandle, type KeyInput, launch } from 'puppeteer-core';
import { findProgram, programs } from './programs.ts';
import { type Driver, viewport } from './window.ts';

export const launchFirefox = () =>
  launch({
    browser: 'firefox',
    executablePath: findProgram(programs.firefox),
    // Without name resolution, Firefox cannot contact its update and telemetry services.
    extraPrefsFirefox: { 'network.dns.disabled': true },
    defaultViewport: viewport,
    timeout: 120_000,
  });

export async function startFirefox(): Promise<Driver> {
  const browser = await launchFirefox();
  const page = await browser.newPage();
  return {
    goto: (url) => page.goto(url),
    evaluate: (expression) => page.evaluate(expression),
    click: async (expression) => ((await page.evaluateHandle(expression)) as ElementHandle).click(),
    async press(key, modifier) {
      if (modifier) await page.keyboard.down(modifier);
      await page.keyboard.press(key as KeyInput);
      if (modifier) await page.keyboard.up(modifier);
    },
    screenshot: () => page.screenshot({ encoding: 'base64' }),
    close: () => browser.close(),
  };
}
