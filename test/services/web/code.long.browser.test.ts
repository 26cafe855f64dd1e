/** The Code view on the static site: Python, endless loops, the keyboard, and the same results as `lockstep check`. */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { assignmentNames } from '../../../shared/teaching/assignments/types.ts';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { bullyInJavaScript, type CodeView, codeViewOf } from '../../helpers/browser/code-view.ts';
import { dropFile } from '../../helpers/browser/lab-record.ts';
import { startSimulated } from '../../helpers/browser/simulated.ts';
import { type Site, serveSite } from '../../helpers/browser/site.ts';
import { assignments } from '../../helpers/built-in-assignments.ts';

const bullyInPython = readFileSync('test/programs/prototype/bully.py', 'utf8');

let site: Site;
let browser: Browser;
let page: Page;
let errors: readonly string[];
let code: CodeView;

beforeAll(async () => {
  [site, browser] = await Promise.all([serveSite(), startChromium()]);
  ({ page, errors } = await openPage(browser, { viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' }));
  page.setDefaultTimeout(120_000);
  code = codeViewOf(page);
});
afterAll(async () => {
  await browser?.close();
  await site?.stop();
});

const button = (name: string) => page.getByRole('button', { name, exact: true });
const hasRequested = (pattern: RegExp): boolean => site.requests.some((path) => pattern.test(path));

/** Downloads the program and its library, and expects `lockstep check` to report the failure that the page shows. */
async function expectSameFailure(interpreter: string, extension: string): Promise<void> {
  const result = await code.check();
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = await code.downloadAll();
  expect(Object.keys(files)).toEqual([`bully.${extension}`, `lockstep.${extension}`]);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const args = [resolve('services/lab/main.ts'), 'check', 'bully', '--json', '--', interpreter, `bully.${extension}`];
  const { stages } = JSON.parse(spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' }).stdout);
  const failed = stages.find(({ failure }) => failure !== undefined);
  const { message, trace } = failed.failure;
  expect(trace.join('\n')).toMatch(/print: 1 \d+/);
  const inTerminal = trace.join('').replaceAll(/\.\.\. (\d+ steps?) not shown/g, 'Show $1');
  expect((await page.getByRole('table', { name: 'Trace' }).textContent()).replaceAll(' ', '')).toBe(
    inTerminal.replaceAll(' ', ''),
  );
  expect(result).toContain(message);
  expect(result).toContain(`Stage “${failed.name}”`);
}

it('is offered on the home page, and loads each part on demand', async () => {
  await page.goto(site.url);
  const link = page.getByRole('button', { name: 'Code', exact: true });
  await link.waitFor();
  expect(hasRequested(/code-view/)).toBe(false);
  await link.click();
  await code.editor.waitFor();
  expect(hasRequested(/program-worker|pyodide/)).toBe(false);
});

describe('with JavaScript', () => {
  beforeAll(() => code.choose('bully', 'JavaScript'));

  it('passes a correct program', async () => {
    await code.write(bullyInJavaScript);
    expect(await code.check()).toContain('Your program passed');
    expect(hasRequested(/pyodide/)).toBe(false);
  });

  it('shows a run of each stage after a pass', async () => {
    const stage = page.getByLabel('Watch a run of the stage');
    expect(await stage.locator('option').allTextContents()).toEqual(assignments.bully.stages.map(({ name }) => name));
    const diagram = page.locator('.run-diagram');
    expect(await diagram.textContent()).not.toContain('crash');
    await stage.selectOption('leader-dies');
    await diagram.getByText('crash').waitFor();
    expect(await diagram.locator('.message-name').allTextContents()).toContain('coordinator');
    expect(await seriousViolationsOn(page)).toEqual([]);
    await button('Open this run in the Cluster view').click();
    await page.getByRole('region', { name: 'Space-time diagram', exact: true }).getByText('n1').waitFor();
    await button('Code').click();
  });

  it('describes the special case that fails a stage', async () => {
    await code.write(
      readFileSync('test/programs/subtle-bugs/bully-follows-lower.mjs', 'utf8').replace(/'\.\..*\//, "'./"),
    );
    expect(await code.check()).toMatch(
      /failed.*election\.highest.*Stage “restarts”.*just before its successor wins.*Usual mistakes/s,
    );
  });

  it('fails as `lockstep check` does, with a global variable and random numbers', async () => {
    const text = bullyInJavaScript
      .replace('class Bully', 'let count = 0;\nclass Bully')
      .replace(
        "this.setTimer('time-out', timeouts[type]);",
        `console.log(++count, Math.floor(Math.random() * 1e6)); this.setTimer('t', Math.random() / 50);`,
      );
    await code.write(text);
    await expectSameFailure(process.execPath, 'mjs');
  });

  it('has no serious accessibility problem', async () => {
    for (const pane of ['Instructions (TASK.md)', 'Result'])
      for (const colorScheme of ['dark', 'light'] as const) {
        await button(pane).click();
        await page.emulateMedia({ colorScheme });
        expect(await seriousViolationsOn(page)).toEqual([]);
      }
  });

  it('opens the failing run in the Cluster view', async () => {
    await button('Open this run in the Cluster view').click();
    await page.getByRole('region', { name: 'Space-time diagram', exact: true }).getByText('n1').waitFor();
    await button('Code').click();
    await page.getByRole('table', { name: 'Trace' }).waitFor();
  });

  it('marks the line of a syntax error', async () => {
    await code.write('let a;\n\nlet a;\n\nlet b;');
    expect(await code.check()).toContain('Go to line 3');
    expect(await page.locator('.cm-errorLine').textContent()).toBe('let a;');
  });

  it('ends an endless loop, by itself and on request, and keeps the text', async () => {
    const text = bullyInJavaScript.replace("this.waitFor('coordinator')", 'while (true)');
    await code.write(text);
    const result = await code.check();
    expect(result).toMatch(/On n\d, in step \d+ \(message\), the program gave no answer within 2 s/);
    expect(result).toMatch(/from n\d: ok\(no valid answer\)/);
    expect(await code.download('bully.mjs')).toBe(text);

    await code.write('while (true);');
    await code.editor.press('ControlOrMeta+Enter');
    await page.getByText(/^Checking/).waitFor();
    await button('Stop').click();
    await page.getByText(/^You stopped the check/).waitFor();
    expect(await code.download('bully.mjs')).toBe('while (true);');
  });

  it('leaves keys to the editor, and lets the keyboard leave it', async () => {
    await code.write('// ');
    await page.keyboard.type('?k ]1 q');
    expect(await code.download('bully.mjs')).toBe('// ?k ]1 q');
    await code.editor.press('Escape');
    await page.keyboard.press('Tab');
    expect(await page.evaluate('document.activeElement.textContent')).toBe('Instructions (TASK.md)');
  });

  it('lets the keyboard leave the editor if Escape also ends a selection', async () => {
    await code.write('// mine');
    for (const key of ['ControlOrMeta+a', 'Escape', 'Tab']) await page.keyboard.press(key);
    expect(await page.evaluate('document.activeElement.textContent')).toBe('Instructions (TASK.md)');
  });

  it('offers to replace the program with a dropped file, and keeps the old text', async () => {
    await code.write('// mine');
    const file = { name: 'other.js', bytes: Buffer.from('// dropped\r\n') };
    await dropFile(page, file);
    await button('Cancel').click();
    expect(await code.download('bully.mjs')).toBe('// mine');
    await code.choose('bully', 'Python');
    await dropFile(page, file);
    await button('Replace').click();
    expect(await code.download('bully.mjs')).toBe('// dropped\n');
    await button('Show the other version').click();
    await button('Swap: make this my program').click();
    expect(await code.download('bully.mjs')).toBe('// mine');
    page.once('dialog', (dialog) => void dialog.accept());
    await button('Remove the other version').click();

    await dropFile(page, { name: 'binary.js', bytes: [0] });
    await page.getByRole('alert').filter({ hasText: 'binary.js' }).getByRole('button', { name: 'Close' }).click();
    expect(await code.download('bully.mjs')).toBe('// mine');
  });

  it('says that a method is defined twice, and leads to the one that is used', async () => {
    await code.write('class A {\nonInit(a) {}\nonInit(b) {}\n}');
    const note = page.getByRole('status').filter({ hasText: 'onInit' });
    await note.getByRole('button').click();
    expect(await page.locator('.cm-activeLine').textContent()).toBe('onInit(b) {}');
    await page.keyboard.type('// ');
    await note.waitFor({ state: 'detached' });
  });

  it('asks before a reset, which can be undone', async () => {
    await code.write('// mine');
    page.once('dialog', (dialog) => void dialog.dismiss());
    await button('Reset').click();
    expect(await code.download('bully.mjs')).toBe('// mine');
    page.once('dialog', (dialog) => void dialog.accept());
    await button('Reset').click();
    expect(await code.download('bully.mjs')).toBe(readFileSync('services/starter/javascript/bully.mjs', 'utf8'));
    await code.editor.press('ControlOrMeta+z');
    page.once('dialog', (dialog) => void dialog.accept());
    await button('Reset').click();
    await page.keyboard.press('ControlOrMeta+z');
    expect(await code.download('bully.mjs')).toBe('// mine');
  });
});

describe('with Python', () => {
  beforeAll(() => code.choose('bully', 'Python'));

  it('passes a correct program', async () => {
    await code.write(bullyInPython);
    expect(await code.check()).toContain('Your program passed');
  });

  it('fails as `lockstep check` does, with a global variable and random numbers', async () => {
    const text = bullyInPython
      .replace('class Bully', 'import random\nelections = []\nclass Bully')
      .replace(
        'self.set_timer("no ok", 0.1)',
        'elections.append(1); print(len(elections), random.randrange(10**6)); self.set_timer("no ok", random.random() / 50)',
      );
    await code.write(text);
    await expectSameFailure('python3', 'py');
  });

  it.each([
    [
      'from lockstep import Node, run\nclass A(Node):\n    def on_init(self):\n        print("before"); 1 / 0\nrun(A)',
      /Go to line 4before.*ZeroDivisionError/s,
    ],
    ['a = 1\nif a\n    pass', /Go to line 2.*SyntaxError/s],
    ['import sys\nsys.exit(3)', /Go to line 2.*SystemExit: 3/s],
    ['def f(): f()\nf()', /Go to line 1.*RecursionError/s],
    [
      'from lockstep import Node, run\nclass A(Node):\n    def on_init(self):\n        while True: print("again")\nrun(A)',
      /Go to line 4/,
    ],
    ['', /never called run\(\)/],
  ])('explains the error in %j', async (text, expected) => {
    await code.write(`${text}\n`);
    const result = await code.check();
    expect(result).toMatch(expected);
    expect(result).not.toContain('python-host');
  });

  it('fails every skeleton in its first stage, without an error', async () => {
    for (const name of assignmentNames.filter((other) => other !== 'bully')) {
      await code.choose(name, 'Python');
      expect(await code.check()).not.toContain('program.protocol');
      expect(await page.locator('.stages li').first().textContent()).toContain('failed');
      await page.locator('.run-diagram').waitFor();
    }
  });

  it('ends an endless loop', async () => {
    await code.choose('bully', 'Python');
    await code.write(bullyInPython.replace('self.send(peer, "ok")', 'while True: pass'));
    expect(await code.check()).toMatch(/On n\d, in step \d+ \(message\), the program gave no answer/);
  });
});

it('keeps one text for each language over a reload, and runs none of them', async () => {
  await page.waitForURL(/assignment=bully/);
  await page.reload();
  expect(await code.download('bully.py')).toContain('while True: pass');
  await code.choose('bully', 'JavaScript');
  expect(await code.download('bully.mjs')).toBe('// mine');
  await button('Result').click();
  await page.getByText('Press Check to run').waitFor();
});

it('requests only the site’s own files, and logs no errors', () => {
  expect(errors).toEqual([]);
  expect(site.requests.filter((path) => !path.startsWith('/lockstep/'))).toEqual([]);
});

it('runs Python in the console’s web UI, also after a failed download', async () => {
  const lab = await startSimulated({}, 1);
  onTestFinished(() => lab.stop());
  const other = await browser.newPage();
  other.setDefaultTimeout(120_000);
  await other.context().route('**/python_stdlib.zip', (route) => route.abort(), { times: 1 });
  await other.goto(`${lab.url}&view=code&assignment=ring`);
  expect(await codeViewOf(other).check()).toContain('Python could not be downloaded');
  await other.context().unrouteAll();
  expect(await codeViewOf(other).check()).toContain('election.agreement');
  await other.close();
});
