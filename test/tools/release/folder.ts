import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';
import { run } from '../../helpers/interface/cli.ts';
import { hashFiles, readReleased } from '../../helpers/released-files.ts';
import { addTrust, splitWords } from '../../helpers/released-runs.ts';

/** The folder that collects all files of a new release. */
export class RecordFolder {
  readonly root: string;
  /** The commit of the release before, whose inputs are used again. */
  readonly previous: string;

  constructor(root: string, previous: string) {
    this.root = root;
    this.previous = previous;
  }

  path = (name: string): string => join(this.root, name);
  read = (name: string): string => readFileSync(this.path(name), 'utf8');
  lines = (name: string): readonly string[] => this.read(name).match(/.+/g) ?? [];
  readPrevious = (name: string): string => readReleased(`${this.previous}/${name}`);

  previousUrls = (name: string): readonly string[] =>
    this.readPrevious(name)
      .match(/.+/g)
      .map((line) => JSON.parse(line).url);

  write(name: string, content: string | Uint8Array): void {
    mkdirSync(dirname(this.path(name)), { recursive: true });
    writeFileSync(this.path(name), content);
  }

  writeJson = (name: string, value: unknown): void => this.write(name, `${JSON.stringify(value, null, 1)}\n`);

  writeJsonLines = (name: string, rows: readonly unknown[]): void =>
    this.write(name, rows.map((row) => `${JSON.stringify(row)}\n`).join(''));

  /**
   * Runs `lockstep LINE` in the subfolder `place`, and returns its output. The line may have quotes, and end with
   * `> FILE`. Throws on an exit code that is not in `codes`, so that no error is recorded as a sample.
   */
  async run(line: string, { place = '.', codes = [0] } = {}): Promise<string> {
    const [command, file] = line.split(' > ');
    // On a busy machine, the default limit could fail a correct program.
    const words = splitWords(addTrust(command).replace(' -- ', ' --timeout 30s -- '));
    const result = await run(words, { PYTHONDONTWRITEBYTECODE: '1' }, this.path(place));
    if (!codes.includes(result.code))
      throw new Error(`lockstep ${line} exited with ${result.code}:\n${result.out}${result.err}`);
    if (file !== undefined) this.write(join(place, file), result.out);
    return result.out;
  }
}

/** Lists the files under `root` that contain `path`, also inside a zip file. */
export const findLocalPaths = (root: string, path: string): readonly string[] =>
  [...hashFiles(root).keys()].filter((name) => {
    const bytes = readFileSync(join(root, name));
    const contents = name.endsWith('.zip') ? Object.values(unzipSync(bytes)) : [bytes];
    return contents.some((content) => Buffer.from(content).includes(path));
  });
