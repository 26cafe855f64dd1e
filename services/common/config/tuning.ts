/** TUNING: what scenarios change about the clock rules, as JSON. Times are in microseconds and rates in parts per million, as in the library. */

import { z } from 'zod';
import { parseJson } from '../../../shared/formats/json.ts';
import { clockRules } from '../../../shared/scenario/file/fields.ts';
import type { Tuning } from '../../../shared/tuning.ts';

const schema = z.strictObject(clockRules(z.int().min(0).max(3_600_000_000)));

type Tuned = Pick<Tuning, 'cristian' | 'berkeley'>;

export const tuning = z
  .string()
  .max(4_096)
  .transform((text, context): Tuned => {
    const parsed = schema.safeParse(parseJson(text));
    if (parsed.success) return parsed.data as Tuned;
    context.addIssue('no tuning');
    return {};
  });
