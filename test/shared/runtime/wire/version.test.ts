/** The recorded schemas. After a change without a new wire version, nodes that misread each other would connect. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { currentSchemas, shape } from '../../../helpers/wire-record.ts';

describe('a wire version', () => {
  it('matches its record', () => {
    expect(currentSchemas(), 'A message or an event has changed. Run: npm run generate').toBe(
      readFileSync(new URL('../../../golden/wire.txt', import.meta.url), 'utf8'),
    );
  });

  it('differs if a field is added, made optional, or given other limits', () => {
    const before = z.object({ a: z.int() });
    for (const after of [
      z.object({ a: z.int(), b: z.int().optional() }),
      z.object({ a: z.int().optional() }),
      z.object({ a: z.int().max(5) }),
    ])
      expect(shape(after)).not.toBe(shape(before));
  });
});
