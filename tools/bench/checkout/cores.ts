/**
 * Measures the wall time of the commands that use all cores, and checks that their output does not depend on the number
 * of cores.
 */
import { Failure } from '../../../services/common/cli/failure.ts';
import { runCommand } from './checkout.ts';
import type { Measurement } from './measurement.ts';

interface Workload {
  readonly name: string;
  readonly args: string;
  readonly quickArgs: string;
}

const workloads: readonly Workload[] = [
  { name: 'mutants', args: '', quickArgs: '--of ledger' },
  {
    name: 'compare',
    args: '--election bully,ring,chang-roberts,hirschberg-sinclair --for 20min',
    quickArgs: '--election bully,ring',
  },
  { name: 'simulate', args: '--mutex ricart-agrawala --runs 1000', quickArgs: '--mutex ricart-agrawala --runs 2' },
];

const oneCoreArgs = ['--jobs', '1'];
const onOneCore = (name: string): string => `${name}, one core`;

export const cores: Measurement = {
  title: 'wall time of the commands that use all cores',
  rounds: 2,
  quotients: workloads.map(({ name }) => ({
    name: `${name}, one core / all cores`,
    numerator: onOneCore(name),
    denominator: name,
  })),
  async measure({ turns, quick, note }) {
    for (const { name, args: fullArgs, quickArgs } of workloads) {
      const args = `${name} ${quick ? quickArgs : fullArgs}`.trim().split(' ');
      const outputs = new Set<string>();
      for (const { side, checkout, show, record } of turns()) {
        const variants = [
          { figure: name, args },
          ...(side === 'this' ? [{ figure: onOneCore(name), args: [...args, ...oneCoreArgs] }] : []),
        ];
        for (const variant of variants) {
          show(variant.figure);
          const { seconds, stdout } = await runCommand(checkout, variant.args);
          record(variant.figure, 's', seconds);
          if (side === 'this') outputs.add(stdout);
        }
      }
      if (outputs.size > 1)
        throw new Failure(
          `lockstep ${args.join(' ')} did not print the same bytes in every run, on one core and on all cores`,
        );
      note(`same bytes on one core and on all cores: lockstep ${args.join(' ')}`);
    }
  },
};
