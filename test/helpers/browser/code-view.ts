/** Operates the Code view as a user does. */
import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import type { Locator, Page } from 'playwright-core';

export interface CodeView {
  readonly editor: Locator;
  readonly result: Locator;
  choose(assignment: string, language: 'Python' | 'JavaScript'): Promise<void>;
  write(text: string): Promise<void>;
  /** Presses Check, waits for the end of the check, and returns the result's text. */
  check(): Promise<string>;
  /** Presses Download, and returns the text of each file in the archive. */
  downloadAll(): Promise<Record<string, string>>;
  download(name: string): Promise<string | undefined>;
}

export function codeViewOf(page: Page): CodeView {
  const editor = page.locator('.cm-content');
  const result = page.getByRole('region', { name: 'Result', exact: true });
  const checkButton = page.getByRole('button', { name: 'Check', exact: true });
  async function downloadAll(): Promise<Record<string, string>> {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Download', exact: true }).click(),
    ]);
    const files = unzipSync(Buffer.concat(await (await file.createReadStream()).toArray()));
    return Object.fromEntries(Object.entries(files).map(([name, bytes]) => [name, strFromU8(bytes)]));
  }
  return {
    editor,
    result,
    async choose(assignment, language) {
      await page.getByRole('combobox', { name: 'Assignment' }).selectOption(assignment);
      await page.getByLabel('Language').selectOption(language);
    },
    async write(text) {
      await editor.press('ControlOrMeta+a');
      await editor.evaluate((element, pasted) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData('text/plain', pasted);
        element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
      }, text);
    },
    async check() {
      await checkButton.click();
      await checkButton.waitFor();
      return (await result.textContent()) ?? '';
    },
    downloadAll,
    download: async (name) => (await downloadAll())[name],
  };
}

/** A correct solution of `bully`, with the import that a user writes. */
export const bullyInJavaScript = readFileSync('test/programs/solutions/bully.mjs', 'utf8').replace(
  /'[^']*\/lockstep\.mjs'/,
  "'./lockstep.mjs'",
);
