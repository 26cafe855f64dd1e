import { expect, it } from 'vitest';
import { defaultUsPerPx, xOf, zoomViewport } from '../../../../../services/web/data/playback/viewport.ts';
import {
  fitDiagram,
  fittedFamilies,
  releaseScale,
  rescaleViewport,
} from '../../../../../services/web/data/state/diagram-span.ts';

const width = 800;
const usual = { fromUs: 0, usPerPx: defaultUsPerPx(width), width };
const span = { fromUs: 2_000_000, toUs: 2_100_000 };

it('fits a span while the playhead is inside it, at any speed, and then returns to the usual scale', () => {
  fitDiagram(span, ['election']);
  expect(rescaleViewport(usual, 1_000_000, 1)).toEqual(usual);
  const fitted = rescaleViewport(usual, span.fromUs, 1);
  expect(xOf(fitted, span.fromUs)).toBeGreaterThan(0);
  expect(xOf(fitted, span.toUs)).toBeLessThan(width);
  expect(xOf(fitted, span.toUs) - xOf(fitted, span.fromUs)).toBeGreaterThan(0.9 * width);
  expect(rescaleViewport(fitted, span.toUs, 0.02)).toEqual(fitted);
  const after = rescaleViewport(fitted, 9_000_000, 1);
  expect(after.usPerPx).toBeCloseTo(usual.usPerPx);
  expect(xOf(after, 9_000_000)).toBeCloseTo(width);
  expect(fittedFamilies.value).toBeUndefined();
  expect(rescaleViewport(after, span.fromUs, 1)).toEqual(after);
});

it('lets the user zoom into a fitted span', () => {
  fitDiagram(span);
  const zoomed = zoomViewport(rescaleViewport(usual, span.toUs, 1), 0.5, 0);
  releaseScale();
  expect(rescaleViewport(zoomed, span.toUs, 1)).toEqual(zoomed);
  expect(rescaleViewport(zoomed, 0, 1).usPerPx).toBeCloseTo(usual.usPerPx);
});
