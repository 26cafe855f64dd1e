/**
 * Tunes V8 for a short job that runs much different code. V8 optimises code and collects garbage on helper threads, separately for each of our
 * threads. If the job uses every core, its slowest optimiser and its parallel collection cost more time than they save.
 */
import { setV8Flags } from '../../common/v8-flags.ts';

const features = ['turbofan', 'parallel-scavenge'];

/** Returns a function that restores the defaults. Call this only after every thread has loaded its modules. */
export function reduceWarmUp(): () => void {
  setV8Flags(features.map((feature) => `--no-${feature}`));
  return () => setV8Flags(features.map((feature) => `--${feature}`));
}
