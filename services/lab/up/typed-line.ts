/** Collects keys into lines. The terminal is in raw mode, so it neither shows nor edits what is typed. */
import { emitKeypressEvents, type Key } from 'node:readline';

export interface LineHandlers {
  onChange(typed: string): void;
  /** Enter was pressed after some text. */
  onLine(line: string): void;
  /** `q` was pressed on an empty line. */
  onQuit(): void;
  /** Ctrl-C, which arrives as a key and not as a signal. */
  onInterrupt(): void;
}

const maxLength = 500;

export function readTypedLines(input: NodeJS.ReadableStream, handlers: LineHandlers): void {
  let typed = '';
  emitKeypressEvents(input);
  input.on('keypress', (text: string | undefined, key: Key) => {
    if (key.ctrl && key.name === 'c') return handlers.onInterrupt();
    if (typed === '' && text?.toLowerCase() === 'q') return handlers.onQuit();
    const line = typed.trim();
    typed = editLine(typed, text, key);
    handlers.onChange(typed);
    if (isEnter(key) && line !== '') handlers.onLine(line);
  });
}

const isEnter = ({ name }: Key): boolean => name === 'return' || name === 'enter';

function editLine(typed: string, text: string | undefined, key: Key): string {
  if (isEnter(key) || key.name === 'escape' || (key.ctrl && key.name === 'u')) return '';
  if (key.name === 'backspace') return [...typed].slice(0, -1).join('');
  if (text === undefined || typed.length >= maxLength) return typed;
  return typed + text.replace('\t', ' ').replace(/\p{Cc}/gu, '');
}
