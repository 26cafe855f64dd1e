/**
 * Parses TUNING, the JSON with which a scenario overrides clock algorithm settings. Times are in microseconds and rates
 * in parts per million.
 */

import { z } from 'zod';
import { parseJson } from '../../../shared/core/json.ts';
import type { Tuning } from '../../../shared/runtime/tuning.ts';
import { clockSettingsSchemas } from '../../../shared/scenarios/file/fields.ts';

const time = z.int().min(0).max(3_600_000_000);
const schema = z.strictObject(clockSettingsSchemas(time, time.positive()));

type ClockTuning = Pick<Tuning, 'cristian' | 'berkeley'>;

export const tuning = z
  .string()
  .max(4_096)
  .transform((text, context): ClockTuning => {
    const parsed = schema.safeParse(parseJson(text));
    if (parsed.success) return parsed.data as ClockTuning;
    context.addIssue('invalid tuning');
    return {};
  });
