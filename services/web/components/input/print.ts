import { adoptStyles } from '../../styles/adopt.ts';

/**
 * Prints a report. Its frame inherits the Content Security Policy, which forbids styles in markup, so they are applied
 * by script.
 */
export function printReport(html: string): void {
  const [styleElement = '', styles = ''] = /<style>(.*?)<\/style>/s.exec(html) ?? [];
  // Some browsers return from `print` before they have read the frame, so it stays until the next time.
  document.getElementById('printed')?.remove();
  const frame = Object.assign(document.createElement('iframe'), {
    id: 'printed',
    className: 'unseen',
    inert: true,
    srcdoc: html.replace(styleElement, '').replaceAll(' style="', ' data-style="'),
  });
  frame.onload = () => {
    const target = frame.contentWindow as typeof window;
    adoptStyles(styles, target);
    for (const element of target.document.querySelectorAll<HTMLElement>('[data-style]'))
      element.style.cssText = element.dataset.style ?? '';
    target.print();
  };
  document.body.append(frame);
}
