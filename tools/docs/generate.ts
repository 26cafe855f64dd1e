/**
 * `npm run generate`: brings the generated files up to date. It leaves the golden transcripts alone, because they must
 * show a change of behaviour.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { electionNames } from '../../shared/algorithms/elections/index.ts';
import { lockNames } from '../../shared/algorithms/locks/index.ts';

const read = (file: string): string => readFileSync(file, 'utf8');

function runNode(...args: readonly string[]): void {
  const { status } = spawnSync(process.execPath, args, { stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}

/**
 * Adds the missing algorithms to a family's list of messages or mutants, and returns its path. These lists are apart
 * from `index.ts`, so that the simulator loads neither the schema library nor the mutants.
 */
function completeList(family: string, names: readonly string[], list: 'messages' | 'mutants'): string {
  const file = `shared/algorithms/${family}/${list}.ts`;
  let text = read(file);
  for (const name of names.filter((each) => !text.includes(`'./${each}/${list}.ts'`))) {
    const source = `shared/algorithms/${family}/${name}/${list}.ts`;
    if (!existsSync(source)) throw new Error(`The algorithm ${name} needs the file ${source}.`);
    const alias = name.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase());
    text = text.replace(/^import .* from '\.\//m, `import { ${list} as ${alias} } from './${name}/${list}.ts';\n$&`);
    text =
      list === 'messages'
        ? text.replace(/^ {2}'program\./m, `  ...${alias},\n$&`)
        : text.replace(/^};/m, `  ${alias === name ? name : `'${name}': ${alias}`},\n$&`);
  }
  writeFileSync(file, text);
  return file;
}

/** Records changed schemas, and gives them the next wire version. */
async function recordWire(): Promise<void> {
  const schemas = (await import('../../test/helpers/wire-record.ts')).currentSchemas();
  if (read('test/golden/wire.txt') === schemas) return;
  writeFileSync('test/golden/wire.txt', schemas);
  const file = 'shared/runtime/wire/version.ts';
  writeFileSync(
    file,
    read(file).replace(/(?<=wireVersion = )\d+/, (version) => `${Number(version) + 1}`),
  );
  console.log(`The messages or events have changed, so ${file} has the next version.`);
}

/** Returns the paths of the JSON Schemas. */
async function writeJsonSchemas(): Promise<readonly string[]> {
  const { jsonSchemaOf } = await import('../../shared/scenarios/file/json-schema.ts');
  const { scenarioFileSchema } = await import('../../shared/scenarios/file/fields.ts');
  const { assignmentFileSchema } = await import('../../shared/teaching/assignments/folder/fields.ts');
  const files = {
    'docs/reference/scenario.schema.json': scenarioFileSchema,
    'docs/reference/assignment.schema.json': assignmentFileSchema,
  };
  for (const [file, schema] of Object.entries(files)) writeFileSync(file, JSON.stringify(jsonSchemaOf(schema)));
  return Object.keys(files);
}

// The later steps load these lists, and therefore import their sources only when they run.
const lists = (['messages', 'mutants'] as const).flatMap((list) => [
  completeList('elections', electionNames, list),
  completeList('locks', lockNames, list),
]);
await recordWire();
const jsonSchemas = await writeJsonSchemas();
runNode(
  'node_modules/@biomejs/biome/bin/biome',
  'check',
  '--write',
  '--linter-enabled=false',
  ...lists,
  ...jsonSchemas,
);
runNode('grafana/build/main.ts');
const docs = ['command-summaries', 'tables', 'chapters'].map((name) => `test/docs/${name}.test.ts`);
runNode('node_modules/vitest/vitest.mjs', 'run', '--project', 'unit', ...docs, '--update');
