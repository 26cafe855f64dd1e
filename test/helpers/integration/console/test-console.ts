/** A console on a free port. Its cluster is a fake: the tests feed events to the monitor. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Access, loopbackHosts } from '../../../../services/console/access/access.ts';
import { routeWebSockets } from '../../../../services/console/access/sockets.ts';
import { Agent } from '../../../../services/console/control/agent.ts';
import { createCommandRouter } from '../../../../services/console/control/commands.ts';
import { createProcessControl } from '../../../../services/console/control/process-control.ts';
import { createApp, createHttpPort } from '../../../../services/console/server/http.ts';
import { type Live, serveLive } from '../../../../services/console/server/live.ts';
import type { Monitor } from '../../../../shared/monitor/monitor.ts';
import { switchable } from '../../../../shared/runtime/node/switch-arguments.ts';
import { createMonitor } from '../../unit/fake-nodes.ts';

export interface TestConsole {
  readonly port: number;
  readonly monitor: Monitor;
  readonly live: Live;
  readonly token: string;
  /** The host's wall clock minus true time. */
  readonly wall: { us: number };
  close(): Promise<void>;
}

export interface TestConsoleOptions {
  readonly viewerToken?: string;
  /** The HTML of the web UI. If it is omitted, the web UI counts as not built. */
  readonly page?: string;
  readonly pingMs?: number;
  readonly access?: Partial<Access>;
  /** The maximum number of viewers without a token. */
  readonly guests?: number;
  /** Whether a launcher started the nodes, and can therefore stop them. */
  readonly isLaunched?: boolean;
}

export async function startTestConsole({
  viewerToken,
  page,
  pingMs = 1_000,
  access: accessOverrides,
  guests = 1_000,
  isLaunched = true,
}: TestConsoleOptions = {}): Promise<TestConsole> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-test-'));
  if (page !== undefined) writeFileSync(join(folder, 'index.html'), page);
  const monitor = createMonitor();
  const token = 'operator-operator';
  const access: Access = {
    hosts: new Set(loopbackHosts),
    origins: new Set(),
    basePath: '',
    operatorToken: token,
    viewerToken,
    ...accessOverrides,
  };
  const wall = { us: 0 };
  const succeed = () => Promise.resolve({ ok: true });
  const agent = new Agent(access, pingMs);
  const processControl = createProcessControl(
    monitor,
    () => 0,
    succeed,
    isLaunched ? succeed : undefined,
    () => agent.act,
  );
  const commandRouter = createCommandRouter(
    monitor,
    processControl,
    succeed,
    async () => ({ ok: true, understood: true }),
    () => 0,
  );
  const { server } = createHttpPort(createApp(access, monitor, commandRouter, folder));
  server.keepAliveTimeout = 200;
  const live = serveLive({
    access,
    monitor,
    pingMs,
    wallUs: () => wall.us,
    hello: {
      cluster: monitor.nodes,
      world: 'processes',
      grafana: null,
      epoch: 1,
      choices: switchable,
      scenarios: [],
      structure: { quorums: {}, tree: [] },
    },
    can: commandRouter.executors,
    guests,
  });
  routeWebSockets(server, access, { '/live': live, '/agent': agent });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    port: (server.address() as AddressInfo).port,
    monitor,
    live,
    token,
    wall,
    close: () =>
      new Promise((resolve) => {
        live.close();
        server.close(() => resolve());
        server.closeAllConnections();
        rmSync(folder, { recursive: true });
      }),
  };
}
