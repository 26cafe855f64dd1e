/**
 * A scenario file as part of an experiment (a run that is simulated in the browser). A URL and a saved run store the
 * text of the file. The worker cannot load the parser for scenario files, so the main thread parses the text and adds
 * the result as plain data.
 */
import { type Expected, expectationsOf } from '../../../../../shared/scenarios/expectations.ts';
import type { Scenario } from '../../../../../shared/scenarios/scenario.ts';

export interface FileScenario {
  /** The text of the file. */
  readonly file: string;
  readonly parsed?: { readonly scenario: Scenario; readonly expected: Expected };
}

export const isFileScenario = (scenario: unknown): scenario is FileScenario =>
  typeof scenario === 'object' && scenario !== null && 'file' in scenario;

/** Returns the scenario, or an error message. */
export const scenarioOfFile = ({ parsed }: FileScenario): Scenario | string =>
  parsed === undefined
    ? 'the scenario file of this run has not been read'
    : { ...parsed.scenario, expectations: expectationsOf(parsed.expected) };

/** Returns the run without the parsed scenario. This is the form in which a run is stored. */
export const withoutParsedFile = <R extends { readonly scenario: unknown }>(run: R): R =>
  isFileScenario(run.scenario) ? { ...run, scenario: { file: run.scenario.file } } : run;
