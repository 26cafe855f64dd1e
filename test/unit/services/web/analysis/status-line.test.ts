/** The one sentence about the cluster: all is well only where nothing is wrong, and the gravest thing is said first. */
import { expect, it } from 'vitest';
import type { MutexView, StateView } from '../../../../../services/console/protocol/live-frames.ts';
import { statusLineOf } from '../../../../../services/web/analysis/status-line.ts';
import { nodeView, stateView } from '../frames.ts';

const wants = (...waitingFor: readonly string[]): Partial<ReturnType<typeof nodeView>> => {
  const mutex: MutexView = { state: 'wanted', entries: 0, waitingFor, token: null };
  return { mutex };
};
const said = (state: Partial<StateView>, waitedUs = 0): string => statusLineOf(stateView(state), () => 0, waitedUs).text;
const cut: StateView['faults'][number] = { id: 1, verb: 'partition', args: ['kmc/mit'], sinceUs: 0, untilUs: null, undo: { verb: 'heal', args: [] } };
const circle = [nodeView('kmc', {}, wants('mit')), nodeView('mit', {}, wants('kmc'))];

it('is that all is well where nothing is wrong', () => {
  expect(statusLineOf(stateView(), () => undefined, 60_000_000)).toMatchObject({
    text: expect.stringMatching(/^All is well: mit leads/),
    tone: 'good',
  });
});

it('is that some wait in a circle, once they have for a while', () => {
  expect(said({ nodes: circle }, 500_000)).toMatch(/^All is well/);
  expect(said({ nodes: circle }, 2_000_000)).toBe('kmc and mit wait for each other in a circle: none of them will ever enter.');
});

it('is that somebody waits for long, also where that is no circle', () => {
  const nodes = [nodeView('kmc', {}, wants('mit')), nodeView('mit')];
  expect(statusLineOf(stateView({ nodes }), (id) => (id === 1 ? 0 : undefined), 11_000_000).text).toMatch(
    /^kmc has waited to enter for more than 10\ss\.$/,
  );
});

it('is the gravest of several things', () => {
  expect(said({ nodes: circle, faults: [cut] }, 2_000_000)).toBe('mit leads. These are cut off: kmc.');
  expect(said({ nodes: circle, faults: [cut], leader: null }, 2_000_000)).toBe('Nobody leads.');
});

it('tells who stands still from who is down', () => {
  const pause: typeof cut = { ...cut, verb: 'pause', args: ['kmc'] };
  const nodes = [nodeView('kmc', {}, { up: false }), nodeView('mit'), nodeView('sols', {}, { up: false })];
  expect(said({ nodes, faults: [pause] })).toBe('sols is down, kmc stands still. mit leads.');
});

it('is that those are cut off who are without the leader', () =>
  expect(said({ faults: [{ ...cut, args: ['mit/kmc'] }] })).toBe('mit leads. These are cut off: kmc.'));
