/** Messages as a Mermaid sequence diagram. */

import { displayNameOf, fullNameOf } from '../../core/message-names.ts';
import { printable } from '../../core/text/printable.ts';
import { type Outcome, outcomeIn } from '../../diagrams/outcomes.ts';
import { type ExportedNode, type ExportFold, inDisplayOrder } from './excerpt.ts';

/** Mermaid's default `maxTextSize`: it shows an error instead of a longer diagram. */
export const maxMermaidLength = 50_000;
/** The characters reserved for the note about omitted messages. */
const noteLength = 200;
const indent = '  ';

export function foldMermaid(exported: readonly ExportedNode[], writeLine: (line: string) => void): ExportFold {
  const nodes = inDisplayOrder(exported);
  // A name can be a keyword such as `end`, or contain an arrow, so it appears only as a label.
  const participants = nodes.map(
    ({ id, name }) => `${indent}participant n${id} as ${escapeLabel(name.trim() === '' ? `node ${id}` : name)}`,
  );
  const heading = ['sequenceDiagram', ...participants];
  for (const line of heading) writeLine(line);
  let remaining = maxMermaidLength - noteLength - heading.join('\n').length;
  let shown = 0;
  let total = 0;
  return {
    observe(event) {
      for (const arrow of outcomeIn(event).map(formatArrow)) {
        total += 1;
        remaining -= `\n${indent}`.length + arrow.length;
        if (remaining < 0) continue;
        writeLine(`${indent}${arrow}`);
        shown += 1;
      }
    },
    finish() {
      if (shown === total) return undefined;
      const omission = `Only the first ${shown} of ${total} messages are shown`;
      writeLine(`${indent}Note over n${nodes[0]?.id},n${nodes.at(-1)?.id}: ${omission}`);
      return `${omission}, because Mermaid draws at most ${maxMermaidLength} characters. Choose a shorter span.`;
    },
  };
}

function formatArrow({ message, from, to, outcome }: Outcome): string {
  const label = displayNameOf(fullNameOf(message));
  return outcome === 'received' ? `n${from}->>n${to}: ${label}` : `n${from}-xn${to}: ${label} (${outcome})`;
}

/** Writes punctuation as Mermaid's entity codes, such as `#59;` for a semicolon. */
const escapeLabel = (name: string): string =>
  printable(name).replaceAll(/[^\p{L}\p{M}\p{N} ._-]/gu, (character) => `#${character.codePointAt(0)};`);
