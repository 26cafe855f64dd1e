/**
 * The formats that a history can be exported to, in addition to its own JSONL. docs/reference/exports.md describes
 * them.
 */

import { foldCsv } from './csv.ts';
import {
  type Excerpt,
  type ExportResult,
  eventsInSpan,
  exportWithFold,
  namesIn,
  nodeEvents,
  type StartExportFold,
} from './excerpt.ts';
import { foldMermaid } from './mermaid.ts';
import { formatShivizLog, formatTsvizLog } from './shiviz.ts';
import { exportSvg } from './svg.ts';

export interface ExportFormat {
  readonly title: string;
  /** For `lockstep export --help`. */
  readonly description: string;
  readonly extension: string;
  readonly mediaType: string;
  write(excerpt: Excerpt): ExportResult;
  /** Present if the format can be written event by event. */
  readonly fold?: StartExportFold;
}

const logExporter =
  (write: typeof formatShivizLog) =>
  (excerpt: Excerpt): ExportResult => ({
    text: write(eventsInSpan({ ...excerpt, events: nodeEvents(excerpt.events) }), namesIn(excerpt)).join('\n'),
  });

/** Keyed by the name of the command-line flag. */
export const exportFormats = {
  csv: {
    title: 'CSV',
    description: 'a table with one row for each event',
    extension: 'csv',
    mediaType: 'text/csv',
    write: (excerpt) => exportWithFold(foldCsv, excerpt),
    fold: foldCsv,
  },
  shiviz: {
    title: 'ShiViz',
    description: 'a log for ShiViz, which draws the happened-before relation',
    extension: 'shiviz.log',
    mediaType: 'text/plain',
    write: logExporter(formatShivizLog),
  },
  tsviz: {
    title: 'TSViz',
    description: 'a log for TSViz, which adds a time axis',
    extension: 'tsviz.log',
    mediaType: 'text/plain',
    write: logExporter(formatTsvizLog),
  },
  mermaid: {
    title: 'Mermaid',
    description: 'a Mermaid sequence diagram of the messages',
    extension: 'mmd',
    mediaType: 'text/plain',
    write: (excerpt) => exportWithFold(foldMermaid, excerpt),
    fold: foldMermaid,
  },
  svg: {
    title: 'SVG',
    description: 'a space-time diagram',
    extension: 'svg',
    mediaType: 'image/svg+xml',
    write: exportSvg,
  },
} as const satisfies Readonly<Record<string, ExportFormat>>;

export type ExportFormatName = keyof typeof exportFormats;
export const exportFormatNames = Object.keys(exportFormats) as readonly ExportFormatName[];
