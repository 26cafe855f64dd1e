/** Reads a scenario file from disk. */
import { maxScenarioBytes, readScenarioSource } from '../../../shared/scenarios/file/source.ts';
import type { Scenario } from '../../../shared/scenarios/scenario.ts';
import { reasonOf, usageFailure } from '../../common/cli/failure.ts';
import { readStart } from '../../common/user-files/input.ts';

/** Throws a usage failure that lists the mistakes, one on each line. */
export function readScenarioFile(path: string): Scenario {
  const read = readScenarioSource(readBytes(path), path);
  if (!read.ok) throw usageFailure(read.error);
  return read.scenario;
}

/** One more byte shows that the file is too large. */
function readBytes(path: string): Uint8Array {
  try {
    return readStart(path, maxScenarioBytes + 1);
  } catch (error) {
    throw usageFailure(`${path} cannot be read: ${reasonOf(error)}`);
  }
}
