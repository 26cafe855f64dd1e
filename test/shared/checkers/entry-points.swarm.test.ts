/** `run`, `replay` and the web UI give the same verdicts for random clusters. */
import { expect, it } from 'vitest';
import { randomCluster } from '../../../shared/simulation/simulator/random-cluster.ts';
import { verdictsAtEntryPoints } from '../../helpers/sim/entry-points.ts';
import { swarm } from '../../helpers/swarm/swarm.ts';

it('run, replay and the web UI agree', { timeout: 0 }, () => {
  swarm(
    4,
    (seed) => {
      const { run, replay, web } = verdictsAtEntryPoints(randomCluster(seed));
      expect({ replay, web }).toEqual({ replay: run, web: run });
    },
    'of-the-day',
    15,
  );
});
