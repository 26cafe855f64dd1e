/**
 * Tunes V8 for a short job that runs much different code. V8 optimises code and collects garbage on helper threads, separately for each of our
 * threads. If the job uses every core, its slowest optimiser and its parallel collection cost more time than they save.
 */
import { setFlagsFromString } from 'node:v8';

const features = ['turbofan', 'parallel-scavenge'];

/**
 * Returns a function that restores the defaults. Call this only after every thread has loaded its modules, because the compile cache is valid only
 * for the flags with which it was filled.
 */
export function reduceWarmUp(): () => void {
  // V8 prints an error for a flag that it does not know, and other versions may have other flags.
  const known = process.versions.node.startsWith('24.') ? features : [];
  for (const feature of known) setFlagsFromString(`--no-${feature}`);
  return () => {
    for (const feature of known) setFlagsFromString(`--${feature}`);
  };
}
