import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatUrlState, parseUrlState, views } from '../../../../../services/web/data/state/url-state.ts';

it('round-trips the view state through a URL', async () => {
  const states = fc.record({
    view: fc.constantFrom(...views.filter((view) => view !== 'exercises')),
    node: fc.option(fc.constantFrom('kmc', 'a & b=c', 'größe#1'), { nil: undefined }),
    atUs: fc.option(fc.integer({ min: 1, max: 2 ** 48 }), { nil: undefined }),
    speed: fc.option(fc.constantFrom(0.001, 0.05, 10), { nil: undefined }),
  });
  await fc.assert(fc.property(states, (state) => void expect(parseUrlState(formatUrlState(state))).toEqual(state)));
});

it('opens the Overview if the fragment is empty or invalid', () => {
  const overview = { view: 'home', node: undefined, atUs: undefined, speed: undefined };
  for (const fragment of ['', '#', '#view=cellar&at=soon&speed=-1', '#a%'])
    expect(parseUrlState(fragment)).toEqual(overview);
});

it.each([
  '#view=room',
  '#view=overview',
  '#view=overview&node=kmc',
  '#view=overview&at=5',
  '#run=2.abc&view=overview',
  '#run=2.abc',
  '#speed=0.1',
])('opens the Cluster view for %s, as earlier releases did', (fragment) =>
  expect(formatUrlState(parseUrlState(fragment))).toContain('view=cluster'),
);

it('keeps only the question in the URL of an exercise', () => {
  const url = '#view=exercises&exercise=berkeley&clocks=3:00,3:25,2:50';
  expect(formatUrlState(parseUrlState(`${url}&token=secret&run=abc&node=kmc`))).toBe(url);
  expect(formatUrlState({ ...parseUrlState(url), view: 'lock' })).toBe('#view=lock');
});
