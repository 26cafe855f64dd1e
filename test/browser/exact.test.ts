/** Nothing is drawn that did not happen: two hundred messages, at three instants of their ways on average, held against the history and to the pixel. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { ConsoleEvent } from '../../services/console/protocol/live-frames.ts';
import { openPage, startChromium, type Watched } from './chromium.ts';
import { type SimulatedLab, startSimulated } from './simulated.ts';

const messages = 200;
const dots = 3 * messages;
/** Instants that are looked at in one go. */
const batch = 40;
/** How far from the rim of a face a message begins and ends, in pixels. */
const fromRim = 7;

let lab: SimulatedLab;
let browser: Browser;
let watched: Watched;
let page: Page;
beforeAll(async () => {
  [lab, browser] = await Promise.all([startSimulated({}, 30), startChromium()]);
  watched = await openPage(browser, { viewport: { width: 1280, height: 720 } });
  ({ page } = watched);
  page.setDefaultTimeout(60_000);
  await page.goto(lab.url);
  await page.locator('.node .crown').waitFor();
});
afterAll(async () => {
  await browser?.close();
  await lab?.stop();
});

interface Drawn {
  readonly atUs: number;
  readonly dots: readonly { readonly id: number; readonly x: number; readonly y: number }[];
}

/** What the stage draws at each of some instants, which the address names. */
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

it('draws each message within a pixel of the very part of its way, and none without an event', async () => {
  const history: ConsoleEvent[] = [];
  for (let seq = lab.room.history.newest - 8_000; seq < lab.room.history.newest; ) {
    const page = lab.room.history.after(seq, 1_000);
    history.push(...page.events);
    seq = page.next;
  }
  const known = new Map(history.flatMap((event) => (event.kind === 'message.received' ? [[event.seq, event as Received] as const] : [])));
  // Those at either end may pass others that are not known here.
  const received = [...known.values()].slice(messages, -messages);
  const faces = await page.evaluate<Readonly<Record<string, readonly [x: number, y: number, radius: number]>>>(`(() => {
    const frame = document.querySelector('.flights').getBoundingClientRect();
    return Object.fromEntries([...document.querySelectorAll('.node')].map((node) => {
      const { x, y, width } = node.querySelector('.body').getBoundingClientRect();
      return [node.querySelector('.name').textContent, [x - frame.x + width / 2, y - frame.y + width / 2, width / 2]];
    }));
  })()`);
  const face = (id: number): readonly [number, number, number] => faces[lab.room.nodes.find((node) => node.id === id)?.name ?? ''] ?? [0, 0, 0];

  // Somewhere on the way of each message; others are under way as well.
  const instants = received.map(({ trueUs, delayUs }, i) => Math.round(trueUs - delayUs * (((i * 7) % 10) / 10 + 0.05)));
  let furthest = 0;
  let drawn = 0;
  const seen = new Set<number>();
  for (let first = 0; first < instants.length && (drawn < dots || seen.size < messages); first += batch) {
    for (const { atUs, dots: shown } of await drawnAt(instants.slice(first, first + batch))) {
      for (const { id, x, y } of shown) {
        const event = known.get(id);
        expect(event, `what is drawn as number ${id} is no message that arrived`).toBeDefined();
        const { from, node, trueUs, delayUs } = event as Received;
        const [[x1, y1, r], [x2, y2]] = [face(from), face(node)];
        const length = Math.hypot(x2 - x1, y2 - y1);
        const way = r + fromRim + (length - 2 * (r + fromRim)) * ((atUs - (trueUs - delayUs)) / delayUs);
        furthest = Math.max(furthest, Math.hypot(x1 + ((x2 - x1) * way) / length - x, y1 + ((y2 - y1) * way) / length - y));
        drawn += 1;
        seen.add(id);
      }
    }
  }
  console.info(`${drawn} dots of ${seen.size} messages, at most ${furthest.toFixed(2)} px off`);
  expect(furthest).toBeLessThanOrEqual(1);
  expect(drawn).toBeGreaterThanOrEqual(dots);
  expect(seen.size).toBeGreaterThanOrEqual(messages);
});

it('complains of nothing', () => expect(watched.complaints).toEqual([]));
