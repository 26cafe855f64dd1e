/**
 * A job is a computation whose parts are independent. Every thread builds the same job from the same input, and runs
 * the parts that it is given.
 */
import { mapSlices, type Sliced } from '../../../shared/simulation/simulator/slices.ts';
import { EndlessRunError } from '../../../shared/simulation/simulator/work-limit.ts';
import { exitCodeOfEndlessRun, Failure } from '../../common/cli/failure.ts';

export interface Job<Result> {
  readonly parts: number;
  /** The result must survive `structuredClone`. A part that is stopped may return `undefined`. */
  run(part: number): Sliced<Result | undefined>;
}

/** A module exports its definition under the name `job`. The input must survive `structuredClone`. */
export interface JobDefinition<Input, Result> {
  /** The `import.meta.url` of that module. */
  readonly url: string;
  create(input: Input): Job<Result>;
}

/** The threads coordinate through shared memory, because none of them receives messages while it computes. */
export interface SharedState {
  /** Becomes 1 when the running parts should stop. */
  readonly isStopping: Int32Array;
  /** The finished fraction of each part. */
  readonly progress: Float64Array;
}

export const createSharedState = (parts: number): SharedState => ({
  isStopping: new Int32Array(new SharedArrayBuffer(4)),
  progress: new Float64Array(new SharedArrayBuffer(8 * parts)),
});

/** `exitCode` marks a `Failure`, which loses its class on the way to another thread. */
export type Outcome<Result> =
  | 'not-started'
  | { readonly result: Result | undefined }
  | { readonly error: unknown; readonly exitCode?: number | undefined };

function toFailure(error: EndlessRunError): Failure {
  const verdicts = error.verdicts.map(({ verdict, rule, detail }) => `${verdict.padEnd(9)} ${rule}: ${detail}`);
  return new Failure(
    [error.message, ...(verdicts.length === 0 ? [] : ['The verdicts so far:']), ...verdicts].join('\n'),
    exitCodeOfEndlessRun(error),
  );
}

export function* runPart<Result>(job: Job<Result>, part: number, shared: SharedState): Sliced<Outcome<Result>> {
  const isStopping = (): boolean => Atomics.load(shared.isStopping, 0) === 1;
  if (isStopping()) return 'not-started';
  try {
    const result = yield* mapSlices(job.run(part), function* (fraction) {
      shared.progress[part] = fraction;
      yield fraction;
      return isStopping();
    });
    shared.progress[part] = 1;
    yield 1;
    return { result };
  } catch (thrown) {
    const error = thrown instanceof EndlessRunError ? toFailure(thrown) : thrown;
    return { error, exitCode: error instanceof Failure ? error.exitCode : undefined };
  }
}
