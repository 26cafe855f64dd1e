import { expect, it } from 'vitest';
import { renderSteadily } from '../../../../../services/web/components/part-view/steady.ts';

const paused = (at, moved = 1) => ({ at, moved, isStill: true });

it.each([
  ['stays for six seconds', [{ at: 10 }, { at: 10 }, { at: 15.9 }, { at: 16 }], [0, 0, 0, 3]],
  ['stays as long at a higher speed', [{ at: 10 }, { at: 21, speed: 2 }, { at: 22, speed: 2 }], [0, 0, 2]],
  ['gives way to an urgent one', [{ at: 10 }, { at: 11, isUrgent: true }], [0, 1]],
  ['follows a jump', [{ at: 10 }, { at: 9 }, { at: 10, moved: 1 }], [0, 1, 2]],
  ['follows slow motion', [{ at: 10 }, { at: 11, speed: 0.1 }], [0, 'exact']],
  ['stays at Pause, until a step', [{ at: 10 }, paused(10.5), paused(10.5), paused(10.6, 2)], [0, 0, 0, 'exact']],
  ['follows a jump that pauses', [{ at: 10 }, paused(9)], [0, 'exact']],
  ['is exact in a view that opens while paused', [paused(10), paused(11)], ['exact', 'exact']],
])('a picture %s', (_, playheads, shown) => {
  let last;
  for (const [i, { at, isUrgent = false, ...playhead }] of playheads.entries()) {
    const now = { atUs: at * 1e6, speed: 1, moved: 0, isStill: false, ...playhead };
    last = renderSteadily(
      last,
      now,
      (isExact) => (isExact ? `exact ${i}` : i),
      () => isUrgent,
    );
    expect(last.value).toBe(shown[i] === 'exact' ? `exact ${i}` : shown[i]);
  }
});
