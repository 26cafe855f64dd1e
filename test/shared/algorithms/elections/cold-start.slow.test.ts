/**
 * A cluster starts on an overloaded machine. Its nodes start one after another and stall repeatedly, for a tenth of a
 * second or for more than a second. Their outgoing messages stall with them. No node crashes, so the highest node
 * should soon become leader and stay leader.
 */
import { expect, it } from 'vitest';
import { formatTerm } from '../../../../shared/core/protocol.ts';
import { between, type Random, stream } from '../../../../shared/core/random.ts';
import { type Duration, microseconds, milliseconds, seconds, sum } from '../../../../shared/core/time.ts';
import { ElectionCluster } from '../../../helpers/sim/election-cluster.ts';

/** The mean time that a node runs between stalls, and the mean length of a stall. */
interface Load {
  readonly runs: Duration;
  readonly stalls: Duration;
  /** One stall in this many is longer, up to `longest`. */
  readonly rare: number;
  readonly longest: Duration;
}
const starting: Load = { runs: milliseconds(150), stalls: milliseconds(100), rare: 25, longest: milliseconds(1_500) };
const running: Load = { runs: milliseconds(400), stalls: milliseconds(40), rare: 100, longest: milliseconds(600) };
const startedBy = seconds(10);
const minute = seconds(60);

const exponential = (random: Random, mean: Duration): Duration => microseconds(-Math.log(1 - random()) * mean);
const stallDuration = (random: Random, { stalls, rare, longest }: Load): Duration =>
  random() < 1 / rare ? microseconds(between(random, stalls, longest)) : exponential(random, stalls);

function coldStart(seed: number): ElectionCluster {
  const random = stream(seed, 'load');
  const cluster = new ElectionCluster({ seed, size: 5, down: [1, 2, 3, 4, 5], delayedBySender: true });
  for (const id of cluster.ids) {
    const process = cluster.process(id);
    const scheduleStall = (at: Duration): void => {
      const load = at < startedBy ? starting : running;
      const from = sum(at, exponential(random, load.runs));
      const to = sum(from, stallDuration(random, load));
      cluster.at(from, () => process.pause());
      cluster.at(to, () => {
        process.resume();
        scheduleStall(to);
      });
    };
    const start = microseconds(between(random, 0, seconds(5)));
    cluster.at(start, () => {
      process.start();
      scheduleStall(start);
    });
  }
  return cluster.run(sum(startedBy, seconds(2), minute));
}

it('a cold start on a busy machine takes at most two terms, and the leader does not change in the next minute', () => {
  for (let seed = 1; seed <= 10; seed++) {
    const cluster = coldStart(seed);
    const won = cluster.events('election.elected').filter((e) => e.leader === e.node);
    const termStarts = new Map(won.toReversed().map((e) => [formatTerm(e.term), e.trueUs / 1e6]));
    const context = `seed ${seed}: led since ${[...termStarts].map(([term, at]) => `${at.toFixed(1)} s (${term})`).join(', ')}`;
    expect(termStarts.size, context).toBeLessThanOrEqual(2);
    expect(Math.max(...termStarts.values()), context).toBeLessThan((startedBy + seconds(2)) / 1e6);
    expect(cluster.leaders(), context).toEqual([5]);
  }
});
