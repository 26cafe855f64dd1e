/**
 * Serves the web UI for a simulated cluster, with real snapshots, verdicts, frames and commands, at almost no CPU cost.
 * Use it for tests of the web UI that need no processes: a particular algorithm, a given instant, or very many
 * messages.
 */

import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import express from 'express';
import type { Page } from 'playwright-core';
import type { Access } from '../../../services/console/access/access.ts';
import { routeWebSockets } from '../../../services/console/access/sockets.ts';
import { createApp, createHttpPort } from '../../../services/console/server/http.ts';
import { serveLive } from '../../../services/console/server/live.ts';
import { startChromium } from './chromium.ts';
import { showView } from './navigation.ts';
import { type ClusterOverrides, createSimulatedConsole, type SimulatedConsole, tickMs } from './simulated-console.ts';

const token = 'operator';

export interface SimulatedLab extends SimulatedConsole {
  /** Includes the operator token. */
  readonly url: string;
  /** Simulates this many seconds at once. Open pages receive the frames as usual. */
  fastForward(seconds: number): void;
  /** Stops the simulation. The console goes on serving. */
  freeze(): void;
  stop(): Promise<void>;
}

/**
 * Simulates `past` seconds before the first page opens. After that the simulation runs in real time. With `isInDocker`,
 * the page takes the nodes for containers without an agent, and a kill in the timeline for `docker compose kill`.
 */
export async function startSimulated(
  overrides: ClusterOverrides = {},
  pastS = 10,
  { isInDocker = false } = {},
): Promise<SimulatedLab> {
  const simulated = createSimulatedConsole(overrides);
  const { monitor: room, router: operates, hello, nowUs, advance } = simulated;
  advance(pastS);
  const wallUs = Date.now() * 1_000 - nowUs();
  const origins = new Set<string>();
  const access: Access = {
    hosts: new Set(['127.0.0.1', 'localhost']),
    origins,
    basePath: '',
    operatorToken: token,
    viewerToken: undefined,
  };
  // The console must know its printed address, and so its port, before it serves.
  const app = express();
  const port = createHttpPort(app);
  const live = serveLive({
    access,
    monitor: room,
    pingMs: 1_000,
    wallUs: () => wallUs,
    hello: isInDocker ? { ...hello, world: 'docker' } : hello,
    can: isInDocker ? () => ({ ...operates.executors(), restart: 'inside' }) : operates.executors,
  });
  routeWebSockets(port.server, access, { '/live': live });
  port.server.listen(0, '127.0.0.1');
  await once(port.server, 'listening');
  const origin = `http://127.0.0.1:${(port.server.address() as AddressInfo).port}`;
  origins.add(origin);
  app.use(createApp(access, room, operates, undefined, undefined, () => ({ wallUs })));
  let startedMs = performance.now() - nowUs() / 1_000;
  let isFrozen = false;
  const ticking = setInterval(() => {
    if (isFrozen) return live.tick();
    const behindMs = performance.now() - startedMs - nowUs() / 1_000;
    if (behindMs < tickMs) return;
    // On an overloaded machine the simulation slows down instead of catching up.
    startedMs += Math.max(0, behindMs - 2 * tickMs);
    advance(Math.min(behindMs, 2 * tickMs) / 1_000, live.tick);
  }, tickMs / 4);
  return {
    ...simulated,
    url: `${origin}/#token=${token}`,
    fastForward(seconds) {
      startedMs -= seconds * 1_000;
      advance(seconds, live.tick);
    },
    freeze() {
      isFrozen = true;
    },
    async stop() {
      clearInterval(ticking);
      live.close();
      port.server.close();
      port.closeConnections();
    },
  };
}

export interface Visit {
  readonly lab: SimulatedLab;
  readonly page: Page;
  show(view: string): Promise<void>;
  end(): Promise<void>;
}

/** Starts a simulated cluster and opens its Cluster view in a new browser, at the size of a small projector. */
export async function visitSimulated(overrides: ClusterOverrides = {}, pastS?: number): Promise<Visit> {
  const [lab, browser] = await Promise.all([startSimulated(overrides, pastS), startChromium()]);
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  page.setDefaultTimeout(60_000);
  await page.goto(`${lab.url}&view=cluster`);
  return {
    lab,
    page,
    show: (view) => showView(page, view),
    async end() {
      await browser.close();
      await lab.stop();
    },
  };
}
