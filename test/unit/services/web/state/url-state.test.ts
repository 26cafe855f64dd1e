import fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatUrlState, parseUrlState, views } from '../../../../../services/web/state/url-state.ts';

it('says in an address where the viewer is, and goes back there', () => {
  const place = fc.record({
    view: fc.constantFrom(...views),
    node: fc.option(fc.constantFrom('kmc', 'a & b=c', 'größe#1'), { nil: undefined }),
    atUs: fc.option(fc.integer({ min: 1, max: 2 ** 48 }), { nil: undefined }),
    speed: fc.option(fc.constantFrom(0.001, 0.05, 10), { nil: undefined }),
  });
  fc.assert(fc.property(place, (there) => void expect(parseUrlState(formatUrlState(there))).toEqual(there)));
});

it('shows the room where an address says nothing, or nonsense', () => {
  const room = { view: 'room', node: undefined, atUs: undefined, speed: undefined };
  for (const fragment of ['', '#', '#view=cellar&at=soon&speed=-1', '#a%']) expect(parseUrlState(fragment)).toEqual(room);
});

it.each(['#view=overview', '#view=room'])('opens %s, and writes it as #view=overview', (fragment) => {
  expect(formatUrlState(parseUrlState(`${fragment}&node=kmc`))).toBe('#view=overview&node=kmc');
});
