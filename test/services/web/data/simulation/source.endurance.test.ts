/** Random sequences of the page's commands, on its simulated cluster and on real processes. */
import { expect, it, onTestFinished } from 'vitest';
import { homeExperiment } from '../../../../../services/web/data/simulation/experiment/home.ts';
import { shareOfDay } from '../../../../../tools/suites/long/date.ts';
import { startLab } from '../../../../helpers/browser/lab.ts';
import { moveNames, playSequence } from '../../../../helpers/commands/sequences.ts';
import { openSimulated } from '../../../../helpers/commands/simulated-page.ts';

const length = 12;
const timeout = 1_800_000;
const seeds = Array.from({ length: Number(process.env.SEEDS ?? 20) }, (_, i) => i + 1);

it('gives every command its documented meaning in the simulator', { timeout }, async () => {
  const made = new Set<string>();
  for (const seed of seeds)
    for (const name of await playSequence(await openSimulated(homeExperiment), seed, length)) made.add(name);
  expect([...made].sort()).toEqual(moveNames.toSorted());
});

it.each(shareOfDay([1, 2, 3, 4]))(
  'gives the same answers and states on real processes: seed %i',
  { timeout },
  async (seed) => {
    const lab = await startLab();
    onTestFinished(lab.stop);
    await playSequence(
      {
        send: (...commands) => Promise.all(commands.map(lab.send)),
        state: lab.state,
        wait: (seconds) => new Promise((resolve) => setTimeout(resolve, 1_000 * seconds)),
      },
      seed,
      length,
    );
  },
);
