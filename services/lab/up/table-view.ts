/** The output of `lockstep up` on a terminal: a live table, the latest messages, and the line that the user types. */
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { formatUrlLines } from '../../console/report.ts';
import { bindKeyboard, shortcutLine } from '../terminal/keyboard.ts';
import { TerminalOutput } from '../terminal/output.ts';
import { createScreen } from '../terminal/screen.ts';
import { formatStatus, formatStatusTable } from '../terminal/table.ts';
import { coloured, wrapForTerminal, wrapLine } from '../terminal/text.ts';
import { formatStartReport } from './start-report.ts';
import type { View } from './view.ts';

/** The number of lines under the table: enough for the keyboard help. */
const maxMessageLines = 6;

export function createTableView(details: boolean): View {
  const output = new TerminalOutput(process.stdout);
  const screen = createScreen(process.stdout, output);
  let state: StateView | undefined;
  let messages: readonly string[] = [];
  let explanation: readonly string[] = [];
  let urlLines: readonly string[] = [];
  let typed = '';
  let isDrawPending = false;

  function draw(): void {
    isDrawPending = false;
    if (state === undefined || output.isBlocked) return;
    const notes =
      messages.length === 0 ? [] : ['', ...messages.flatMap((line) => wrapLine(`  ${line}`, screen.columns))];
    const footer = process.stdin.isTTY ? [...notes, '', coloured('dim', `  ${shortcutLine}`)] : notes;
    const rows = Math.max(0, screen.rows - urlLines.length - footer.length);
    const status = details
      ? formatStatusTable(state, coloured).slice(0, rows)
      : formatStatus(state, { rows, columns: screen.columns, paint: coloured });
    screen.draw([...urlLines, ...status, ...footer], typed && `  ${typed}`);
  }

  /** Pasted text is drawn once, and not for each key. */
  function drawSoon(): void {
    if (!isDrawPending) setImmediate(draw);
    isDrawPending = true;
  }

  function showMessages(lines: readonly string[]): void {
    messages = lines;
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
      // In a small window the start report scrolls away, so the URL is repeated above the table.
      urlLines = formatUrlLines({ consoleUrl: launcher.publicUrl, token: launcher.workspace.token });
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
      if (state.faults.length > 0) messages = messages.filter((line) => !explanation.includes(line));
      drawSoon();
    },
    log(text) {
      messages = [...messages, ...text.split('\n')].slice(-maxMessageLines);
    },
    explain(sentences) {
      explanation = sentences.flatMap((sentence) => wrapLine(sentence, screen.columns - 2));
      if (messages.length + explanation.length > maxMessageLines) print(sentences);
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
