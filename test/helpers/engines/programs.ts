/** Finds the programs that the tests in Firefox and WebKit need. */
import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';

interface Program {
  readonly names: readonly string[];
  readonly debianPackage: string;
}

export const programs = {
  firefox: { names: ['firefox-esr', 'firefox'], debianPackage: 'firefox-esr' },
  webKit: { names: ['WebKitWebDriver'], debianPackage: 'webkitgtk-webdriver, or webkit2gtk-driver on older releases' },
  xvfb: { names: ['Xvfb'], debianPackage: 'xvfb' },
} as const satisfies Record<string, Program>;

export function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

const pathOf = ({ names }: Program): string | undefined =>
  (process.env.PATH ?? '')
    .split(delimiter)
    .flatMap((folder) => names.map((name) => join(folder, name)))
    .find(isExecutable);

const describeMissing = ({ names, debianPackage }: Program): string =>
  `${names.join(' or ')}, on the PATH (Debian and Ubuntu: apt-get install ${debianPackage}).`;

/** One sentence for each missing program. */
export const missingPrograms = (): readonly string[] =>
  Object.values(programs)
    .filter((program) => pathOf(program) === undefined)
    .map(describeMissing);

export function findProgram(program: Program): string {
  const path = pathOf(program);
  if (path === undefined) throw new Error(`This test needs ${describeMissing(program)}`);
  return path;
}
