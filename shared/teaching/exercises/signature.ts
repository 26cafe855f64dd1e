/** The line of a report that says who hands it in. Its blanks can be filled in on paper, or in a browser. */
import { element, escapeXml } from '../../diagrams/markup.ts';

/** The keys are stored in the browser. */
export const signatureLabels = [
  ['Name', 'Name'],
  ['Number', 'Student number'],
  ['Date', 'Date'],
] as const;
export type Signature = Readonly<Partial<Record<(typeof signatureLabels)[number][0], string>>>;

export function writeBlanks(signature: Signature): string {
  const blanks = signatureLabels.map(([key, label]) => {
    const attributes = { contenteditable: 'true', role: 'textbox', 'aria-label': label };
    return `<span>${label}:${element('b', attributes, escapeXml(signature[key] ?? ''))}</span>`;
  });
  return element('p', { class: 'blanks' }, blanks.join(''));
}

const maxPartLength = 50;

/** A browser names a PDF after the title of its page, so this has only characters that every file system takes. */
export const nameFile = (title: string, signature: Signature): string =>
  [title, signature.Number ?? '', signature.Name ?? '']
    .map((part) => [...part.replaceAll(/[^\p{L}\p{M}\p{N}'’-]+/gu, ' ').trim()].slice(0, maxPartLength).join(''))
    .filter((part) => part !== '')
    .join(' - ');
