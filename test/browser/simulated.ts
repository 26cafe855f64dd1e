/**
 * The page over a simulated cluster: real pictures, verdicts, frames and commands, of a cluster that costs next to no processor. For what is about the
 * page and not about processes: every algorithm in turn, a given instant, a crowd of messages.
 */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import type { Page } from 'playwright-core';
import type { Access } from '../../services/console/server/access.ts';
import { createApp, createHttpPort } from '../../services/console/server/http.ts';
import { serveLive } from '../../services/console/server/live.ts';
import { routeWebSockets } from '../../services/console/server/sockets.ts';
import { startChromium } from './chromium.ts';
import { type Other, type SimulatedRoom, simulatedRoom, tickMs } from './simulated-room.ts';

const token = 'operator';

export interface SimulatedLab extends SimulatedRoom {
  /** With the operator's token. */
  readonly url: string;
  /** Lets so many seconds pass at once, of which pages are told as usual. */
  hurry(seconds: number): void;
  stop(): Promise<void>;
}

/** `past` seconds have gone by when the first page opens; from then on true time passes as it does. */
export async function startSimulated(other: Other = {}, past = 10): Promise<SimulatedLab> {
  const simulated = simulatedRoom(other);
  const { room, operates, hello, nowUs, advance } = simulated;
  advance(past);
  const wallUs = Date.now() * 1_000 - nowUs();
  const access: Access = { hosts: new Set(['127.0.0.1']), origins: new Set(), basePath: '', operatorToken: token, viewerToken: undefined };
  const port = createHttpPort(createApp(access, room, operates));
  const live = serveLive({ access, monitor: room, pingMs: 1_000, wallUs: () => wallUs, hello, can: operates.executors });
  routeWebSockets(port.server, access, { '/live': live });
  port.server.listen(0, '127.0.0.1');
  await once(port.server, 'listening');
  let beganMs = performance.now() - nowUs() / 1_000;
  const ticking = setInterval(() => {
    const behindMs = performance.now() - beganMs - nowUs() / 1_000;
    if (behindMs < tickMs) return;
    // On a machine that has no time for it, the cluster lives more slowly.
    beganMs += Math.max(0, behindMs - 2 * tickMs);
    advance(Math.min(behindMs, 2 * tickMs) / 1_000, live.tick);
  }, tickMs / 4);
  return {
    ...simulated,
    url: `http://127.0.0.1:${(port.server.address() as AddressInfo).port}/#token=${token}`,
    hurry(seconds) {
      beganMs -= seconds * 1_000;
      advance(seconds, live.tick);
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

/** One page over such a lab, in a browser of its own and as large as a small projector. */
export async function visitSimulated(other: Other = {}, past?: number): Promise<Visit> {
  const [lab, browser] = await Promise.all([startSimulated(other, past), startChromium()]);
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  page.setDefaultTimeout(60_000);
  await page.goto(lab.url);
  return {
    lab,
    page,
    show: (view) => page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: view, exact: true }).click(),
    async end() {
      await browser.close();
      await lab.stop();
    },
  };
}
