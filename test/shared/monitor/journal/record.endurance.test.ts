import { it } from 'vitest';
import { expectTrueRecord, mixedRun } from '../../../helpers/swarm/record-oracle.ts';

const seeds = Array.from({ length: 500 }, (_, i) => i + 1);

it.each(seeds)('records a run with mixed faults truly: seed %i', (seed) => expectTrueRecord(mixedRun(seed)));
