/** The web UI in Firefox and WebKit: the main views, and everything in which these engines differ from Chromium. */
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { encodeAssignment } from '../../../services/web/coursework/assignment/url.ts';
import { decodeSharedRun } from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { parseUrlState } from '../../../services/web/data/state/url-state.ts';
import { shareOfDay } from '../../../tools/suites/long/date.ts';
import { bullyInJavaScript } from '../../helpers/browser/code-view.ts';
import { type SimulatedLab, startSimulated } from '../../helpers/browser/simulated.ts';
import { type Site, serveSite } from '../../helpers/browser/site.ts';
import { startFirefox } from '../../helpers/engines/firefox.ts';
import { blankColumnsOfDiagram, checkProgram, openEditor, pasteClipboard } from '../../helpers/engines/steps.ts';
import { startWebKit } from '../../helpers/engines/webkit.ts';
import { type BrowserWindow, windowOf } from '../../helpers/engines/window.ts';
import { lecturersFolder } from '../../programs/lecturers-folder.ts';

let site: Site;
let lab: SimulatedLab;
beforeAll(async () => {
  [site, lab] = await Promise.all([serveSite(), startSimulated({}, 5)]);
});
afterAll(() => Promise.all([site?.stop(), lab?.stop()]));

const header = "import { Node, run } from './lockstep.mjs';";
/** A program in which `body` starts in line 4. */
const withHandler = (body: string): string =>
  `${header}\nclass A extends Node {\n  onInit() {\n${body}\n  }\n}\nrun(A);\n`;
const inPython = (body: string): string =>
  `from lockstep import Node, run\nclass A(Node):\n    def on_init(self):\n        ${body}\n\nrun(A)\n`;

