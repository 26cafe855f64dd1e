/** `lockstep export`: the course of a run for other programs, from a file that `run --history` wrote or from the cluster that runs now. */
import { type Command, Option } from 'commander';
import { headerOf, writeHistorySpan } from '../../../shared/formats/history.ts';
import { type HistoryEvent, isNote } from '../../../shared/history.ts';
import type { NodeId } from '../../../shared/protocol.ts';
import { silentNodes } from '../../../shared/replay/inferred-events.ts';
import { replayOf } from '../../../shared/replay/replay.ts';
import { namesOf } from '../../../shared/scenario.ts';
import { shiviz } from '../../../shared/sim/shiviz.ts';
import type { Names } from '../../../shared/sim/transcript.ts';
import { Failure } from '../failure.ts';
import { openOutput } from '../output.ts';
import { fetchHistory, fetchRunInfo, fetchState } from '../running/console-client.ts';
import { findCluster } from '../running/find.ts';
import { commonSpan, courseOf } from '../stage/course.ts';
import { loadHistory } from '../stage/history-file.ts';

interface Flags {
  readonly shiviz?: boolean;
  readonly jsonl?: boolean;
  readonly to?: string;
  readonly project?: string;
}

interface Course {
  readonly history: readonly HistoryEvent[];
  readonly names: Names;
  readonly jsonl: () => string;
}

const examples = `
Examples:
  npx lockstep export --shiviz > run.log                       the cluster that runs now
  npx lockstep run member-returns --history history.jsonl
  npx lockstep export history.jsonl --shiviz --to run.log         a run that is over
  npx lockstep export --jsonl > history.jsonl

ShiViz draws who could have caused what: open https://bestchai.bitbucket.io/shiviz/ and upload the log.
`;

export function registerExport(program: Command): void {
  program
    .command('export')
    .description('hand the course of a run to another program')
    .addHelpText('before', examples)
    .argument('[history]', 'what `run --history` wrote, - for standard input (default: what the console keeps of the running cluster)')
    .addOption(
      new Option('--shiviz', 'a log for ShiViz: every event but the lines of the clocks, with vectors over what it holds').conflicts('jsonl'),
    )
    .option('--jsonl', 'the events as they are, one JSON object a line, in the order of true time')
    .option('--project <name>', 'the running cluster is this Compose project, whichever folder started it')
    .option('--to <file>', 'write it there (default: standard output)')
    .action(async (path: string | undefined, flags: Flags, command: Command) => {
      if (flags.shiviz !== true && flags.jsonl !== true) command.error('say what to write: --shiviz or --jsonl');
      const output = flags.to === undefined ? undefined : openOutput(flags.to);
      const { history, names, jsonl } = path === undefined ? await fromConsole(flags.project) : fromFile(path);
      const text = flags.shiviz === true ? textOf(shiviz(history, names)) : jsonl();
      if (output === undefined) process.stdout.write(text);
      const unwritten = output?.write(text);
      if (unwritten !== undefined) throw new Failure(unwritten);
    });
}

const textOf = (lines: readonly string[]): string => `${lines.join('\n')}\n`;

async function fromConsole(project: string | undefined): Promise<Course> {
  const { console: place } = findCluster(project);
  const { nodes } = await fetchState(place);
  // A console of release 0.1.0 reports neither of these.
  const { run, completeUntilUs = Number.POSITIVE_INFINITY } = await fetchRunInfo(place);
  // Later events have arrived from some nodes only: an entry without the exit before it would look like an overlap.
  const collected = (await fetchHistory(place)).filter(({ trueUs }) => trueUs <= completeUntilUs).sort((a, b) => a.trueUs - b.trueUs);
  const history = courseOf(collected, silentNodes(collected));
  const jsonl = (): string => {
    const events = commonSpan(history, nodes, run?.switches);
    if (events.length === 0) throw new Failure('the console has not received any event yet. Try again in a moment.');
    return writeHistorySpan({ header: headerOf(run), events, untilUs: completeUntilUs });
  };
  return { history, names: new Map(nodes.map(({ id, name }) => [id as NodeId, name])), jsonl };
}

/** As JSONL a file keeps its version and its lines: an older one lacks facts that a newer version must have. */
function fromFile(path: string): Course {
  const { file, text } = loadHistory(path);
  const jsonl = (): string => textOf(text.split('\n').flatMap((line) => line.trim() || []));
  return { history: file.events.filter(({ kind }) => !isNote(kind)), names: namesOf(replayOf(file).run.scenario), jsonl };
}
