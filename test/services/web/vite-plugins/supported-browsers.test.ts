/** The script that warns in an old browser. test/services/web/other-systems.long.browser.test.ts runs it in the built pages. */
import { runInNewContext } from 'node:vm';
import { expect, it, vi } from 'vitest';
import { checkScript } from '../../../../services/web/vite-plugins/supported-browsers.ts';

/** Returns the message that the script shows in a browser that `damage` has taken features from. */
function messageAfter(damage: string): string | undefined {
  let message: string | undefined;
  const document = {
    createElement: () => ({ setAttribute: vi.fn(), appendChild: (text) => (message = text) }),
    createTextNode: (text) => text,
    getElementById: vi.fn(),
    body: { replaceChild: vi.fn() },
  };
  const features = {
    Element: { prototype: { checkVisibility: vi.fn() } },
    HTMLElement: { prototype: { showPopover: vi.fn() } },
  };
  runInNewContext(`${damage};\n${checkScript}`, { document, ...features });
  return message;
}

it('shows nothing in a browser with all features', () => expect(messageAfter('')).toBeUndefined());

it.each(['Map.groupBy', 'HTMLElement.prototype.showPopover', 'Element.prototype.checkVisibility', 'globalThis.Map'])(
  'names the supported browsers in one without %s',
  (feature) => expect(messageAfter(`delete ${feature}`)).toMatch(/too old.*Chrome.*Edge.*Firefox.*Safari/),
);

it('has none of the common syntax that came after ES5', () =>
  expect(checkScript).not.toMatch(/=>|`|\?[.?]|\.\.\.|\b(?:let|const|class|async|import)\b|catch \{/));
