/**
 * Divides the window of `lockstep up`. A small one keeps, in this order: the URL, who leads and who is down, the rows of
 * the members, and the rest.
 */
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { type Layout, wrapLine } from '../../common/cli/text.ts';
import { type ClusterUrls, formatUrlLines, webUiUrl } from '../../console/report.ts';
import { countEssentialRows, formatStatus, formatStatusTable } from '../terminal/table.ts';
import { shortcutLines } from './keyboard.ts';

export interface WindowContent {
  readonly urls: ClusterUrls;
  readonly state: StateView;
  readonly details: boolean;
  readonly messages: readonly string[];
  /** A new message may take the rows of the members. Otherwise a shortcut would seem to do nothing. */
  readonly hasNewMessage: boolean;
  /** The line with a first command to try. */
  readonly suggestion: string | undefined;
  readonly hasKeyboard: boolean;
}

/** Who leads, and who is down. */
const headRows = 2;

export function formatWindow(content: WindowContent, layout: Layout): readonly string[] {
  const { urls, state, details } = content;
  const url = formatUrl(urls, layout.columns);
  const footer = formatFooter(content, { ...layout, rows: layout.rows - url.length });
  const rows = Math.max(0, layout.rows - url.length - footer.length);
  const status = details
    ? formatStatusTable(state, layout.paint).slice(0, rows)
    : formatStatus(state, { ...layout, rows });
  return [...url, ...status, ...footer];
}

/** The label goes before the URL is broken, because only a whole URL can be clicked. */
function formatUrl(urls: ClusterUrls, columns: number): readonly string[] {
  const url = webUiUrl(urls);
  const line = [...formatUrlLines(urls), `  ${url}`].find(({ length }) => length <= columns) ?? url;
  return line.match(new RegExp(`.{1,${columns}}`, 'g')) ?? [];
}

/** `rows` is the room for the status and the footer together. */
function formatFooter(content: WindowContent, { rows, columns, paint }: Layout): readonly string[] {
  const { state, messages, hasNewMessage, suggestion, hasKeyboard } = content;
  const notes = messages.flatMap((line) => wrapLine(`  ${line}`, columns));
  const command = suggestion === undefined ? [] : wrapLine(suggestion, columns);
  const shortcuts = shortcutLines.find(({ length }) => length + 2 <= columns);
  const keys = hasKeyboard && shortcuts !== undefined ? [paint('dim', `  ${shortcuts}`)] : [];
  const freeRows = rows - countEssentialRows(state, columns);
  const whole = [...withGap(notes), ...(command.length > 0 ? [...command, ...keys] : withGap(keys))];
  // One more row is for the invariants that hold.
  if (whole.length < freeRows) return whole;
  if (hasNewMessage && notes.length > 0) return notes.slice(0, Math.max(0, rows - headRows));
  return [[...command, ...keys], command].find(({ length }) => length <= freeRows) ?? [];
}

const withGap = (lines: readonly string[]): readonly string[] => (lines.length === 0 ? [] : ['', ...lines]);
