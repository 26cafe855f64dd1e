import { expect, it } from 'vitest';
import { recordReplays } from '../../../../helpers/sim/replays.ts';

it('takes the recorded steps after crashes, partitions and faults of the clocks', () =>
  expect(recordReplays('cristian', [{ discipline: 'strip' }, { discipline: 'offset' }])).toMatchFileSnapshot(
    '../../../../golden/replays/cristian.txt',
  ));
