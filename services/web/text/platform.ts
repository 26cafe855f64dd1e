/** The words that depend on the user's operating system. */

/** CodeMirror makes the same test to choose between Ctrl and Cmd. */
const isApple = /Mac|iPhone|iPad/.test(navigator.platform);

/** A Mac's keyboard has no Home, End, Page Up or Page Down key, unless it has a number pad. */
export const keyNames = isApple
  ? { modifier: 'Cmd', home: 'fn+←', end: 'fn+→', pageUp: 'fn+↑', pageDown: 'fn+↓' }
  : { modifier: 'Ctrl', home: 'Home', end: 'End', pageUp: 'Page\u00a0up', pageDown: 'Page\u00a0down' };

/** Windows has no `python3`, and macOS has no `python`. */
export const pythonCommand = navigator.platform.startsWith('Win') ? 'python' : 'python3';
