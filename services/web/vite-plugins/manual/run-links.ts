/** Finds what the `run` and `compare` commands of a chapter show. */
import { parseArgs } from 'node:util';
import { parseDuration } from '../../../../shared/core/time.ts';
import { formatTranscript } from '../../../../shared/formats/transcript.ts';
import { compressForUrl } from '../../../../shared/formats/url-data.ts';
import { savedRunFormat } from '../../../../shared/formats/version.ts';
import { choices } from '../../../../shared/runtime/node/switch-arguments.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { defaultNodes } from '../../../../shared/scenarios/default-cluster.ts';
import { readScenarioSource } from '../../../../shared/scenarios/file/source.ts';
import { writeScenario } from '../../../../shared/scenarios/file/writer.ts';
import { namesOf, type Scenario } from '../../../../shared/scenarios/scenario.ts';
import { comparisonDefaults, createComparisonScenario } from '../../../../shared/simulation/report/comparison.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';

export type RunLink =
  /** The fragment of a URL of the web UI. */
  | { readonly is: 'scenario' | 'comparison'; readonly fragment: string }
  /** No view has all events with their timestamps, so a transcript is a page of its own. */
  | { readonly is: 'transcript'; readonly name: string; readonly text: string };

export const isRunCommand = (text: string): boolean => /^npx lockstep (?:run|compare) /.test(text);

/** Writes a shared URL, which docs/reference/formats.md describes. */
const fragmentOf = async (run: object): Promise<string> =>
  `#run=${savedRunFormat.version}.${await compressForUrl(JSON.stringify({ ...run, edits: [] }))}&view=lab`;

function readSeed(text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new Error(`${text} is no seed`);
  return Number(text);
}

/** A file must have the name of its scenario. */
function findScenario(name: string, files: readonly string[]): { scenario: Scenario; stored: unknown } {
  const builtIn = scenarios.find((scenario) => scenario.name === name);
  if (builtIn !== undefined) return { scenario: builtIn, stored: name };
  for (const file of files) {
    const read = readScenarioSource(new TextEncoder().encode(file), name);
    if (read.ok && `${read.scenario.name}.yaml` === name) return { scenario: read.scenario, stored: { file } };
  }
  throw new Error(`${name} is neither built in nor a valid scenario file of this chapter`);
}

async function linkRun(args: string[], files: readonly string[]): Promise<RunLink> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: { seed: { type: 'string' }, transcript: { type: 'boolean' }, stamps: { type: 'boolean' } },
  });
  const { scenario, stored } = findScenario(positionals.join(' '), files);
  const seed = values.seed === undefined ? scenario.seed : readSeed(values.seed);
  const { transcript = false, stamps = false } = values;
  if (!transcript && !stamps) return { is: 'scenario', fragment: await fragmentOf({ scenario: stored, seed }) };
  const { history, from } = runScenario(scenario, seed);
  const text = formatTranscript(history, namesOf(scenario), from, { stamps }).join('\n');
  return { is: 'transcript', name: `${scenario.name}-${seed}${stamps ? '-stamps' : ''}`, text };
}

async function linkComparison(args: string[]): Promise<RunLink> {
  const text = { type: 'string' } as const;
  const { values } = parseArgs({ args, options: { election: text, mutex: text, seed: text, for: text } });
  const setting = values.mutex === undefined ? 'election' : 'mutex';
  const names = [values.election ?? [], values.mutex ?? []].flat().flatMap((list) => list.split(','));
  const known: readonly string[] = choices[setting];
  if (names.length !== 2 || !names.every((name) => known.includes(name)))
    throw new Error('the web UI compares two elections or two locks');
  const seed = values.seed === undefined ? comparisonDefaults.seed : readSeed(values.seed);
  const span = values.for === undefined ? comparisonDefaults.for : parseDuration(values.for);
  if (span === undefined) throw new Error(`${values.for} is no duration`);
  const file = writeScenario(createComparisonScenario(defaultNodes, { for: span, seed }));
  const first = await fragmentOf({ scenario: { file }, seed, instead: { [setting]: names[0] } });
  return { is: 'comparison', fragment: `${first}&compare=${setting}.${names[1]}` };
}

/** `files` are the scenario files that the chapter writes out. Throws if a link would show anything else than the command. */
export async function findRun(command: string, files: readonly string[]): Promise<RunLink> {
  const [, , verb, ...args] = command.replaceAll('"', '').split(/\s+/);
  try {
    return await (verb === 'run' ? linkRun(args, files) : linkComparison(args));
  } catch (cause) {
    throw new Error(`The web UI cannot show "${command}": ${(cause as Error).message}`);
  }
}
