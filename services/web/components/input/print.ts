import type { RecordDocument } from '../../../../shared/teaching/exercises/record.ts';
import { toSheet } from '../../styles/adopt.ts';

const onlyReport = `
#printed { all: initial; display: none; }
@media print {
  :root:has(#printed), body:has(> #printed) { all: initial; display: block; color-scheme: light; }
  body:has(> #printed) > * { display: none !important; }
  body:has(> #printed) > #printed { display: block !important; }
}`;

/**
 * Makes the page print as this report, until the returned function is called. Phones would print the page in place of
 * a frame. A shadow root keeps the styles of the page and of the report apart.
 */
export function printAs({ title, pageStyle, style, body: html }: RecordDocument): () => void {
  // The Content Security Policy forbids styles in markup, so they are applied by script.
  const markup = html.replaceAll(' style="', ' data-style="');
  const { body } = new DOMParser().parseFromString(markup, 'text/html');
  const host = Object.assign(document.createElement('div'), { id: 'printed' });
  const root = host.attachShadow({ mode: 'open' });
  root.append(body);
  for (const element of root.querySelectorAll<HTMLElement>('[data-style]'))
    element.style.cssText = element.dataset.style ?? '';
  root.adoptedStyleSheets = [toSheet(style)];
  // A shadow root cannot set the margins of the paper.
  const outer = toSheet(pageStyle + onlyReport);
  document.adoptedStyleSheets.push(outer);
  document.body.append(host);
  const usualTitle = document.title;
  document.title = title;
  return () => {
    host.remove();
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== outer);
    document.title = usualTitle;
  };
}
