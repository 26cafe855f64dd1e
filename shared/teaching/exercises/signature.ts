/** The line of a report that says who hands it in. Its blanks can be filled in on paper, or in a browser. */
import { element, escapeXml } from '../../simulation/diagram/markup.ts';

export const signatureLabels = ['Name', 'Number', 'Date'] as const;
export type Signature = Readonly<Partial<Record<(typeof signatureLabels)[number], string>>>;

function writeBlanks(signature: Signature): string {
  const blanks = signatureLabels.map((label) => {
    const attributes = { contenteditable: 'true', role: 'textbox', 'aria-label': label };
    return `<span>${label}:${element('b', attributes, escapeXml(signature[label] ?? ''))}</span>`;
  });
  return element('p', { class: 'blanks' }, blanks.join(''));
}

export const emptyBlanks = writeBlanks({});

export const signReport = (report: string, signature: Signature): string =>
  report.replace(emptyBlanks, () => writeBlanks(signature));