describe.each([
  ['Firefox', startFirefox],
  ['WebKit', startWebKit],
])('%s', (_, start) => {
  let page: BrowserWindow;
  beforeAll(async () => {
    page = windowOf(await start());
  });
  afterAll(() => page?.close());
  afterEach(async () => expect(await page.errors()).toEqual([]));

  it('shows the Overview of the static site, where a new leader replaces a killed one', async () => {
    await page.goto(site.url);
    await page.textOf('h2', 'master is the leader');
    await page.click('button', 'Kill the leader');
    await page.textOf('h2', 'sols is the leader');
    await expect.poll(() => page.textOf('h2', 'Last election')).toContain('sols won');
    await page.textOf('h2', 'The members agree');
  });

  it('steps through an election, and returns the focus to its button', async () => {
    await page.goto(`${site.url}#view=elections`);
    await page.textOf('h2', 'master is the leader');
    await page.click('button', 'Kill the leader');
    await page.textOf('h2', 'Last election: sols won');
    await page.click('button', 'Step through');
    await page.textOf('.story h2 span', '1 of');
    await page.click('.story .onwards');
    await page.textOf('.story h2 span', '2 of');
    expect(await page.run(() => document.querySelector('.story .names').clientHeight)).toBeGreaterThan(200);
    await page.click('.story .leave');
    await expect.poll(() => page.run(() => document.activeElement.textContent)).toBe('Step through');
  });

  const stories = [
    ['elections', 'Kill the leader', 'Last election: sols won'],
    ['clocks', 'Scramble the clocks', 'Round'],
    ['lock', 'Kill the holder', 'Back to the present'],
  ];
  it.each(shareOfDay(stories))('steps through %s by keyboard alone', async (view, action, result) => {
    const readFocus = () => page.run(() => document.activeElement.textContent);
    async function pressButton(name) {
      await page.textOf('button:not([aria-disabled="true"])', name);
      for (let tabs = 0; (await readFocus()) !== name; tabs += 1) {
        expect(tabs, `Tab reaches ${name}`).toBeLessThan(80);
        // A headless Firefox never gets the focus back once Tab has left the page.
        const isBefore = await page.run((text) => {
          const button = [...document.querySelectorAll('button')].find(({ textContent }) => textContent === text);
          return button.compareDocumentPosition(document.activeElement) === Node.DOCUMENT_POSITION_FOLLOWING;
        }, name);
        await page.press('Tab', isBefore ? 'Shift' : undefined);
      }
      await page.press('Enter');
    }
    await page.goto(`${site.url}#view=${view}&at=12000000`);
    await pressButton(action);
    await page.textOf('h2, button', result);
    await pressButton('Step through');
    await page.textOf('.story h2 span', '1 of');
    for (const [key, step] of Object.entries({ ArrowRight: 2, PageDown: 3, Enter: 4, PageUp: 3, ArrowLeft: 2 })) {
      await page.press(key);
      await page.textOf('.story h2 span', `${step} of`);
    }
    await page.press('Escape');
    await expect.poll(readFocus).toBe('Step through');
  });

  it('shows the Overview of a live cluster', async () => {
    await page.goto(lab.url);
    await page.textOf('h2', 'master is the leader');
    expect(await page.textOf('h2', 'The clocks started')).toContain('apart');
  });

  it('plays a lesson to its end', async () => {
    await page.goto(`${site.url}#view=cluster&lesson=bully`);
    const texts: string[] = [];
    for (let label = ''; label !== 'Done'; ) {
      await page.textOf('.lesson h2 .soft', `${texts.length + 1} of`);
      const readLabel = async () => (label = await page.textOf('.lesson .onwards'));
      await expect.poll(readLabel).toMatch(/^(Next|Skip the question|Done)$/);
      texts.push(await page.textOf('.lesson .said'));
      await page.click(label === 'Skip the question' ? '.lesson .options button' : '.lesson .onwards');
    }
    expect(texts.join()).toContain('COORDINATOR');
    expect(texts.at(-1)).toContain('Write the algorithm yourself');
    expect(texts.at(-1)).not.toContain('npx');
  });

  it('underlines the words that have an explanation', async () => {
    await page.goto(`${lab.url}&view=clocks&node=kmc`);
    await page.textOf('.term');
    const style = await page.run(() => {
      const { textDecorationLine, textDecorationStyle } = getComputedStyle(document.querySelector('.term'));
      return [textDecorationLine, textDecorationStyle];
    });
    expect(style).toEqual(['underline', 'dotted']);
  });

  it('draws the space-time diagram of a live cluster in the Lock view', async () => {
    await page.goto(`${lab.url}&view=lock`);
    await page.click('.shows-details');
    await page.textOf('.sheet canvas');
    await expect.poll(() => blankColumnsOfDiagram(page)).toBeLessThan(150);
  });

  it('keeps the space-time diagram visible as it scrolls, and after Lamport time', async () => {
    await page.goto(`${site.url}#view=cluster&at=25000000`);
    await page.textOf('.sheet canvas');
    // When the run has been simulated, only the future is blank: the right tenth of the diagram.
    await expect.poll(() => blankColumnsOfDiagram(page)).toBeLessThan(150);
    const expectNoGap = () => expect.poll(() => blankColumnsOfDiagram(page), { timeout: 60_000 }).toBe(0);
    // The last scroll returns to tiles that were painted before.
    for (const deltaX of [-400, -600, 600]) {
      await page.run((deltaX) => {
        document.querySelector('.diagram .picture').dispatchEvent(new WheelEvent('wheel', { deltaX, bubbles: true }));
      }, deltaX);
      await expectNoGap();
    }
    await page.click('button', 'Lamport time');
    await expect.poll(() => page.run(() => document.querySelector('.sheet').hidden)).toBe(true);
    await page.click('button', 'Lamport time');
    await expectNoGap();
  });

  describe.each([
    ['with the Clipboard API', 'true'],
    ['without the Clipboard API, as on plain HTTP from another host', 'delete Navigator.prototype.clipboard'],
  ])('%s', (_, preparation) => {
    async function open(url: string): Promise<void> {
      await page.goto(url);
      await page.evaluate(preparation);
    }

    it('copies the URL of a run, with its digest', async () => {
      await open(`${site.url}#view=lab`);
      await page.click('button:enabled', 'Copy the URL of this run');
      await page.textOf('button', 'URL copied');
      const url = new URL(await pasteClipboard(page));
      const { shared } = await decodeSharedRun(parseUrlState(url.hash).run);
      expect(shared.recorded.digest).toMatch(/^[\da-f]+$/);
    });

    it('copies the URL of an assignment', async () => {
      const assignment = await encodeAssignment({ studentsCopy: new Map(Object.entries(lecturersFolder)) });
      await open(`${site.url}#view=code&assignment=${assignment}`);
      await page.click('button', 'Copy the URL of this assignment');
      await page.textOf('[role=status]', 'The URL is copied.');
      expect(await pasteClipboard(page)).toContain(`${site.url}#view=code&assignment=1.`);
    });
  });

  describe('the editor, with JavaScript under the console’s Content Security Policy', () => {
    beforeAll(() => openEditor(page, `${lab.url}&view=code&assignment=bully`, 'javascript'));

    it.each([
      ['the syntax', withHandler('const a = ;'), 'SyntaxError', 4],
      ['a second declaration', withHandler('let a;\nlet a;'), 'SyntaxError', 5],
      ['the top level', `${header}\n\nundeclared = 1;\n\n`, 'undeclared', 3],
      ['an import', `${header}\nimport fs from 'node:fs';\n\n`, 'can import only', 2],
      ['a handler', withHandler('this.a = 1;\nthis.b.c = 2;'), 'TypeError', 5],
      ['a call of the library', withHandler("this.send(99, 'a');"), '99 is not the id of a node', 4],
      ['a call in a return statement', withHandler("return this.send(99, 'a');"), '99 is not the id of a node', 4],
      ['a call of a built-in function', withHandler("JSON.parse('{');"), 'JSON', 4],
      ['an endless recursion', withHandler('const f = () => { return f(); }; f();'), /recursion|call stack/, 4],
    ])('names and marks the line of an error in %s', async (_, text, message, line) => {
      const result = await checkProgram(page, text);
      expect(result).toMatch(message);
      expect(result).toMatch(new RegExp(`at .*bully\\.mjs:${line}(?!\\d)`));
      expect(await page.textOf('button', 'Go to line')).toBe(`Go to line ${line}`);
      const marked = await page.run(
        () => document.querySelector('.text-editor').shadowRoot.querySelector('.cm-errorLine').textContent,
      );
      expect(marked).toBe(text.split('\n')[line - 1]);
    });

    it('passes a correct program', async () => {
      expect(await checkProgram(page, bullyInJavaScript)).toContain('Your program passed all');
    });
  });

  describe('the editor on the static site', () => {
    it('names the line of an error in JavaScript', async () => {
      await openEditor(page, `${site.url}#view=code&assignment=bully`, 'javascript');
      expect(await checkProgram(page, withHandler("this.send(99, 'a');"))).toContain('Go to line 4');
    });

    it('names the line of an error in Python', async () => {
      await openEditor(page, `${site.url}#view=code&assignment=bully`, 'python');
      expect(await checkProgram(page, inPython('a = = 1'))).toMatch(/Go to line 4.*SyntaxError/s);
      expect(await checkProgram(page, inPython("self.send(99, 'a')"))).toMatch(/Go to line 4.*99 is not the id/s);
    });
  });
});
