/** The limit on the size of a `simulate` experiment. */
import { usageFailure } from '../failure.ts';
import { maxSteps } from '../runner/simulated.ts';

/** Throws a usage error if `steps` is beyond the limit. `flags` names the options that set the size. */
export function checkSize(steps: number, flags: string): void {
  const millions = (count: number): string => `${Math.ceil(count / 1e6).toLocaleString('en')} million`;
  if (steps > maxSteps)
    throw usageFailure(
      `this experiment is too large: it takes about ${millions(steps)} steps, and the limit is ${millions(maxSteps)}; lower ${flags}`,
    );
}
