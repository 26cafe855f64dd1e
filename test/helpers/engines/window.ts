/** A browser window that a test operates as a user does. Each engine implements `Driver` with its own library. */
import { setTimeout } from 'node:timers/promises';

export const viewport = { width: 1366, height: 768 };

/** A CSS selector, and the start of the element's text. */
export type Target = readonly [selector: string, text?: string];

export interface Driver {
  goto(url: string): Promise<unknown>;
  /** Evaluates an expression in the page, and waits for it if it is a promise. */
  evaluate(expression: string): Promise<unknown>;
  /** Clicks the element that an expression gives, with the mouse. */
  click(expression: string): Promise<void>;
  /** `key` is a letter, or a name such as `PageDown`. */
  press(key: string, modifier?: 'Control' | 'Shift'): Promise<void>;
  /** Returns a PNG file in base64. */
  screenshot(): Promise<string>;
  close(): Promise<void>;
}

export type BrowserWindow = ReturnType<typeof windowOf>;

/** Runs in the page. */
const findVisible = (selector: string, text = ''): Element | undefined =>
  [...document.querySelectorAll(selector)].find(
    (one) => one.checkVisibility() && one.textContent.trim().startsWith(text),
  );

/** Runs in the page. WebKit's driver has no access to the console, so errors count only from the end of loading. */
function recordErrors(): void {
  const errors: string[] = [];
  Object.assign(globalThis, { errors });
  addEventListener('error', ({ message }) => errors.push(message));
  addEventListener('unhandledrejection', ({ reason }) => errors.push(String(reason)));
  addEventListener('securitypolicyviolation', ({ violatedDirective }) => errors.push(violatedDirective));
}

const callOf = (action: unknown, args: readonly unknown[]): string => `(${action})(...${JSON.stringify(args)})`;

export function windowOf(driver: Driver) {
  /** Calls `action` in the page. It cannot use the variables of the test. */
  const run = <Args extends unknown[], Result>(action: (...args: Args) => Result, ...args: Args) =>
    driver.evaluate(callOf(action, args)) as Promise<Awaited<Result>>;

  /** Waits until the element is visible, and returns its text. */
  async function textOf(...target: Target): Promise<string> {
    for (const timeout = AbortSignal.timeout(120_000); !timeout.aborted; await setTimeout(200)) {
      const text = await driver.evaluate(`${callOf(findVisible, target)}?.textContent`);
      if (typeof text === 'string') return text;
    }
    throw new Error(`the page does not show ${target.join(' with the text ')}`);
  }

  return {
    ...driver,
    run,
    textOf,
    async goto(url: string): Promise<void> {
      // A URL that differs only in its fragment would not load the page again.
      await driver.goto('about:blank');
      await driver.goto(url);
      await run(recordErrors);
    },
    async click(...target: Target): Promise<void> {
      await textOf(...target);
      await driver.click(callOf(findVisible, target));
    },
    /** The uncaught errors and the violations of the Content Security Policy since `goto`. */
    errors: () => driver.evaluate('globalThis.errors ?? []') as Promise<readonly string[]>,
  };
}
