/** A headless Chromium, and pages that remember everything they complained of. */
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core';

export const startChromium = (): Promise<Browser> =>
  chromium.launch({
    executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
    args: ['--no-sandbox', '--disable-background-networking'],
  });

export interface Watched {
  readonly page: Page;
  /** Errors on the console, exceptions that nobody caught, breaches of the content security policy, failed requests. */
  readonly complaints: readonly string[];
}

export async function openPage(browser: Browser, options: BrowserContextOptions): Promise<Watched> {
  const page = await browser.newPage(options);
  const complaints: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') complaints.push(message.text());
  });
  page.on('pageerror', (error) => complaints.push(String(error)));
  page.on('requestfailed', (request) => {
    const complaint = `${request.url()}: ${request.failure()?.errorText}`;
    // The browser fetches the icon by itself, and gives that up when the page is left.
    if (!/favicon\.svg: net::ERR_ABORTED$/.test(complaint)) complaints.push(complaint);
  });
  page.on('response', (response) => {
    if (response.status() >= 400) complaints.push(`${response.url()}: ${response.status()}`);
  });
  return { page, complaints };
}
