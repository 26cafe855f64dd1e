/** Messages as a Mermaid sequence diagram. */

import type { HistoryEvent } from '../history.ts';
import { displayNameOf, fullNameOf } from '../model/message-names.ts';
import { printable } from '../report/transcript.ts';
import { type Excerpt, type ExportResult, eventsInSpan, inDisplayOrder } from './excerpt.ts';

/** Mermaid's default `maxTextSize`: it shows an error instead of a longer diagram. */
export const maxMermaidLength = 50_000;
/** The characters reserved for the note about omitted messages. */
const noteLength = 200;
const separator = '\n  ';

export function exportMermaid(excerpt: Excerpt): ExportResult {
  const nodes = inDisplayOrder(excerpt.nodes);
  // A name can be a keyword such as `end`, or contain an arrow, so it appears only as a label.
  const lines = ['sequenceDiagram', ...nodes.map(({ id, name }) => `participant n${id} as ${escapeLabel(name.trim() === '' ? `node ${id}` : name)}`)];
  const arrows = eventsInSpan(excerpt).flatMap(arrowOf);
  let remaining = maxMermaidLength - noteLength - lines.join(separator).length;
  let shown = 0;
  for (const arrow of arrows) {
    remaining -= separator.length + arrow.length;
    if (remaining < 0) break;
    lines.push(arrow);
    shown += 1;
  }
  if (shown === arrows.length) return { text: lines.join(separator) };
  const omission = `Only the first ${shown} of ${arrows.length} messages are shown`;
  lines.push(`Note over n${nodes[0]?.id},n${nodes.at(-1)?.id}: ${omission}`);
  return {
    text: lines.join(separator),
    warning: `${omission}, because Mermaid draws at most ${maxMermaidLength} characters. Choose a shorter span.`,
  };
}

function arrowOf(event: HistoryEvent): readonly string[] {
  switch (event.kind) {
    case 'message.received':
      return [`n${event.from}->>n${event.node}: ${labelOf(event.message)}`];
    case 'message.dropped':
      return [`n${event.node}-xn${event.to}: ${labelOf(event.message)} (${event.why})`];
    case 'message.unanswered':
      return [`n${event.node}-xn${event.to}: ${labelOf(event.message)} (unanswered)`];
    default:
      return [];
  }
}

const labelOf = (message: { readonly kind: string }): string => displayNameOf(fullNameOf(message));

/** Writes punctuation as Mermaid's entity codes, such as `#59;` for a semicolon. */
const escapeLabel = (name: string): string => printable(name).replaceAll(/[^\p{L}\p{M}\p{N} ._-]/gu, (character) => `#${character.codePointAt(0)};`);
