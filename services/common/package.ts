/**
 * The package that this program is part of: a Git checkout, an installed package, or the folder in the Docker image.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** An installed package and the image run the bundles in dist/program; a checkout runs the TypeScript sources. */
const isBundled = import.meta.url.endsWith('.js');
export const packageFolder = join(fileURLToPath(import.meta.url), '../../..', isBundled ? '../..' : '.');
export const isInstalled = isBundled && existsSync(join(packageFolder, 'dist', 'docker'));
/** The folder with the Dockerfile, the Compose files and the sources that the image is built from. */
export const dockerFolder = isInstalled ? join(packageFolder, 'dist', 'docker') : packageFolder;
export const { version } = JSON.parse(readFileSync(join(packageFolder, 'package.json'), 'utf8')) as {
  readonly version: string;
};
