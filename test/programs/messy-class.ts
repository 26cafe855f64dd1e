/** Thirty ways to hand in one program, as students, their computers and the learning platforms produce them. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readReleased } from '../helpers/released-files.ts';
import { type Content, zip, zipRecords } from './zip.ts';

export type Files = Readonly<Record<string, Content>>;

export const library = readFileSync(new URL('../../services/starter/python/lockstep.py', import.meta.url), 'utf8');
const oldLibrary = readReleased('6ff4177/programs/python/lockstep.py');
const utf16 = (text: string): Buffer => Buffer.from(`\uFEFF${text}`, 'utf16le');
const appleDouble = Buffer.from([0, 5, 22, 7, 0, 2, 0, 0]);
const under = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [folder + name, text]));
export const tidy = (source: Content, folder = ''): Files =>
  under(folder, { 'bully.py': source, 'lockstep.py': library });

/** `writeFiles` and `zipFiles` write this character as é in the old encodings of Windows, which are not UTF-8. */
export const oldAccent = '\uE000';
const encodeName = (name: string, accent: number): Buffer =>
  Buffer.concat(
    name.split(oldAccent).flatMap((part, index) => [Buffer.from(index === 0 ? [] : [accent]), Buffer.from(part)]),
  );

export function writeFiles(folder: string, files: Files): void {
  for (const [name, content] of Object.entries(files)) {
    const path = join(folder, name);
    mkdirSync(encodeName(name.endsWith('/') ? path : dirname(path), 0xe9), { recursive: true });
    if (!name.endsWith('/')) writeFileSync(encodeName(path, 0xe9), content);
  }
}

export const zipFiles = (files: Files): Buffer =>
  zipRecords(Object.entries(files).map(([name, content]) => ({ name: encodeName(name, 0x82), content })));

/** Returns the paths and contents of everything in a folder. */
export function readTree(folder: string | Buffer): readonly unknown[] {
  return readdirSync(folder, { encoding: 'buffer', withFileTypes: true }).map((entry) => {
    const path = Buffer.concat([Buffer.from(folder), Buffer.from('/'), entry.name]);
    return [entry.name.toString('latin1'), entry.isDirectory() ? readTree(path) : readFileSync(path, 'latin1')];
  });
}

/** Returns the entries in the folder of the class. The name of the submission contains `id`, a number. */
type Mess = (id: number, source: string) => Files;

