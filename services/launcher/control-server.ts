/**
 * The control server of the launcher (the process that starts a local cluster). It accepts commands to kill, pause and
 * restart processes, even if the console is the target or is down. Every request needs the operator token, the secret
 * in the URL that `lockstep up` prints.
 */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import type { Duration } from '../../shared/core/time.ts';
import { type ProcessCommandName, processCommands } from '../../shared/monitor/commands/process-commands.ts';
import type { Result } from '../../shared/monitor/commands/results.ts';
import { isFaultDuration } from '../../shared/runtime/faults/link-fault-text.ts';
import { markAuthenticated, openPort } from '../common/net/port.ts';
import { type Access, bearerTokenOf, isAllowedHost, loopbackHosts, mayCommand } from '../console/access/access.ts';
import { loopback } from './ports.ts';

export interface LauncherRequest {
  readonly verb: ProcessCommandName;
  readonly node: string;
  /** The launcher undoes the fault after this time. */
  readonly lasts?: Duration | undefined;
  /**
   * Used with `restart` or `resume` to end a fault that has a duration. The fault is not undone if another fault of the
   * node lasts beyond this wall-clock time, in milliseconds.
   */
  readonly deadline?: number;
}

export interface ControlServer {
  readonly url: string;
  close(): void;
}

/** The limit on unauthenticated connections. It can be low, because each command sends one request and disconnects. */
const maxUnauthenticated = 64;

/** Listens on a free port of loopback. `isWanted` says whether the client still waits for the result. */
export async function openControlServer(
  operatorToken: string,
  handleRequest: (request: LauncherRequest, isWanted: () => boolean) => Promise<Result>,
): Promise<ControlServer> {
  const access: Access = {
    hosts: new Set(loopbackHosts),
    origins: new Set(),
    basePath: '',
    operatorToken,
    viewerToken: undefined,
  };
  const { server, closeConnections } = openPort((request, response) => {
    const respond = (status: number, result: Result): void =>
      void response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(result));
    if (!isAllowedHost(access, request.headers) || !mayCommand(access, bearerTokenOf(request.headers)))
      return respond(401, { ok: false, error: 'this request needs the operator token' });
    markAuthenticated(request.socket);
    // Disable the timeout: the response to `restart` waits for the node, which may take a minute to start on a busy
    // machine.
    response.setTimeout(0);
    json(request)
      .then((body) =>
        isLauncherRequest(body)
          ? handleRequest(body, () => !response.closed)
          : { ok: false, error: 'this is not a valid request' },
      )
      .then((result) => respond(200, result))
      .catch(() => respond(400, { ok: false, error: 'this is not a valid request' }));
  }, maxUnauthenticated);
  await once(server.listen(0, loopback), 'listening');
  return {
    url: `http://${loopback}:${(server.address() as AddressInfo).port}`,
    close: () => {
      server.close();
      closeConnections();
    },
  };
}

const isLauncherRequest = (body: unknown): body is LauncherRequest =>
  typeof body === 'object' &&
  body !== null &&
  'verb' in body &&
  'node' in body &&
  typeof body.node === 'string' &&
  (!('lasts' in body) || (typeof body.lasts === 'number' && isFaultDuration(body.lasts as Duration))) &&
  (!('deadline' in body) || typeof body.deadline === 'number') &&
  processCommands.includes(body.verb as ProcessCommandName);
