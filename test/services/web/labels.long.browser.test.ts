/**
 * Measures the layout of the views: no label covers a line, a node or another label, and each view's own panels need no
 * scrolling.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { seconds } from '../../../shared/core/time.ts';
import { type Visit, visitSimulated } from '../../helpers/browser/simulated.ts';

const laptop = { width: 1366, height: 768 };
const phone = { width: 390, height: 844 };

/**
 * A script that lists what each label covers. It measures text by its characters, and follows SVG lines in steps of two
 * pixels.
 */
const findOverlaps = (labels: string, shapes: string, lines: string): string => `(() => {
  const all = (selector) => [...document.querySelectorAll(selector)];
  const nameOf = (element) => element.textContent || element.outerHTML;
  const textBox = (element) => {
    const range = document.createRange();
    range.selectNodeContents(element);
    return (element instanceof SVGElement ? element : range).getBoundingClientRect();
  };
  const overlap = (a, b) => a.left + 1 < b.right && b.left + 1 < a.right && a.top + 1 < b.bottom && b.top + 1 < a.bottom;
  const pointsOf = (line) => Array.from({ length: line.getTotalLength() / 2 }, (_, i) => {
    const { x, y } = line.getPointAtLength(2 * i).matrixTransform(line.getScreenCTM());
    return [line, { left: x, right: x, top: y, bottom: y }];
  });
  const texts = all('${labels}').map((label) => [label, textBox(label)]);
  const obstacles = [...texts, ...all('${shapes}').map((shape) => [shape, shape.getBoundingClientRect()]), ...all('${lines}').flatMap(pointsOf)];
  const found = texts.flatMap(([label, box]) => [
    ...obstacles.filter(([other, otherBox]) => other !== label && overlap(box, otherBox)).map(([other]) => nameOf(label) + ' covers ' + nameOf(other)),
    ...(box.left < 0 || box.right > innerWidth ? [nameOf(label) + ' leaves the page'] : []),
  ]);
  return { labels: texts.length, overlaps: [...new Set(found)] };
})()`;

describe.each([5, 10])('with %i members, a partition and the fault toolbar', (members) => {
  let visit: Visit;
  beforeAll(async () => {
    const others = ['tapmi', 'sols', 'master', 'p6', 'p7', 'p8', 'p9', 'p10'].slice(0, members - 2);
    const sides = [
      ['kmc', 'mit'],
      [...others, 'mobile', 'laptop', 'ledger'],
    ];
    visit = await visitSimulated({ members, timeline: [{ at: seconds(8), verb: 'partition', sides }] }, 12);
    await open('lock', '.queue', laptop);
    await visit.page.getByRole('switch', { name: 'Operate' }).click();
  });
  afterAll(() => visit?.end());

  async function open(view: string, selector: string, size: typeof laptop): Promise<void> {
    const { page } = visit;
    await page.setViewportSize(size);
    await page.evaluate(`location.hash = 'view=${view}'`);
    await page.locator(`.view-${view} ${selector}`).first().waitFor();
    // A resized diagram is laid out in the next frame.
    await page.evaluate('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))');
  }

  async function expectNoOverlaps(minLabels: number, ...selectors: Parameters<typeof findOverlaps>): Promise<void> {
    const { labels, overlaps } = await visit.page.evaluate<{ labels: number; overlaps: readonly string[] }>(
      findOverlaps(...selectors),
    );
    expect(overlaps).toEqual([]);
    expect(labels).toBeGreaterThanOrEqual(minLabels);
  }

  describe.each([laptop, phone])('at $width pixels, no label covers anything', (size) => {
    it('in the Cluster view', async () => {
      await open('room', '.node', size);
      await expectNoOverlaps(
        2 * members,
        '.node .caption, .corner-note, .tools button, .lanes li > span',
        '.node .body, .diagram',
        '.links line, .links g path',
      );
    });

    it('in the Lock view', async () => {
      await open('lock', '.queue li', size);
      await expectNoOverlaps(members, '.queue :is(h3, strong, li > span)', '.queue b', '.queue line');
    });

    it.each(['clocks', 'lock'])('and no table of the view %s is cut', async (view) => {
      const { page } = visit;
      await open(view, '.shows-details', size);
      await page.locator('.shows-details[aria-expanded=false]').click();
      await page.locator('.messages td').first().waitFor();
      const overflows = await page
        .locator('table')
        .evaluateAll((all) => all.map((table) => table.scrollWidth - table.parentElement.clientWidth));
      expect(Math.max(...overflows)).toBeLessThanOrEqual(0);
    });
  });

  it.each([
    ['clocks', ['.picture-round', '.picture-clocks']],
    ['elections', ['.picture-election', '.picture-leaders', '.picture-counts']],
    ['lock', ['.picture-entry', '.picture-queue']],
  ] as const)('the view %s shows its diagram and its numbers above the fold', async (view, panels) => {
    const { page } = visit;
    await open(view, panels[0], laptop);
    await page.evaluate('scrollTo(0, 0)');
    const fold = (await page.locator('footer').boundingBox())?.y ?? 0;
    for (const panel of panels) {
      const boxes = await page
        .locator(`${panel}, ${panel} :is(table, .key, .queue)`)
        .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
      expect(boxes[0].height, panel).toBeGreaterThan(panel === panels[0] ? 250 : 100);
      expect(boxes[0].bottom, panel).toBeLessThanOrEqual(fold);
      for (const side of ['bottom', 'right'])
        expect(boxes.at(-1)[side], `the content of ${panel}`).toBeLessThanOrEqual(boxes[0][side]);
    }
  });

  it('would notice labels that point inwards', async () => {
    await open('room', '.node', laptop);
    await visit.page.evaluate(
      `for (const { style } of document.querySelectorAll('.node .caption')) style.setProperty('--y', 1)`,
    );
    const { overlaps } = await visit.page.evaluate<{ overlaps: readonly string[] }>(
      findOverlaps('.node .caption', '.node .body', '.links line'),
    );
    expect(overlaps).not.toEqual([]);
  });
});