export const messes: Readonly<Record<string, Mess>> = {
  'no mess': (id, source) => tidy(source, `s${id}/`),
  'a nested folder': (id, source) => tidy(source, `s${id}/lab6/src/`),
  'the name that a browser gives': (id, source) => ({
    [`s${id}/Bully (1).py`]: source,
    [`s${id}/lockstep (1).py`]: library,
  }),
  'the name that Notepad gives': (id, source) => ({ [`s${id}/bully.py.txt`]: source }),
  'an own name, beside a test': (id, source) =>
    under(`s${id}/`, { 'main.py': source, 'test_bully.py': 'import main', 'report.pdf': '%PDF' }),
  'an older version below it': (id, source) => ({
    ...tidy(source, `s${id}/lab6/`),
    [`s${id}/lab6/old/bully.py`]: 'old',
  }),
  'no library': (id, source) => ({ [`s${id}/bully.py`]: source }),
  'an old library': (id, source) => ({ [`s${id}/bully.py`]: source, [`s${id}/lockstep.py`]: oldLibrary }),
  'a loose file': (id, source) => ({ [`s${id}.py`]: source }),
  'a zip file': (id, source) => ({ [`s${id}.ZIP`]: zip(tidy(source)) }),
  'a zip file from macOS': (id, source) => ({
    [`s${id}.zip`]: zip({
      ...tidy(source, 'U\u0308bung/'),
      '__MACOSX/U\u0308bung/._bully.py': appleDouble,
      'U\u0308bung/.DS_Store': '',
    }),
  }),
  'a zip file from Windows': (id, source) => ({
    [`s${id}.zip`]: zipFiles(tidy(source.replaceAll('\n', '\r\n'), `${oldAccent}lection\\src\\`)),
  }),
  'a zip file in a zip file': (id, source) => ({
    [`s${id}.zip`]: zip({ 'final/lab6.zip': zip(tidy(source, 'lab6/')) }),
  }),
  'a zip file beside its contents': (id, source) => ({
    ...tidy(source, `s${id}/lab6/`),
    [`s${id}/lab6.zip`]: zip(tidy(source)),
  }),
  'a damaged zip file beside the program': (id, source) => ({
    ...tidy(source, `s${id}/`),
    [`s${id}/logs.zip`]: zip({ a: 'a' }).subarray(0, 30),
  }),
  'the hidden files of macOS and Jupyter': (id, source) =>
    under(`s${id}/lab/`, { 'lab6.py': source, '._lab6.py': appleDouble, '.ipynb_checkpoints/bully.py': 'old' }),
  'a virtual environment': (id, source) =>
    under(`s${id}/`, {
      'src/lab6.py': source,
      'env/pyvenv.cfg': '',
      'env/lib/bully.py': 'other',
      '.venv/bully.py': '',
    }),
  node_modules: (id, source) =>
    under(`s${id}/`, { 'src/lab6.py': source, 'node_modules/gyp/bully.py': 'other', '__pycache__/bully.pyc': '' }),
  'UTF-16': (id, source) => ({ [`s${id}/bully.py`]: utf16(source), [`s${id}/lockstep.py`]: utf16(library) }),
  'a byte order mark': (id, source) => tidy(`\uFEFF${source}`, `s${id}/`),
  'Windows-1252': (id, source) => tidy(Buffer.from(`${source}# José\n`, 'latin1'), `s${id}/`),
  'a folder whose name is not UTF-8': (id, source) => tidy(source, `Jos${oldAccent} ${id}/`),
  Moodle: (id, source) => tidy(source, `Ana Gil_${id}_assignsubmission_file_/`),
  'Moodle, the same name, with a zip file and text': (id, source) => ({
    [`Ana Gil_${id}_assignsubmission_file/lab6.zip`]: zip(tidy(source, 'lab6/')),
    [`Ana Gil_${id}_assignsubmission_onlinetext/onlinetext.html`]: '<p>Sorry</p>',
  }),
  'Moodle without folders': (id, source) => tidy(source, `Zoë Ng_${id}_assignsubmission_file_`),
  Canvas: (id, source) => ({ [`gilana_${id}_71_bully.py`]: source, [`gilana_${id}_72_lockstep.py`]: library }),
  'Canvas, the same name, late and again': (id, source) => ({
    [`gilana_LATE_${id}_73_bully-2.py`]: source,
    [`gilana_LATE_${id}_74_lockstep-1.py`]: library,
  }),
  'Canvas with a zip file': (id, source) => ({
    [`ngzoë_${id}_75_Lab 6.zip`]: zip(tidy(source, 'Lab 6/')),
    [`ngzoë_${id}_76_report.pdf`]: '%PDF',
  }),
  'Canvas, anonymous': (id, source) => ({ [`anon_aB${id}_77_bully.py`]: source }),
  Gradescope: (id, source) => ({
    ...tidy(source, `submission_${id}/lab6/`),
    'submission_metadata.yml': `---\nsubmission_${id}:\n  :submitters:\n  - :name: Ana Gil\n    :sid: '007'\n  :created_at: 2027-01-02 03:04:05.000000000 Z\n`,
  }),
};

/** The ids start at 100. `sourceOf` returns the program of a student. */
export const createClass = (sourceOf: (index: number) => string): { readonly messy: Files } => ({
  messy: Object.assign({}, ...Object.values(messes).map((mess, index) => mess(100 + index, sourceOf(index)))),
});
