/** Steps that several tests in Firefox and WebKit take. */
import type { BrowserWindow } from './window.ts';

/** Returns the text that Ctrl+V pastes. */
export async function pasteClipboard(page: BrowserWindow): Promise<string> {
  await page.run(() => {
    const field = Object.assign(document.createElement('textarea'), { id: 'pasted' });
    Object.assign(field.style, { position: 'fixed', inset: '0', zIndex: '100' });
    field.addEventListener('input', () => (field.textContent = `pasted ${field.value}`));
    document.body.append(field);
  });
  await page.click('#pasted');
  await page.press('v', 'Control');
  return (await page.textOf('#pasted', 'pasted ')).slice('pasted '.length);
}

export async function openEditor(page: BrowserWindow, url: string, language: 'javascript' | 'python'): Promise<void> {
  await page.goto(url);
  await page.textOf('.text-editor');
  await page.run((value) => {
    const select = document.querySelector(`option[value=${value}]`).parentElement;
    Object.assign(select, { value }).dispatchEvent(new Event('change', { bubbles: true }));
  }, language);
  await page.textOf(`.download[title*=".${language === 'python' ? 'py' : 'mjs'}"]`);
}

/** Replaces the text in the editor, presses Check, and returns the result's text. */
export async function checkProgram(page: BrowserWindow, text: string): Promise<string> {
  await page.click('.text-editor');
  await page.press('a', 'Control');
  await page.run((pasted) => {
    const event = new Event('paste', { bubbles: true, cancelable: true });
    const content = document.querySelector('.text-editor').shadowRoot.querySelector('.cm-content');
    content.dispatchEvent(Object.assign(event, { clipboardData: { getData: () => pasted } }));
  }, text);
  await page.click('button', 'Check');
  await page.textOf('button', 'Check');
  return page.textOf('[aria-label=Result]');
}

/**
 * Counts the columns of pixels in which the space-time diagram shows no coloured lane. It reads a screenshot, because a
 * canvas can have pixels that the browser does not show.
 */
export async function blankColumnsOfDiagram(page: BrowserWindow): Promise<number> {
  await page.run(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  return page.run(
    async (png) => {
      const image = Object.assign(new Image(), { src: `data:image/png;base64,${png}` });
      await image.decode();
      const { left, top, width, height } = document.querySelector('.diagram .picture').getBoundingClientRect();
      const ctx = new OffscreenCanvas(image.width, image.height).getContext('2d');
      ctx.drawImage(image, 0, 0);
      let blank = 0;
      for (let x = Math.ceil(left); x < Math.floor(left + width); x += 1) {
        const { data } = ctx.getImageData(x, top, 1, height);
        if (!data.some((red, i) => i % 4 === 0 && Math.abs(red - data[i + 2]) > 60)) blank += 1;
      }
      return blank;
    },
    await page.screenshot(),
  );
}
