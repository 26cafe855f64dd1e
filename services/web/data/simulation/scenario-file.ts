/**
 * Opens scenario files, and shared runs that contain a scenario file. The module that parses these files is loaded only
 * when it is needed.
 */
import { isFileScenario } from './experiment/file-scenario.ts';
import type { SharedRunResult } from './experiment/shared-run.ts';

const loadReader = (): Promise<typeof import('./experiment/scenario-file-reader.ts')> =>
  import('./experiment/scenario-file-reader.ts');

/** The key `lockstep` at the start of a line of YAML, or in a JSON object. */
const versionKey = /(?:^|[{,])[ \t]*["']?lockstep["']?[ \t]*:/im;
const searchedLength = 65_536;

/**
 * `text` is the decoded `bytes`. Returns `undefined` if the file is not a scenario file at all: it may be a history.
 */
export async function openScenarioFile(
  bytes: Uint8Array,
  text: string,
  name: string,
): Promise<SharedRunResult | undefined> {
  const isScenario = /\.ya?ml$/i.test(name) || versionKey.test(text.slice(0, searchedLength));
  return isScenario ? (await loadReader()).readScenarioRun(bytes, name) : undefined;
}

/**
 * If a run from a URL or a saved run contains a scenario file, parses that file. Only the file's text is trusted, not a
 * stored parse result.
 */
export async function withParsedFile(read: SharedRunResult): Promise<SharedRunResult> {
  if (!read.ok || !isFileScenario(read.shared.scenario)) return read;
  const bytes = new TextEncoder().encode(read.shared.scenario.file);
  const reader = await loadReader().catch(() => undefined);
  if (reader === undefined)
    return { ok: false, error: 'The reader of scenario files could not be loaded. Try again, or reload the page.' };
  const file = reader.readScenarioRun(bytes, 'The scenario of this run');
  return file.ok ? { ok: true, shared: { ...read.shared, scenario: file.shared.scenario } } : file;
}
