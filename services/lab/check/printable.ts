/** Makes a program's text safe to show. */
import { stripVTControlCharacters } from 'node:util';

/** A program's output must not control the lecturer's terminal, and XML cannot carry control characters. */
export const printable = (text: string): string =>
  stripVTControlCharacters(text)
    .toWellFormed()
    .replaceAll(/[^\P{Cc}\n\t]|[\u2028-\u202E\u2066-\u2069\uFFFE\uFFFF]/gu, '\uFFFD');
