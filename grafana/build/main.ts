/**
 * `npm run generate`: writes the dashboards to Grafana's provisioning folder. The files are committed; do not edit
 * them by hand.
 */
import { writeFileSync } from 'node:fs';
import { files } from './files.ts';

for (const [name, text] of files) writeFileSync(new URL(`../dashboards/${name}`, import.meta.url), text);
