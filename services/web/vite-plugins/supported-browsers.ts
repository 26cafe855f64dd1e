/** The oldest browsers that can run the web UI, and a Vite plugin that shows a message in older ones. */
import type { Plugin } from 'vite';

/**
 * The newest features that the web UI uses, each with the first version of each browser that has it, from MDN's
 * compatibility data. Pyodide needs less: WebAssembly with exceptions and reference types. The `lib` of tsconfig.json
 * keeps newer JavaScript out of the code.
 */
const features = [
  { expression: 'Map.groupBy', chrome: 117, firefox: 119, safari: 17.4 },
  { expression: 'HTMLElement.prototype.showPopover', chrome: 114, firefox: 125, safari: 17 },
  { expression: 'Element.prototype.checkVisibility', chrome: 105, firefox: 106, safari: 17.4 },
] as const;

const oldest = (browser: 'chrome' | 'firefox' | 'safari'): number =>
  Math.max(...features.map((feature) => feature[browser]));
const chrome = oldest('chrome');
const firefox = oldest('firefox');
const safari = oldest('safari');

/** The build rewrites any syntax and CSS that these browsers lack. */
export const buildTarget = [`chrome${chrome}`, `edge${chrome}`, `firefox${firefox}`, `safari${safari}`, `ios${safari}`];

const message = `This browser is too old for Lockstep. Please use Chrome or Edge ${chrome}, Firefox ${firefox}, Safari ${safari}, or a newer version.`;

/**
 * An old browser cannot even parse the other scripts, so this one is ES5 and is not bundled. It replaces the element
 * that they would fill.
 */
export const checkScript = `(function () {
  try {
    if (${features.map(({ expression }) => expression).join(' && ')}) return;
  } catch (error) {}
  var message = document.createElement('p');
  message.className = 'waiting';
  message.setAttribute('role', 'alert');
  message.appendChild(document.createTextNode(${JSON.stringify(message)}));
  document.body.replaceChild(message, document.getElementById('app'));
})();
`;

/** The script is a file, because the Content Security Policy forbids inline scripts. */
export const browserCheck: Plugin = {
  name: 'browser-check',
  buildStart() {
    this.emitFile({ type: 'asset', name: 'browser-check.js', source: checkScript });
  },
  transformIndexHtml: {
    order: 'post',
    handler: (html, { bundle = {} }) => {
      const file = Object.keys(bundle).find((name) => name.includes('browser-check'));
      if (file === undefined) throw new Error('the build has no script that checks the browser');
      return html.replace('<script', `<script defer src="./${file}"></script>\n    <script`);
    },
  },
};
