/** The shortcuts of `lockstep up` on a terminal. A shortcut is a whole line, so that the letters of a command do nothing. */

import { spawn } from 'node:child_process';
import { browserOpener } from '../../common/platform.ts';
import { webUiUrl } from '../../console/report.ts';
import type { Launcher } from '../../launcher/launcher.ts';
import { readTypedLines } from './typed-line.ts';

export interface KeyHandlers {
  quit(): void;
  show(lines: readonly string[]): void;
  clear(): void;
  showTyped(text: string): void;
}

/** The longest first. */
export const shortcutLines: readonly string[] = [
  'A letter and Enter:  h help   u URLs   o open   c clear   r restart   q quit',
  'A letter and Enter:  h help   o open   q quit',
  'h help   q quit',
];

const noShortcut = 'That is not a shortcut. Type commands in a second terminal, in the same folder.';

const help = [
  'h  this help',
  'u  URLs, with the token',
  'o  open the web UI',
  'c  clear the screen',
  'r  restart every node',
  'q  stop the cluster',
];

export function bindKeyboard(
  launcher: Launcher,
  { quit, show, clear, showTyped }: KeyHandlers,
  stdin: NodeJS.ReadStream = process.stdin,
): void {
  if (!stdin.isTTY) return;
  const url = webUiUrl({ consoleUrl: launcher.publicUrl, token: launcher.workspace.token });
  const actions: Readonly<Record<string, () => void>> = {
    h: () => show(help),
    u: () =>
      show([
        `Web UI        ${url}`,
        ...launcher.nodes.map(
          ({ id, name }) => `${name.padEnd(12)}  http://127.0.0.1:${launcher.ports.base + id}/state`,
        ),
      ]),
    o: () => {
      show([`opening ${launcher.publicUrl}`]);
      openBrowser(url, () => show([`no browser could be opened: ${url}`]));
    },
    c: clear,
    r: () => {
      show(['restarting every node']);
      void Promise.all(launcher.nodes.map(({ name }) => launcher.control('restart', name))).then((results) =>
        show([results.find(({ ok }) => !ok)?.error ?? 'every node was restarted']),
      );
    },
    q: quit,
  };
  stdin.setRawMode(true).setEncoding('utf8').resume();
  process.once('exit', () => stdin.setRawMode(false));
  readTypedLines(stdin, {
    onChange: showTyped,
    onLine(line) {
      const letter = /^(help|\?)$/i.test(line) ? 'h' : line.toLowerCase();
      const action = letter.length === 1 ? actions[letter] : undefined;
      if (action === undefined) show([noShortcut]);
      else action();
    },
    onQuit: quit,
    onInterrupt: () => process.emit('SIGINT'),
  });
}

/** Opens the URL in the default browser. */
function openBrowser(url: string, onError: () => void): void {
  const [program, ...args] = browserOpener;
  const opener = spawn(program, [...args, url], { stdio: 'ignore', detached: true });
  opener.once('error', onError);
  opener.unref();
}
