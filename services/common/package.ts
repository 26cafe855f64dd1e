/** The package that this program is part of: a Git checkout, an installed package, or the folder in the Docker image. */
import { readFileSync } from 'node:fs';
import { findPackageJSON } from 'node:module';
import { dirname, join } from 'node:path';

const manifestPath = findPackageJSON(import.meta.url) ?? 'package.json';

export const packageFolder = dirname(manifestPath);
/** An installed package runs compiled JavaScript; a checkout and the image run the TypeScript sources. */
export const isInstalled = import.meta.url.endsWith('.js');
/** The folder with the Dockerfile, the Compose files and the sources that the image is built from. */
export const dockerFolder = isInstalled ? join(packageFolder, 'dist', 'docker') : packageFolder;
export const { version } = JSON.parse(readFileSync(manifestPath, 'utf8')) as { readonly version: string };
