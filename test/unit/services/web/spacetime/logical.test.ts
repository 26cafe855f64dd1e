/** The diagram by Lamport time, the way of a token, and what two nodes were at once. */

import { describe, expect, it } from 'vitest';
import { overlapsOf } from '../../../../../services/web/analysis/overlaps.ts';
import { tokenPathOf } from '../../../../../services/web/analysis/token-path.ts';
import { Messages } from '../../../../../services/web/history/messages.ts';
import { logicalScene } from '../../../../../services/web/spacetime/logical.ts';
import { setCatalogue } from '../../../../../services/web/text/algorithms.ts';
import { catalogue } from '../../../../../shared/node/catalogue.ts';

setCatalogue(catalogue);

/** Rows as the control room writes them: from, to, when it was sent and how long it took; nought where it was lost. */
function messages(kind: string, ...sent: readonly (readonly [from: number, to: number, sentUs: number, delayUs: number])[]): Messages {
  const kept = new Messages();
  const rows = sent.flatMap(([from, to, sentUs, delayUs], i) => [i + 1, 0, from, to, sentUs, delayUs, delayUs === 0 ? 1 : 0]);
  kept.addFrame({ uptoUs: 1_000_000, kinds: [kind], rows, more: [] });
  return kept;
}
const lanes = [1, 2, 3].map((id) => ({ id, name: `p${id}`, hue: id, y: 40 * id }));
const view = { fromUs: 0, usPerPx: 100, width: 1_000 };

describe('by Lamport time', () => {
  const said = messages('ring.election', [1, 2, 1_000, 5_000], [2, 3, 7_000, 4_000], [3, 1, 2_000, 60_000], [1, 3, 8_000, 0]);

  it('who hears of something counts on from there', () => {
    const { counts } = logicalScene(view, 100_000, lanes, said);
    const of = (id: number) => counts.filter(({ row }) => row.id === id).map(({ time }) => time);
    // p1 sends at 1 and 2, and hears at 3 what p3 sent at 1; p2 hears at 2 and sends at 3; p3 hears that at 4.
    expect(of(1).toSorted()).toEqual([1, 2, 3]);
    expect(of(2)).toEqual([2, 3]);
    expect(of(3).toSorted()).toEqual([1, 4]);
  });

  it('every message points to the right, also one that is lost or has yet to arrive', () => {
    for (const atUs of [100_000, 30_000, 9_000])
      for (const { from, to } of logicalScene(view, atUs, lanes, said).arrows) expect(to[0]).toBeGreaterThan(from[0]);
    expect(logicalScene(view, 9_000, lanes, said).arrows.map(({ message }) => message.outcome)).toContain('flying');
  });
});

it('a token goes from hand to hand, and anew after a transfer that is not known', () => {
  const moves = messages('raymond.token', [1, 2, 1_000, 500], [2, 3, 2_000, 500], [5, 4, 3_000, 500], [4, 2, 4_000, 500], [2, 1, 5_000, 9_000]);
  expect(tokenPathOf(moves, 2_600)).toEqual([1, 2, 3]);
  expect(tokenPathOf(moves, 10_000)).toEqual([5, 4, 2]);
});

it('two that lead at once do so for as long as both do', () => {
  const led = (node: number, fromUs: number, toUs: number) => ({ kind: 'leads', node, fromUs, toUs, label: '' }) as const;
  const all = [led(1, 0, 50), led(2, 40, 90), led(2, 200, 300), led(1, 90, 200)];
  expect(overlapsOf(all[0] ?? led(1, 0, 0), all)).toEqual([{ fromUs: 40, toUs: 50 }]);
  expect(overlapsOf(all[3] ?? led(1, 0, 0), all)).toEqual([]);
});
