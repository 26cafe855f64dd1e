/** A small substitute for the npm package of Node, and a copy of the installer that accepts it. */
import { createHash } from 'node:crypto';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

function toTarEntry([name, text]: [string, string]): Buffer {
  const entry = Buffer.alloc(512 * (1 + Math.ceil(text.length / 512)));
  entry.write(`package/${name}`);
  entry.write(text.length.toString(8).padStart(11, '0'), 124);
  // The header's checksum counts its own eight bytes as spaces.
  entry.write(`${entry.reduce((sum, byte) => sum + byte, 8 * 32).toString(8)}\0`.padStart(8, '0'), 148);
  entry.write(text, 512);
  return entry;
}

/** Returns a .tgz archive in which Node is a file with this text. */
export function packNode(program: string): Buffer {
  const files = { 'bin/node.md': 'x'.repeat(513), 'package.json': '{}', 'bin/node.exe': program, 'bin/node': program };
  return gzipSync(Buffer.concat([...Object.entries(files).map(toTarEntry), Buffer.alloc(1_024)]));
}

export const checksumOf = (archive: Buffer): string =>
  `sha512-${createHash('sha512').update(archive).digest('base64')}`;

/** The copy differs only in its checksums, which are those of `archive`. */
export function copyInstaller(root: string, archive: Buffer): void {
  cpSync('services/lab/install', join(root, 'services/lab/install'), { recursive: true });
  for (const name of ['install.cjs', 'download-node.cjs', 'held-files.cjs', 'lockstep.cjs', 'requirements.cjs']) {
    const source = readFileSync(join('services/lab', name), 'utf8');
    writeFileSync(join(root, 'services/lab', name), source.replace(/sha512-\S+==/g, checksumOf(archive)));
  }
}
