/** Tests the Lamport time diagram and overlapping bars. */

import { describe, expect, it } from 'vitest';
import { logicalScene } from '../../../../../services/web/components/spacetime/logical.ts';
import { overlapsOf } from '../../../../../services/web/data/analysis/overlaps.ts';
import { Messages } from '../../../../../services/web/data/history/messages.ts';

/** Builds messages from rows in the console's format. A delay of zero means that the message was lost. */
function messages(
  kind: string,
  ...sent: readonly (readonly [from: number, to: number, sentUs: number, delayUs: number])[]
): Messages {
  const stored = new Messages();
  const rows = sent.flatMap(([from, to, sentUs, delayUs], i) => [
    i + 1,
    0,
    from,
    to,
    sentUs,
    delayUs,
    delayUs === 0 ? 1 : 0,
  ]);
  stored.addFrame({ uptoUs: 1_000_000, kinds: [kind], rows, omitted: 0 });
  return stored;
}
const lanes = [1, 2, 3].map((id) => ({ id, name: `p${id}`, hue: id, y: 40 * id }));
const view = { fromUs: 0, usPerPx: 100, width: 1_000 };

describe('by Lamport time', () => {
  const ringMessages = {
    families: ['election'],
    messages: messages(
      'ring.election',
      [1, 2, 1_000, 5_000],
      [2, 3, 7_000, 4_000],
      [3, 1, 2_000, 60_000],
      [1, 3, 8_000, 0],
    ),
  } as const;

  it('a receiver continues from the timestamp of the message', () => {
    const { counts } = logicalScene(view, 100_000, lanes, ringMessages);
    const of = (id: number) => counts.filter(({ row }) => row.id === id).map(({ time }) => time);
    // p1 sends at 1 and 2, and receives at 3 the message that p3 sent at 1. p2 receives at 2 and sends at 3. p3
    // receives that at 4.
    expect(of(1).toSorted()).toEqual([1, 2, 3]);
    expect(of(2)).toEqual([2, 3]);
    expect(of(3).toSorted()).toEqual([1, 4]);
  });

  it('a reply follows the receipt of its request, even if both have the same time', () => {
    const exchange = {
      ...ringMessages,
      messages: messages('ring.election', [1, 2, 1_000, 5_000], [2, 1, 6_000, 5_000]),
    };
    expect(logicalScene(view, 100_000, lanes, exchange).counts.map(({ time }) => time)).toEqual([1, 2, 3, 4]);
  });

  it('every message points to the right, even if it is lost or in flight', () => {
    for (const atUs of [100_000, 30_000, 9_000])
      for (const { from, to } of logicalScene(view, atUs, lanes, ringMessages).arrows)
        expect(to[0]).toBeGreaterThan(from[0]);
    expect(logicalScene(view, 9_000, lanes, ringMessages).arrows.map(({ message }) => message.outcome)).toContain(
      'flying',
    );
  });
});

it('two leaderships overlap for as long as both last', () => {
  const led = (node: number, fromUs: number, toUs: number) =>
    ({ kind: 'leads', node, fromUs, toUs, label: '' }) as const;
  const all = [led(1, 0, 50), led(2, 40, 90), led(2, 200, 300), led(1, 90, 200)];
  expect(overlapsOf(all[0] ?? led(1, 0, 0), all)).toEqual([{ fromUs: 40, toUs: 50 }]);
  expect(overlapsOf(all[3] ?? led(1, 0, 0), all)).toEqual([]);
});
