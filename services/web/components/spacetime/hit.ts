/** Hit testing: finds the message under the pointer. */
import type { Arrow } from './scene.ts';

/** The maximum distance between the pointer and an arrow, in pixels. */
export const hitRadiusPx = 7;

export function arrowAt(arrows: readonly Arrow[], x: number, y: number): Arrow | undefined {
  let found: Arrow | undefined;
  let minDistance = hitRadiusPx;
  for (const arrow of arrows) {
    const distance = distanceToSegment(arrow.from, arrow.to, x, y);
    if (distance >= minDistance) continue;
    minDistance = distance;
    found = arrow;
  }
  return found;
}

/** The distance from a point to a line segment. */
export function distanceToSegment([x1, y1]: Arrow['from'], [x2, y2]: Arrow['to'], x: number, y: number): number {
  const dx = x2 - x1;
  const dy = y2 - y1;
  const lengthSquared = dx * dx + dy * dy;
  const fraction = lengthSquared === 0 ? 0 : Math.min(1, Math.max(0, ((x - x1) * dx + (y - y1) * dy) / lengthSquared));
  return Math.hypot(x1 + fraction * dx - x, y1 + fraction * dy - y);
}
