/**
 * `npm run test:fuzz -- --seconds 600 --members 5 --seed 7`: besieges a cluster for so long, and exits 1 if it did not withstand.
 * `--frames 20000` sets a number of frames instead of a time.
 */
import { parseArgs } from 'node:util';
import { besiege } from './siege.ts';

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
console.log(`a siege of ${values.frames === undefined ? `${values.seconds} s` : `${values.frames} frames`}, ${members} members, --seed ${seed}`);
// Half of the time the device attacks alone, and half of it the member too.
const phase = values.frames === undefined ? { seconds: Number(values.seconds) / 2 } : { frames: Number(values.frames) / 2 };
const { deaths, memory, bugs, leaders, goesOn, ...rest } = await besiege({ members, phase, seed, say: console.log });
console.log({ ...rest, memory, leaders, goesOn, bugs, deaths });
const withstood = deaths.length === 0 && bugs.length === 0 && goesOn && new Set(leaders).size === 1;
console.log(withstood ? 'the cluster withstood' : 'the cluster did not withstand');
process.exit(withstood ? 0 : 1);
