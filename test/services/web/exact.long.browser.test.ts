/**
 * Compares the drawn positions of 200 messages with the history, to one pixel. Each message is checked at three
 * instants on average.
 */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { ConsoleEvent } from '../../../shared/monitor/frames/live-frames.ts';
import { type ObservedPage, openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { type SimulatedLab, startSimulated } from '../../helpers/browser/simulated.ts';

const messages = 200;
const dots = 3 * messages;
/** The number of instants checked in one call to the browser. */
const batch = 40;
/** The gap between the rim of a clock face and the start or end of a message's path, in pixels. */
const rimGapPx = 7;

let lab: SimulatedLab;
let browser: Browser;
let observed: ObservedPage;
let page: Page;
/** The number of the last event before the page watched. */
let unwatchedSeq: number;
beforeAll(async () => {
  [lab, browser] = await Promise.all([startSimulated({}, 2), startChromium()]);
  observed = await openPage(browser, { viewport: { width: 1280, height: 720 } });
  ({ page } = observed);
  page.setDefaultTimeout(60_000);
  await page.goto(`${lab.url}&view=cluster`);
  await page.locator('.node .crown').waitFor();
  await page.getByRole('button', { name: 'clock messages', pressed: false }).click();
  // A page can go back only to times that it has watched.
  unwatchedSeq = lab.monitor.history.newest;
  for (let second = 0; second < 30; second += 1) {
    lab.fastForward(1);
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }
});
afterAll(async () => {
  await browser?.close();
  await lab?.stop();
});

interface Drawn {
  readonly atUs: number;
  readonly dots: readonly { readonly id: number; readonly x: number; readonly y: number }[];
}

/** Moves the playhead to each instant through the URL, and returns the messages that the topology draws there. */
const drawnAt = (instants: readonly number[]): Promise<readonly Drawn[]> =>
  page.evaluate(
    `(async (instants) => {
      const drawn = [];
      const listed = () => [...document.querySelectorAll('[aria-label="Messages in transit"] li')].map(({ dataset }) => dataset);
      const frame = () => new Promise(requestAnimationFrame);
      for (const atUs of instants) {
        location.hash = 'view=overview&at=' + atUs;
        while (!listed().some(({ at }) => Number(at) === atUs)) await frame();
        drawn.push({ atUs, dots: listed().map(({ id, x, y }) => ({ id: Number(id), x: Number(x), y: Number(y) })) });
      }
      return drawn;
    })(${JSON.stringify(instants)})`,
  );

type Received = ConsoleEvent & { readonly from: number; readonly delayUs: number };

it('draws each message within a pixel of its true position, and none without an event', async () => {
  const history: ConsoleEvent[] = [];
  for (let seq = unwatchedSeq; seq < lab.monitor.history.newest; ) {
    const page = lab.monitor.history.after(seq, 1_000);
    history.push(...page.events);
    seq = page.next;
  }
  const known = new Map(
    history.flatMap((event) => (event.kind === 'message.received' ? [[event.seq, event as Received] as const] : [])),
  );
  // Skip both ends, where the topology may also draw messages from outside this part of the history.
  const received = [...known.values()].slice(messages, -messages);
  const faces = await page.evaluate<Readonly<Record<string, readonly [x: number, y: number, radius: number]>>>(`(() => {
    const frame = document.querySelector('.flights').getBoundingClientRect();
    return Object.fromEntries([...document.querySelectorAll('.node')].map((node) => {
      const { x, y, width } = node.querySelector('.body').getBoundingClientRect();
      return [node.querySelector('.name').textContent, [x - frame.x + width / 2, y - frame.y + width / 2, width / 2]];
    }));
  })()`);
  const face = (id: number): readonly [number, number, number] =>
    faces[lab.monitor.nodes.find((node) => node.id === id)?.name ?? ''] ?? [0, 0, 0];

  // One instant during the transit of each message. Other messages are in transit at the same time.
  const instants = received.map(({ trueUs, delayUs }, i) =>
    Math.round(trueUs - delayUs * (((i * 7) % 10) / 10 + 0.05)),
  );
  let maxErrorPx = 0;
  let drawn = 0;
  const seen = new Set<number>();
  for (let first = 0; first < instants.length && (drawn < dots || seen.size < messages); first += batch) {
    for (const { atUs, dots: shown } of await drawnAt(instants.slice(first, first + batch))) {
      for (const { id, x, y } of shown) {
        const event = known.get(id);
        expect(event, `the drawn message ${id} is not in the history`).toBeDefined();
        const { from, node, trueUs, delayUs } = event as Received;
        const [[x1, y1, r], [x2, y2]] = [face(from), face(node)];
        const length = Math.hypot(x2 - x1, y2 - y1);
        const distance = r + rimGapPx + (length - 2 * (r + rimGapPx)) * ((atUs - (trueUs - delayUs)) / delayUs);
        maxErrorPx = Math.max(
          maxErrorPx,
          Math.hypot(x1 + ((x2 - x1) * distance) / length - x, y1 + ((y2 - y1) * distance) / length - y),
        );
        drawn += 1;
        seen.add(id);
      }
    }
  }
  console.info(`${drawn} dots of ${seen.size} messages, at most ${maxErrorPx.toFixed(2)} px off`);
  expect(maxErrorPx).toBeLessThanOrEqual(1);
  expect(drawn).toBeGreaterThanOrEqual(dots);
  expect(seen.size).toBeGreaterThanOrEqual(messages);
});

it('logs no errors', () => expect(observed.errors).toEqual([]));
