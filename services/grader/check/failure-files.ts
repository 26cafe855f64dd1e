/** Writes the files of a failure: its scenario, its history, its diagram, and the input of each process. */
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { writeHistory } from '../../../shared/histories/file/history.ts';
import { scenarioRunRecord } from '../../../shared/histories/file/run-record.ts';
import { writeScenario } from '../../../shared/scenarios/file/writer.ts';
import { failureDiagramSvg } from '../../../shared/teaching/assignments/diagram.ts';
import type { Failure, ProcessInput } from '../../../shared/teaching/assignments/types.ts';
import { adaptCommands } from '../../common/cli/invocation.ts';
import { removeFile } from '../../common/held-files.ts';
import { version } from '../../common/package.ts';
import { quoteArgument } from '../../common/program/command.ts';
import { addChecksum, fileKinds, uneditedFile } from '../../common/user-files/file-kinds.ts';
import {
  type FileKind,
  locateOutputFolder,
  type Output,
  openOutput,
  ProtectedFile,
  printKeptFiles,
} from '../../common/user-files/output.ts';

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

interface FailureOptions {
  /** The real path that the parent folder had before the program ran: no link of the program is followed. */
  readonly realParent?: string;
  /** The files that the check reads. */
  readonly inputs?: readonly string[];
}

const inputFileName = ({ node, start }: ProcessInput): string =>
  `input-n${node}${start === 1 ? '' : `-start${start}`}.jsonl`;
const inputFilePattern = /^input-n\d+(?:-start\d+)?(?:-\d+)?\.jsonl$/;

/**
 * Replaces the files of an earlier failure in the same stage of the assignment. If `openOutput` refuses a file, such
 * as an edited `scenario.yaml`, the new one gets a number: `scenario-2.yaml`.
 */
export function writeFailureFiles(failure: Failure, parent: string, options: FailureOptions = {}): FailureFiles {
  const { realParent = locateOutputFolder(parent, process.cwd()), inputs = [] } = options;
  const { trial, scenario, run, nodes } = failure;
  const stageName = `${trial.assignment}-${trial.stage.replaceAll(/\W+/g, '-')}`;
  const folder = join(parent, stageName);
  const realFolder = join(realParent, stageName);

  function openUnlessProtected(name: string, kind: FileKind): Output | undefined {
    try {
      return openOutput(join(folder, name), kind, { inputs, submitted: realFolder, realPath: join(realFolder, name) });
    } catch (error) {
      if (error instanceof ProtectedFile) return undefined;
      throw error;
    }
  }

  function open(name: string, kind: FileKind, number = 1): Output {
    const numbered = number === 1 ? name : name.replace('.', `-${number}.`);
    return openUnlessProtected(numbered, kind) ?? open(name, kind, number + 1);
  }

  const kept: (string | undefined)[] = [];

  function write(name: string, kind: FileKind, text: string): string {
    const output = open(name, kind);
    kept.push(output.writeQuietly([text.endsWith('\n') ? text : `${text}\n`]));
    return output.path;
  }

  const scenarioFile = open('scenario.yaml', uneditedFile('a scenario', /^lockstep: /m));
  const command = `npx lockstep run ${quoteArgument(scenarioFile.path)} --program "COMMAND"`;
  const note = adaptCommands(`Run this scenario with your program: ${command}`);
  scenarioFile.write([addChecksum(writeScenario(scenario, [note]))]);

  /** An earlier failure may have had more processes. */
  function removeOtherInputs(current: readonly string[]): void {
    for (const name of readdirSync(realFolder)) {
      if (!inputFilePattern.test(name) || current.some((path) => basename(path) === name)) continue;
      const output = openUnlessProtected(name, fileKinds.nodeInput);
      if (output === undefined) continue;
      // This keeps the content if it has been edited.
      kept.push(output.writeQuietly([]));
      removeFile(output.realPath);
    }
  }

  const record = scenarioRunRecord(
    run,
    { expectations: [] },
    { release: version, runtime: 'simulator', seed: scenario.seed },
  );
  try {
    const inputFiles = failure.inputs.map((input) =>
      write(inputFileName(input), fileKinds.nodeInput, input.lines.join('\n')),
    );
    removeOtherInputs(inputFiles);
    return {
      folder,
      scenario: scenarioFile.path,
      history: write('history.jsonl', fileKinds.history, writeHistory({ run: record }, run.history)),
      diagram: write('diagram.svg', fileKinds.svg, failureDiagramSvg(failure)),
      inputs: inputFiles,
      suspectInput: inputFiles[failure.inputs.findLastIndex(({ node }) => node === nodes[0])] ?? inputFiles[0],
    };
  } finally {
    printKeptFiles(kept);
  }
}
