import { expect, it } from 'vitest';
import { rewordClocks, rewordWaits } from '../../../../services/web/text/page-wording.ts';
import { explainWaits } from '../../../../shared/monitor/frames/waits.ts';
import { describeInFull } from '../../../../shared/runtime/sentences/clock-agreement.ts';
import { plain } from '../../../helpers/sim/stories.ts';

const waitOf = (node) => ({ node, message: 'REPLY', from: ['c'] });

it.each([
  [['a'], 'down', 'a is waiting for REPLY from c, which is down.', 'c restarts'],
  [['a', 'b'], 'paused', 'a and b are waiting for REPLY from c, which is paused.', 'c can answer again'],
])('rewords the wait of %j for a node that is %s', (nodes, state, first, end) => {
  const obstacle = { until: 'restart', nodes: ['c'], state, isCertain: true };
  const lock = { waits: nodes.map(waitOf), obstacle, absent: [{ node: 'c', state }] };
  expect(explainWaits(lock).map(rewordWaits)).toEqual([
    first,
    `There is no timeout. The wait will end only when ${end}.`,
  ]);
});

it('rewords clocks that converge, and keeps their numbers', () => {
  const agreement = { kind: 'converging', spreadUs: 240_000, node: 'a', from: 'b', distanceUs: 200_000, neededUs: 4e6 };
  expect(plain(rewordClocks(describeInFull(agreement)))).toBe(
    'The clocks are converging: 240 ms apart. a is still 200 ms from b’s clock. The correction will take another 4 s.',
  );
});
