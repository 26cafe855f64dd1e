/** Starts WebKitGTK, which has the engine of Safari, with Selenium. It has no headless mode, so it gets an X server. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Builder, Key } from 'selenium-webdriver';
import { findFreePort } from 'selenium-webdriver/net/portprober.js';
import { DriverService } from 'selenium-webdriver/remote/index.js';
import { findProgram, programs } from './programs.ts';
import { type Driver, viewport } from './window.ts';

const keys = {
  Control: Key.CONTROL,
  Shift: Key.SHIFT,
  Tab: Key.TAB,
  Enter: Key.RETURN,
  Escape: Key.ESCAPE,
  ArrowLeft: Key.ARROW_LEFT,
  ArrowRight: Key.ARROW_RIGHT,
  PageUp: Key.PAGE_UP,
  PageDown: Key.PAGE_DOWN,
};

export async function startWebKit(): Promise<Driver> {
  const screenOptions = ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1600x1000x24'];
  const screen = spawn(findProgram(programs.xvfb), screenOptions, { stdio: ['ignore', 'pipe', 'ignore'] });
  const [display] = await once(screen.stdout, 'data', { signal: AbortSignal.timeout(60_000) });
  const port = await findFreePort('127.0.0.1');
  const service = new DriverService(findProgram(programs.webKit), {
    hostname: '127.0.0.1',
    port,
    args: [`--port=${port}`],
    env: { ...process.env, DISPLAY: `:${Number(display)}`, GDK_BACKEND: 'x11', NO_AT_BRIDGE: '1' },
  });
  async function stopServers(): Promise<void> {
    await service.kill();
    screen.kill();
  }

  try {
    const browser = await new Builder()
      .disableEnvironmentOverrides()
      .usingServer(await service.start())
      .withCapabilities({ browserName: 'MiniBrowser' })
      .build();
    const toolbarHeight = await browser.executeScript('return outerHeight - innerHeight');
    await browser
      .manage()
      .window()
      .setRect({ width: viewport.width, height: viewport.height + toolbarHeight });
    return {
      goto: (url) => browser.get(url),
      evaluate: (expression) => browser.executeScript(`return ${expression}`),
      click: async (expression) => (await browser.executeScript(`return ${expression}`)).click(),
      press(key, modifier) {
        const code = keys[key] ?? key;
        const actions = browser.actions();
        if (modifier === undefined) return actions.sendKeys(code).perform();
        return actions.keyDown(keys[modifier]).sendKeys(code).keyUp(keys[modifier]).perform();
      },
      screenshot: () => browser.takeScreenshot(),
      close: () => browser.quit().finally(stopServers),
    };
  } catch (error) {
    await stopServers();
    throw error;
  }
}
