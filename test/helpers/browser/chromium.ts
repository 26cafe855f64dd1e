/** Starts a headless Chromium, and opens pages that record their errors. */
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core';

export const chromiumOptions = {
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--no-sandbox', '--disable-background-networking'],
};

export const startChromium = (): Promise<Browser> => chromium.launch(chromiumOptions);

export interface ObservedPage {
  readonly page: Page;
  /** Console errors and warnings, uncaught exceptions, Content Security Policy violations and failed requests. */
  readonly errors: readonly string[];
}

export async function openPage(browser: Browser, options: BrowserContextOptions): Promise<ObservedPage> {
  const page = await browser.newPage(options);
  const errors: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') errors.push(message.text());
  });
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('requestfailed', (request) => {
    const failure = `${request.url()}: ${request.failure()?.errorText}`;
    // The browser requests the icon by itself, and aborts that request on navigation.
    if (!/favicon\.svg: net::ERR_ABORTED$/.test(failure)) errors.push(failure);
  });
  page.on('response', (response) => {
    if (response.status() >= 400) errors.push(`${response.url()}: ${response.status()}`);
  });
  return { page, errors };
}
