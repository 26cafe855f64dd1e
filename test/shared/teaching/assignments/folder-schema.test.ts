/** The published JSON Schema and the reference page follow the real schema of an assignment. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { jsonSchemaOf } from '../../../../shared/scenarios/file/json-schema.ts';
import { assignmentFileSchema } from '../../../../shared/teaching/assignments/folder/fields.ts';
import { readAssignmentFolder } from '../../../../shared/teaching/assignments/folder/reader.ts';
import { assignmentLimits } from '../../../../shared/teaching/assignments/limits.ts';
import { builtInStages } from '../../../../shared/teaching/assignments/stages/built-in.ts';
import { checksByInvariant } from '../../../../shared/teaching/assignments/stages/checks.ts';

const docs = (name) => new URL(`../../../../docs/${name}`, import.meta.url);
const read = (name) => readFileSync(docs(name), 'utf8');
const schema = jsonSchemaOf(assignmentFileSchema);

it('publishes the current JSON Schema', () => {
  const published = JSON.parse(read('reference/assignment.schema.json'));
  expect(published, 'Run: npm run generate').toEqual(schema);
});

it('documents every field and invariant', () => {
  const keysIn = (value) =>
    typeof value === 'object' && value
      ? [...Object.keys(value.properties ?? {}), ...Object.values(value).flatMap(keysIn)]
      : [];
  const names = [...keysIn(schema), ...Object.values(checksByInvariant).flatMap(Object.keys)];
  const page = read('reference/assignment-folders.md');
  expect(names).toEqual(expect.arrayContaining(['drift', 'per', 'election.terms']));
  expect(names.filter((name) => !new RegExp(`[\`.]${name}[\`.]`).test(page))).toEqual([]);
});

it('names every built-in stage in the reference', () => {
  const page = read('reference/assignments.md');
  const parts = [...builtInStages.keys()].flatMap((name) => name.split('/'));
  expect(parts.filter((part) => !page.includes(`\`${part}\``))).toEqual([]);
});

it('accepts the assignment on the page for lecturers, and the lines of a timeline in the reference', () => {
  const page = read('lecturers.md');
  const errorOf = (text) => readAssignmentFolder(new Map([['assignment.yaml', text]])).error;
  expect(errorOf(/```yaml\n(.*?)```/s.exec(page)[1])).toBeUndefined();
  const lines = read('reference/assignment-folders.md').match(/(?<=`)\d+s [a-z]+ [^`]+/g);
  expect(lines.length).toBeGreaterThan(5);
  for (const line of lines) {
    const isLogical = /local|send|recall/.test(line);
    const workload = isLogical ? 'logical' : line.includes('enter') ? 'mutex' : 'election';
    const stages = [{ name: 'one', scenario: { timeline: [line] }, ...(isLogical && { check: 'logical.vector' }) }];
    expect(
      errorOf(JSON.stringify({ 'lockstep-assignment': isLogical ? 2 : 1, name: 'lab', workload, stages })),
    ).toBeUndefined();
  }
});

it('lists every limit in the table of formats', () => {
  const rows = read('reference/formats.md')
    .match(/^\| (?:assignment folder|stage of an assignment) .*/gm)
    .join();
  const { span, ...counts } = assignmentLimits;
  expect(rows).toContain(`${span / 60e6} minutes`);
  for (const limit of Object.values(counts)) expect(rows).toContain(` ${limit.toLocaleString('en')} `);
});
