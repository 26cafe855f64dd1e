/** A control room on a port of its own, over a cluster that is only told of. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Agent } from '../../../services/console/control/agent.ts';
import { createCommandRouter } from '../../../services/console/control/commands.ts';
import { createProcessControl } from '../../../services/console/control/process-control.ts';
import type { Monitor } from '../../../services/console/monitor/monitor.ts';
import { type Access, loopbackHosts } from '../../../services/console/server/access.ts';
import { createApp, createHttpPort } from '../../../services/console/server/http.ts';
import { type Live, serveLive } from '../../../services/console/server/live.ts';
import { routeWebSockets } from '../../../services/console/server/sockets.ts';
import { switchable } from '../../../shared/node/switch-arguments.ts';
import { newRoom } from '../../unit/services/console/cast.ts';

export interface Served {
  readonly port: number;
  readonly room: Monitor;
  readonly live: Live;
  readonly token: string;
  /** The host's wall clock minus true time. */
  readonly wall: { us: number };
  close(): Promise<void>;
}

export interface Serving {
  readonly viewerToken?: string;
  /** What is in the page; none is built where it is left out. */
  readonly page?: string;
  readonly pingMs?: number;
  readonly access?: Partial<Access>;
  /** How many may watch without a token. */
  readonly guests?: number;
  /** Whether somebody has started the nodes who can end them. */
  readonly isLaunched?: boolean;
}

export async function serve({ viewerToken, page, pingMs = 1_000, access: other, guests = 1_000, isLaunched = true }: Serving = {}): Promise<Served> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-test-'));
  if (page !== undefined) writeFileSync(join(folder, 'index.html'), page);
  const room = newRoom();
  const token = 'operator-operator';
  const access: Access = { hosts: new Set(loopbackHosts), origins: new Set(), basePath: '', operatorToken: token, viewerToken, ...other };
  const wall = { us: 0 };
  const act = () => Promise.resolve({ ok: true });
  const hands = new Agent(access, pingMs);
  const acts = createProcessControl(
    room,
    () => 0,
    act,
    isLaunched ? act : undefined,
    () => hands.act,
  );
  const operates = createCommandRouter(
    room,
    acts,
    act,
    async () => ({ ok: true, understood: true }),
    () => 0,
  );
  const { server } = createHttpPort(createApp(access, room, operates, folder));
  server.keepAliveTimeout = 200;
  const live = serveLive({
    access,
    monitor: room,
    pingMs,
    wallUs: () => wall.us,
    hello: {
      cluster: room.nodes,
      world: 'processes',
      grafana: null,
      epoch: 1,
      catalogue: {},
      choices: switchable,
      scenarios: [],
      structure: { quorums: {}, tree: [] },
    },
    can: operates.executors,
    guests,
  });
  routeWebSockets(server, access, { '/live': live, '/hands': hands });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    port: (server.address() as AddressInfo).port,
    room,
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
