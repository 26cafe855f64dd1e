/** The published JSON Schema and the reference page follow the real schema. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { scenarioFileSchema } from '../../../../shared/scenarios/file/fields.ts';
import { jsonSchemaOf } from '../../../../shared/scenarios/file/json-schema.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';

const reference = (name) => new URL(`../../../../docs/reference/${name}`, import.meta.url);
const schema = jsonSchemaOf(scenarioFileSchema);

it('publishes the current JSON Schema', () => {
  const published = JSON.parse(readFileSync(reference('scenario.schema.json'), 'utf8'));
  expect(published, 'Run: npm run generate').toEqual(schema);
});

it('documents every field', () => {
  const keysIn = (value) =>
    typeof value === 'object' && value
      ? [...Object.keys(value.properties ?? {}), ...Object.values(value).flatMap(keysIn)]
      : [];
  const page = readFileSync(reference('scenarios.md'), 'utf8');
  expect(keysIn(schema)).toContain('idlePause');
  expect(keysIn(schema).filter((key) => !new RegExp(`[\`.]${key}[\`.]`).test(page))).toEqual([]);
});

it.each(['seed', 'loss'])('the reader accepts %s within the published limits, and not beyond them', (key) => {
  const { minimum, maximum } = schema.properties[key];
  const isAccepted = (value) => readScenario({ lockstep: 5, name: 'x', [key]: value }).ok;
  expect([minimum - 1, minimum, maximum, maximum + 1].map(isAccepted)).toEqual([false, true, true, false]);
});
