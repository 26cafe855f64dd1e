/**
 * The page's wording of sentences that logs and API errors also have. Programs may read those, so there they keep their
 * released words.
 */
const rewordings: readonly (readonly [released: RegExp, onPage: string])[] = [
  [/are coming together/, 'are converging'],
  [/from the clock of ([\w-]+)/, 'from $1’s clock'],
  [/, and needs (.+?) more/, ' and needs another $1 to get there'],
  [/, and waits for a correction/, ' and is waiting for a correction'],
  [/ waits( for|;|\.)/g, ' is waiting$1'],
  [/(?<!this|The) wait( for|;|\.)/g, ' are waiting$1'],
  [/No timeout ends this wait\. A restart of (.+) does\./, 'There is no timeout, so the wait lasts until $1 restarts.'],
  [/No timeout ends this wait\. It ends when/, 'There is no timeout, so the wait lasts until'],
];

export const reword = (text: string): string =>
  rewordings.reduce((result, [released, onPage]) => result.replace(released, onPage), text);
