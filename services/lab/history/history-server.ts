/** Serves the web UI and one history on loopback, for `lockstep replay --web`. It accepts no commands. */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { basename, join } from 'node:path';
import express from 'express';
import type { HistoryFile } from '../../../shared/histories/file/history.ts';
import { workloadOf } from '../../../shared/runtime/program/member.ts';
import { cannotStart } from '../../common/cli/failure.ts';
import { parseHostHeader } from '../../common/net/host-header.ts';
import { packageFolder } from '../../common/package.ts';
import { loopbackHosts } from '../../console/access/access.ts';
import { securityHeaders } from '../../console/server/http.ts';
import { loopback } from '../../launcher/ports.ts';
import { buildWebUi, webBuildState } from '../../launcher/web-build.ts';

interface ServedHistory {
  readonly path: string;
  readonly text: string;
  readonly file: HistoryFile;
}

/** In microseconds from the start of the run. */
interface Span {
  readonly fromUs: number;
  readonly untilUs: number;
}

/** Resolves to the URL. The server runs until the process ends. */
export async function serveHistory({ path, text, file }: ServedHistory, span: Span | undefined): Promise<string> {
  if (webBuildState() !== 'current') console.error('Building the web UI…');
  const buildError = await buildWebUi();
  if (buildError !== undefined) throw cannotStart(`the web UI cannot be built: ${buildError}`);
  const config = file.run?.config;
  const workload =
    config &&
    workloadOf({ clock: config.clock, election: config.election ?? undefined, mutex: config.mutex ?? undefined });
  const query = new URLSearchParams({
    history: basename(path),
    ...(span && { from: `${span.fromUs}`, until: `${span.untilUs}` }),
    ...(span && workload && { only: workload === 'mutex' ? 'lock' : workload }),
  });
  const server = express()
    .use(securityHeaders)
    .use((request, response, next) =>
      loopbackHosts.includes(parseHostHeader(request.headers.host) ?? '') ? next() : response.sendStatus(403),
    )
    .get('/history.jsonl', (_, response) => void response.type('text/plain').send(text))
    // Without a query, as after a lesson, the page would wait for a cluster.
    .get('/', (request, response, next) => (request.url === '/' ? response.redirect(`/?${query}`) : next()))
    .use(express.static(join(packageFolder, 'dist/page')))
    .listen(0, loopback);
  await once(server, 'listening');
  return `http://${loopback}:${(server.address() as AddressInfo).port}/?${query}#view=lab`;
}
