/** Writes the files of a failure: its scenario, its history, its diagram, and the input of each process. */
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeHistory } from '../../../shared/simulation/formats/history.ts';
import { scenarioRunRecord } from '../../../shared/simulation/formats/run-record.ts';
import { writeScenario } from '../../../shared/simulation/scenario/file/writer.ts';
import { failureDiagramSvg } from '../../../shared/teaching/assignments/diagram.ts';
import type { Failure, ProcessInput } from '../../../shared/teaching/assignments/types.ts';
import { removeFile } from '../../common/held-files.ts';
import { version } from '../../common/package.ts';
import { quoteArgument } from '../../common/program/command.ts';
import { adaptCommands } from '../invocation.ts';
import { createRealFolder, locateReportFolder } from './report-file.ts';

/** Paths, relative to the current folder unless the user gave an absolute one. */
export interface FailureFiles {
  readonly folder: string;
  readonly scenario: string;
  readonly history: string;
  readonly diagram: string;
  readonly inputs: readonly string[];
  /** The input of the process that the failure is about. */
  readonly suspectInput: string | undefined;
}

const inputFileName = ({ node, start }: ProcessInput): string =>
  `input-n${node}${start === 1 ? '' : `-start${start}`}.jsonl`;
const inputFilePattern = /^input-n\d+(?:-start\d+)?\.jsonl$/;

/**
 * Replaces the files of an earlier failure in the same stage of the assignment, and leaves all other files alone.
 * `realParent` is the real path that `parent` had before the program ran: no link of the program is followed.
 */
export function writeFailureFiles(
  failure: Failure,
  parent: string,
  realParent = locateReportFolder(parent, process.cwd()),
): FailureFiles {
  const { trial, scenario, run, inputs, nodes } = failure;
  const stageName = `${trial.assignment}-${trial.stage.replaceAll(/\W+/g, '-')}`;
  const folder = join(parent, stageName);
  const realFolder = join(realParent, stageName);
  createRealFolder(realFolder);
  for (const name of readdirSync(realFolder)) if (inputFilePattern.test(name)) removeFile(join(realFolder, name));
  const write = (name: string, text: string): string => {
    removeFile(join(realFolder, name));
    writeFileSync(join(realFolder, name), text.endsWith('\n') ? text : `${text}\n`, { flag: 'wx' });
    return join(folder, name);
  };
  const suspect = inputs.findLast(({ node }) => node === nodes[0]) ?? inputs[0];
  const record = scenarioRunRecord(
    run,
    { expectations: [] },
    { release: version, runtime: 'simulator', seed: scenario.seed },
  );
  return {
    folder,
    scenario: write(
      'scenario.yaml',
      writeScenario(scenario, [
        adaptCommands(
          `Run this scenario with your program: npx lockstep run ${quoteArgument(join(folder, 'scenario.yaml'))} --program "COMMAND"`,
        ),
      ]),
    ),
    history: write('history.jsonl', writeHistory({ version: 3, run: record }, run.history)),
    diagram: write('diagram.svg', failureDiagramSvg(failure)),
    inputs: inputs.map((input) => write(inputFileName(input), input.lines.join('\n'))),
    suspectInput: suspect && join(folder, inputFileName(suspect)),
  };
}
