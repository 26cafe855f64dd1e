/** Compares the `--json` output of a command line with every record that has it. */
import { runStandalone } from './cli.ts';
import { assertNothingMissing, missingFrom, recordsOf } from './records.ts';

export function assertHasRecordedKeys(line, keys, notes) {
  for (const { file, recorded } of recordsOf('jsonKeys'))
    assertNothingMissing(file, missingFrom(keys, recorded[line] ?? [], `${line}: `), notes);
}

/** For a command line that needs no cluster. */
export async function assertKeepsJsonKeys(line) {
  const { keys, note } = await runStandalone(line);
  assertHasRecordedKeys(line, keys, [note]);
}
