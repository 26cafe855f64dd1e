/** The output of `lockstep up` on a terminal: a live table, the latest messages, and the line that the user types. */
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { coloured, wrapForTerminal, wrapLine } from '../../common/cli/text.ts';
import type { ClusterUrls } from '../../console/report.ts';
import { TerminalOutput } from '../terminal/output.ts';
import { createScreen } from '../terminal/screen.ts';
import { bindKeyboard } from './keyboard.ts';
import { formatStartReport, suggestFirstCommand } from './start-report.ts';
import { formatWindow } from './table-layout.ts';
import type { View } from './view.ts';

/** The number of lines under the table: enough for the keyboard help. */
const maxMessageLines = 6;
/** The time for which a message counts as new. */
const readingTimeMs = 10_000;

export function createTableView(details: boolean): View {
  const output = new TerminalOutput(process.stdout);
  const screen = createScreen(process.stdout, output);
  let state: StateView | undefined;
  let messages: readonly string[] = [];
  let explanation: readonly string[] = [];
  let lastMessageAt = Number.NEGATIVE_INFINITY;
  let urls: ClusterUrls | undefined;
  let suggestion: string | undefined;
  let typed = '';
  let isDrawPending = false;

  function draw(): void {
    isDrawPending = false;
    if (state === undefined || urls === undefined || output.isBlocked) return;
    const hasNewMessage = performance.now() - lastMessageAt < readingTimeMs;
    const lines = formatWindow(
      { urls, state, details, messages, hasNewMessage, suggestion, hasKeyboard: process.stdin.isTTY },
      { rows: screen.rows, columns: screen.columns, paint: coloured },
    );
    screen.draw(lines, typed && `  ${typed}`);
  }

  /** Pasted text is drawn once, and not for each key. */
  function drawSoon(): void {
    if (!isDrawPending) setImmediate(draw);
    isDrawPending = true;
  }

  function showMessages(lines: readonly string[]): void {
    messages = lines;
    lastMessageAt = performance.now();
    drawSoon();
  }

  function print(lines: readonly string[]): void {
    if (lines.length === 0) return;
    screen.draw([]);
    output.write(`${wrapForTerminal(lines).join('\n')}\n`);
  }

  return {
    async showStart(launcher, totalMs) {
      output.write(`${(await formatStartReport(launcher, totalMs, details)).join('\n')}\n`);
      // In a small window the start report scrolls away, so its URL and its suggestion are repeated.
      urls = { consoleUrl: launcher.publicUrl, token: launcher.workspace.token };
      suggestion = suggestFirstCommand();
    },
    bindKeys(launcher, quit) {
      bindKeyboard(launcher, {
        quit,
        show: showMessages,
        clear() {
          screen.clear();
          showMessages([]);
        },
        showTyped(text) {
          typed = text;
          drawSoon();
        },
      });
    },
    show(present) {
      state = present;
      // The effects of a fault need the room.
      if (state.faults.length > 0) {
        messages = messages.filter((line) => !explanation.includes(line));
        suggestion = undefined;
      }
      drawSoon();
    },
    log(text) {
      showMessages([...messages, ...text.split('\n')].slice(-maxMessageLines));
    },
    explain(sentences) {
      explanation = sentences;
      const lines = sentences.flatMap((sentence) => wrapLine(sentence, screen.columns - 2));
      if (messages.length + lines.length > maxMessageLines) print(sentences);
      else messages = [...messages, ...explanation];
    },
    print,
    close() {
      // The shell's prompt needs a line of its own.
      if (typed !== '') output.write('\n');
      state = undefined;
      return output.close();
    },
  };
}
