/** Checks the copy of a submission in this process, which is that of a container unless the lecturer trusts it. */
import { lchownSync } from 'node:fs';
import { StartFailure } from '../../common/cli/failure.ts';
import type { BuildResult } from '../check/build.ts';
import type { Program } from '../check/options.ts';
import { runCheck } from '../check/run-check.ts';
import type { CheckPlan } from '../check/stages.ts';
import { walk } from '../submissions/walk.ts';
import type { Grade } from './scores.ts';

export interface Job {
  readonly plan: CheckPlan;
  readonly program: Program;
  /** A temporary folder with all files that the program may use. `program.cwd` is inside it. */
  readonly folder: string;
}

/** What a check has found so far. It is plain data, so that a container can send it as JSON. */
export type Update = Partial<
  Pick<Grade, 'results' | 'outcome' | 'stopReason' | 'fullStopReason' | 'buildOutput'> & {
    readonly progress: string;
  }
>;

/** A check that `signal` has aborted reports no `outcome`. */
export type Checker = (job: Job, signal: AbortSignal, report: (update: Update) => void) => Promise<void>;

export const failedBuild = 'the build failed';

interface CheckerOptions {
  readonly jobs: number;
  /** The only variables that programs get. */
  readonly env: NodeJS.ProcessEnv;
  readonly uid: number | undefined;
}

export const createChecker =
  ({ jobs, env, uid }: CheckerOptions): Checker =>
  async ({ plan, program: given, folder }, signal, report) => {
    if (uid !== undefined) changeOwner(folder, uid);
    const program = { ...given, uid, env: uid === undefined ? env : { ...env, HOME: folder } };

    function onBuild({ problem, output }: BuildResult): void {
      report({ buildOutput: output });
      if (problem !== undefined) report({ outcome: 'not-started', stopReason: failedBuild, fullStopReason: problem });
    }

    try {
      const hasFinished = await runCheck(plan, program, {
        jobs,
        signal,
        isGraded: true,
        onProgress: (progress) => report({ progress }),
        onBuild,
        onStage: (_, results) => report({ results }),
      });
      if (hasFinished) report({ outcome: 'checked' });
    } catch (error) {
      if (!(error instanceof StartFailure)) throw error;
      report({ outcome: 'not-started', stopReason: error.secretReason, fullStopReason: error.message });
    }
  };

/** The folder itself is the last, because until then the new owner cannot enter it. */
function changeOwner(folder: string, uid: number): void {
  for (const [path] of walk(folder)) lchownSync(path, uid, uid);
  lchownSync(folder, uid, uid);
}

/** What a language or its version manager needs to start. Windows ignores the case of a name. */
const systemVariable =
  /^(?:PATH|PATHEXT|HOME|LANG|LC_ALL|TMPDIR|TEMP|TMP|JAVA_HOME|PYENV_VERSION|COMSPEC|SYSTEMROOT|USERPROFILE|(?:LOCAL)?APPDATA)$/i;

export const selectSystemVariables = (env: NodeJS.ProcessEnv): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(env).filter(([name]) => systemVariable.test(name)));
