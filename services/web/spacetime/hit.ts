/** Which message is under the pointer. */
import type { Arrow } from './scene.ts';

/** No further away than this, in pixels. */
export const near = 7;

export function arrowAt(arrows: readonly Arrow[], x: number, y: number): Arrow | undefined {
  let found: Arrow | undefined;
  let least = near;
  for (const arrow of arrows) {
    const distance = fromSegment(arrow.from, arrow.to, x, y);
    if (distance >= least) continue;
    least = distance;
    found = arrow;
  }
  return found;
}

/** How far a place is from the nearest point of a line that ends at both ends. */
export function fromSegment([x1, y1]: Arrow['from'], [x2, y2]: Arrow['to'], x: number, y: number): number {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const length = dx * dx + dy * dy;
  const part = length === 0 ? 0 : Math.min(1, Math.max(0, ((x - x1) * dx + (y - y1) * dy) / length));
  return Math.hypot(x1 + part * dx - x, y1 + part * dy - y);
}
