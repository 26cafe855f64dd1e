/** A Vite plugin that copies Pyodide into the build, unchanged and with its licence notice. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Plugin } from 'vite';

const files = ['pyodide.mjs', 'pyodide.asm.mjs', 'pyodide.asm.wasm', 'python_stdlib.zip', 'pyodide-lock.json'];
const read = (name: string): Buffer => readFileSync(createRequire(import.meta.url).resolve(`pyodide/${name}`));

const noticeOf = (
  version: string,
): string => `This folder contains Pyodide ${version}, by the Pyodide contributors and Mozilla. Its files are unchanged.

Pyodide is subject to the terms of the Mozilla Public License, version 2.0: https://mozilla.org/MPL/2.0/
Its source code is at https://github.com/pyodide/pyodide/tree/${version}

Pyodide includes CPython and its standard library, Copyright (c) 2001 Python Software Foundation; All Rights Reserved.
Their licence, and those of the software that they include, are at https://docs.python.org/3/license.html
`;

export const pyodideFiles: Plugin = {
  name: 'pyodide-files',
  generateBundle() {
    const emit = (name: string, source: string | Buffer): string =>
      this.emitFile({ type: 'asset', fileName: `pyodide/${name}`, source });
    // Some web servers do not know that `.mjs` is JavaScript, and a browser then refuses the module.
    for (const name of files) emit(name.replace(/\.mjs$/, '.js'), read(name));
    emit('NOTICE.txt', noticeOf(JSON.parse(read('package.json').toString()).version));
  },
};
