/** Starts a headless Chromium, and opens pages that record their errors. */
import { type Browser, type BrowserContextOptions, chromium, type Page, type Request } from 'playwright-core';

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

/** Returns a growing set with the requests of every document that the page has left, or is leaving. */
function watchLeftRequests(page: Page): ReadonlySet<Request> {
  const left = new Set<Request>();
  const current: Request[] = [];
  let isLeaving = false;
  page.on('request', (request) => {
    if (request.isNavigationRequest() && request.frame() === page.mainFrame()) isLeaving = true;
    else current.push(request);
    if (isLeaving) for (const one of current.splice(0)) left.add(one);
  });
  page.on('framenavigated', (frame) => {
    if (frame === page.mainFrame()) isLeaving = false;
  });
  return left;
}

export async function openPage(browser: Browser, options: BrowserContextOptions): Promise<ObservedPage> {
  const page = await browser.newPage(options);
  const errors: string[] = [];
  const left = watchLeftRequests(page);
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') errors.push(message.text());
  });
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('requestfailed', (request) => {
    const failure = `${request.url()}: ${request.failure()?.errorText}`;
    // A navigation cancels the downloads of the old document. The web UI also navigates by itself, as for a lesson.
    if (left.has(request) && failure.endsWith('net::ERR_ABORTED')) return;
    // The browser requests the icon by itself, and aborts that request on navigation.
    if (!/favicon\.svg: net::ERR_ABORTED$/.test(failure)) errors.push(failure);
  });
  page.on('response', (response) => {
    if (response.status() >= 400) errors.push(`${response.url()}: ${response.status()}`);
  });
  return { page, errors };
}
