/**
 * Lists the containers of Compose projects with one `docker ps`. That is all that `status` usually needs, and
 * `docker inspect` is slower.
 */
import { parseJson } from '../../../shared/core/json.ts';
import { type Container, composeLabel, listContainers } from './containers.ts';
import { runDocker } from './docker.ts';

type Row = readonly [id: string, project: string, folder: string, service: string, ports: string];

const fields = [
  '.ID',
  ...['project', 'project.working_dir', 'service'].map((name) => `(.Label "${composeLabel}.${name}")`),
  '.Ports',
];
/** Makes `docker ps` print each row as a JSON array. */
const format = `[${fields.map((field) => `{{json ${field}}}`).join(',')}]`;

const isRow = (row: unknown): row is Row =>
  Array.isArray(row) && row.length === fields.length && row.every((field) => typeof field === 'string');

/** Gives the same as `listContainers`. A field that `docker ps` lacks is fetched when it is first read. */
export function listContainerSummaries(): readonly Container[] {
  const { ok, output } = runDocker([
    'ps',
    '--all',
    '--no-trunc',
    '--filter',
    `label=${composeLabel}.project`,
    '--format',
    format,
  ]);
  return ok ? parseSummaries(output, listContainers) : listContainers();
}

export function parseSummaries(output: string, listAll: () => readonly Container[]): readonly Container[] {
  const rows = output.split('\n').flatMap((line) => (line === '' ? [] : [parseJson(line)]));
  // Another program that acts as `docker` may print the fields in other forms.
  if (!rows.every(isRow)) return listAll();
  let all: readonly Container[] | undefined;
  return rows.map(([id, project, folder, service, ports]) => {
    const details = (): Container | undefined => {
      all ??= listAll();
      return all.find((container) => container.id === id);
    };
    return {
      id,
      project,
      folder,
      service,
      get image() {
        return details()?.image ?? '';
      },
      get env() {
        return details()?.env ?? {};
      },
      // A stopped container has no published port.
      get port() {
        return Number(/:(\d+)->/.exec(ports)?.[1]) || details()?.port;
      },
    };
  });
}
