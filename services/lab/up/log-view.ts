/** The output of `lockstep up` where lines cannot be redrawn: one line for each change. */
import { formatElapsed } from '../../../shared/core/text/duration.ts';
import { changesOf } from '../terminal/changes.ts';
import { TerminalOutput } from '../terminal/output.ts';
import { describeCluster, formatStartReport } from './start-report.ts';
import type { View } from './view.ts';

/** With `json`, the standard output gets only one object. */
export function createLogView(json: boolean, details: boolean): View {
  const began = performance.now();
  const output = new TerminalOutput(json ? process.stderr : process.stdout);
  const print = (lines: readonly string[]): void => {
    if (lines.length > 0) output.write(`${lines.join('\n')}\n`);
  };
  const log = (line: string): void =>
    print([json ? line : `${formatElapsed(1_000 * (performance.now() - began), 1).padStart(8)}  ${line}`]);
  return {
    async showStart(launcher, totalMs) {
      if (json) console.log(JSON.stringify(describeCluster(launcher, totalMs)));
      else print(await formatStartReport(launcher, totalMs, details));
    },
    bindKeys: () => undefined,
    show(state, before) {
      if (!json) for (const change of changesOf(before, state)) log(change);
    },
    log,
    explain(sentences) {
      if (!json) for (const sentence of sentences) log(sentence);
    },
    print,
    close: () => output.close(),
  };
}
