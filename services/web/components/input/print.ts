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
  const { body } = new DOMParser().parseFromString(html, 'text/html');
  const host = Object.assign(document.createElement('div'), { id: 'printed' });
  const root = host.attachShadow({ mode: 'open' });
  root.append(body);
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
