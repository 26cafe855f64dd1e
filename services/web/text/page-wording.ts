/**
 * The page's wording of sentences that logs and API errors also have. Programs may read those, so there they keep their
 * released words.
 */

export const rewordClocks = (text: string): string =>
  text
    .replace('are coming together', 'are converging')
    .replace("from the group's time", 'away from the group’s time')
    .replace(/from the clock of ([\w-]+)/, 'from $1’s clock')
    .replace(/, and needs (.+?) more/, '. The correction will take another $1')
    .replace(', and waits for a correction', ' and is waiting for a correction');

export const rewordWaits = (text: string): string =>
  text
    .replaceAll(/ waits( for|;|\.)/g, ' is waiting$1')
    .replaceAll(/(?<!this) wait( for|;|\.)/g, ' are waiting$1')
    .replace(/A restart of (.+) does/, 'It ends when $1 restarts')
    .replace('No timeout ends this wait. It ends when', 'There is no timeout. The wait will end only when');
