/**
 * `npm run test:suite -- fuzz --seconds 600 --members 5 --seed 7` fuzzes a cluster for that long, and exits with 1 if the
 * cluster fails. `--frames 20000` sets a number of frames instead of a time.
 */
import { parseArgs } from 'node:util';
import { fuzzCluster } from '../../test/helpers/fuzz/fuzz-cluster.ts';

const { values } = parseArgs({
  options: {
    seconds: { type: 'string', default: '600' },
    frames: { type: 'string' },
    members: { type: 'string', default: '5' },
    seed: { type: 'string', default: `${Date.now() % 1e6}` },
  },
});
for (const [name, value] of Object.entries(values)) {
  if ((name === 'seed' ? /^\d+$/ : /^[1-9]\d*$/).test(value)) continue;
  console.error(`--${name} ${value}: expected a ${name === 'seed' ? '' : 'positive '}whole number`);
  process.exit(2);
}
const [members, seed] = [Number(values.members), Number(values.seed)];
console.log(
  `fuzzing for ${values.frames === undefined ? `${values.seconds} s` : `${values.frames} frames`}, ${members} members, --seed ${seed}`,
);
// The device sends alone for the first half. The member joins it for the second half.
const phase =
  values.frames === undefined ? { seconds: Number(values.seconds) / 2 } : { frames: Number(values.frames) / 2 };
const { deaths, memory, bugs, leaders, makesProgress, ...rest } = await fuzzCluster({
  members,
  phase,
  seed,
  log: console.log,
});
console.log({ ...rest, memory, leaders, makesProgress, bugs, deaths });
const survived = deaths.length === 0 && bugs.length === 0 && makesProgress && new Set(leaders).size === 1;
console.log(survived ? 'the cluster survived' : 'the cluster failed');
process.exit(survived ? 0 : 1);
