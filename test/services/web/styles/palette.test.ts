/** A colour has one meaning: a hue is a node, red needs attention, orange is expected, and green with a tick is success. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

type Rgb = readonly [red: number, green: number, blue: number];

const [dark = '', light = ''] = readFileSync('services/web/styles/tokens.css', 'utf8').split('@media');
const coloursOf = (css: string): ReadonlyMap<string, Rgb> =>
  new Map(
    [...css.matchAll(/--([\w-]+): #(\w\w)(\w\w)(\w\w)/g)].map(([, name = '', ...hex]) => [
      name,
      hex.map((pair) => Number.parseInt(pair, 16) / 255) as unknown as Rgb,
    ]),
  );

const chromaOf = (rgb: Rgb): number => Math.max(...rgb) - Math.min(...rgb);
/** The distance from pure red on the colour wheel, in degrees. */
const degreesFromRed = ([r, g, b]: Rgb): number =>
  Math.abs((Math.atan2(Math.sqrt(3) * (g - b), 2 * r - g - b) * 180) / Math.PI);

/** The relative luminance of WCAG 2. */
function luminanceOf(rgb: Rgb): number {
  const [r = 0, g = 0, b = 0] = rgb.map((value) =>
    value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4,
  );
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

describe.each(Object.entries({ dark, light }))('the %s theme', (_, css) => {
  const colours = coloursOf(css);
  const namesOf = (test: (rgb: Rgb) => boolean): readonly string[] =>
    [...colours].filter(([, rgb]) => test(rgb)).map(([name]) => name);
  const hues = Array.from({ length: 12 }, (_, i) => `hue-${i + 1}`);

  it('is neutral except for nodes, faults and success', () =>
    expect(namesOf((rgb) => chromaOf(rgb) > 0.15)).toEqual(['bad', 'orange', 'good', ...hues]));

  it('gives no node a colour near red', () =>
    expect(namesOf((rgb) => chromaOf(rgb) > 0.15 && degreesFromRed(rgb) < 30)).toEqual(['bad']));

  it.each(['ground', 'panel', 'raised'])('has legible names of nodes and faults on the background %s', (background) => {
    const contrastOf = (name: string): number => {
      const [a = 0, b = 0] = [name, background].map((one) => luminanceOf(colours.get(one) as Rgb) + 0.05);
      return Math.max(a / b, b / a);
    };
    expect(['bad', 'good', ...hues].filter((name) => contrastOf(name) < 4.5)).toEqual([]);
  });
});
