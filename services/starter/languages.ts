/** The languages that have a library, and the names of their files. */

export const languages = ['python', 'javascript', 'typescript'] as const;
export type Language = (typeof languages)[number];

/** The version of Python in the web UI. A test compares it with Pyodide's. */
export const pagePython = '3.14';

interface LanguageSettings {
  readonly title: string;
  readonly extension: string;
  readonly library: readonly string[];
}

/** The extensions `.mjs` and `.mts` make a file a module without a package.json. */
export const settings: Readonly<Record<Language, LanguageSettings>> = {
  python: { title: 'Python', extension: 'py', library: ['python/lockstep.py'] },
  javascript: { title: 'JavaScript', extension: 'mjs', library: ['javascript/lockstep.mjs'] },
  typescript: {
    title: 'TypeScript',
    extension: 'mts',
    library: ['javascript/lockstep.mjs', 'typescript/lockstep.d.mts'],
  },
};

/** A module of Python cannot have a hyphen in its name. */
export const programNameOf = (assignment: string, language: Language): string =>
  `${language === 'python' ? assignment.replaceAll('-', '_') : assignment}.${settings[language].extension}`;
