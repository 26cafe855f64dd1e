/** Reads a scenario file from disk. */
import { closeSync, openSync, readSync } from 'node:fs';
import { maxScenarioBytes, readScenarioSource } from '../../../shared/scenario/file/source.ts';
import type { Scenario } from '../../../shared/scenario/scenario.ts';
import { reasonOf, usageFailure } from '../failure.ts';

/** Throws a usage failure that lists the mistakes, one on each line. */
export function readScenarioFile(path: string): Scenario {
  const read = readScenarioSource(readBytes(path), path);
  if (!read.ok) throw usageFailure(read.error);
  return read.scenario;
}

/** Reads at most one byte more than `maxScenarioBytes`, even if the file is a pipe or a device that never ends. */
function readBytes(path: string): Uint8Array {
  const buffer = new Uint8Array(maxScenarioBytes + 1);
  let length = 0;
  try {
    const descriptor = openSync(path, 'r');
    try {
      for (let count = 1; count > 0 && length < buffer.length; length += count)
        count = readSync(descriptor, buffer, length, buffer.length - length, null);
    } finally {
      closeSync(descriptor);
    }
  } catch (error) {
    throw usageFailure(`${path} cannot be read: ${reasonOf(error)}`);
  }
  return buffer.subarray(0, length);
}
