/** Tests that a description names a cut link only if the link is cut. */
import { expect, it } from 'vitest';
import type { AssumptionTracker } from '../../../../../shared/checkers/observer/assumption-tracker.ts';
import { trackCuts } from '../../../../../shared/checkers/observer/cuts.ts';
import { nodeId } from '../../../../../shared/protocol.ts';
import type { TrueTime } from '../../../../../shared/time.ts';

it('names no cut at the start of a run, and finds a cut in either direction', () => {
  const cuts = trackCuts({ cluster: { name: (id: number) => `p${id}` }, limits: { aftermath: 2e6 } } as unknown as AssumptionTracker);
  const link = [nodeId(1), nodeId(2), 1e6 as TrueTime] as const;
  expect(cuts.between(...link)).toBe('');
  cuts.on['link.shaped']?.({ node: 2, verb: 'partition', to: [1], lasts: null, trueUs: 0 } as never);
  expect([cuts.towards(...link), cuts.between(...link)]).toEqual(['', ': the link from p2 to p1 is cut']);
});
