import { it } from 'vitest';
import { expectTrueRecord, mixedRun } from '../../../helpers/swarm/record-oracle.ts';
import { swarm } from '../../../helpers/swarm/swarm.ts';

it('records runs with mixed faults truly', () => {
  swarm(10, (seed) => expectTrueRecord(mixedRun(seed)), 'of-the-day');
});
