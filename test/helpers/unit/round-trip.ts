/** Reads scenario files from text, for tests. */
import { readScenarioSource } from '../../../shared/scenarios/file/source.ts';
import { writeScenario } from '../../../shared/scenarios/file/writer.ts';

export function readText(text) {
  const read = readScenarioSource(new TextEncoder().encode(text), 'mine.yaml');
  if (!read.ok) throw new Error(read.error);
  return read.scenario;
}

export const writeAndRead = (scenario) => readText(writeScenario(scenario));
