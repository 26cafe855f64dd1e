/**
 * The unit and sim tests that take more than three seconds of CPU time. They form the suite `slow`, so that `npm test`
 * stays quick. `.ci/run` runs them at the lowest priority, so none may depend on real time.
 */
export const slowFiles: readonly string[] = [
  'test/sim/checkers/mutants.test.ts',
  'test/sim/checkers/replay.test.ts',
  'test/sim/clocks/far-off-leader.test.ts',
  'test/sim/clocks/first-round.test.ts',
  'test/sim/clocks/holdover.test.ts',
  'test/sim/locks/membership.test.ts',
  'test/sim/switching/switch.test.ts',
  'test/sim/web/lessons.test.ts',
  'test/sim/web/overview.test.ts',
  'test/sim/web/views.test.ts',
  'test/unit/services/console/monitor/monitor-late-start.test.ts',
  'test/unit/services/console/monitor/monitor-memory.test.ts',
  'test/unit/services/console/monitor/monitor-stall.test.ts',
  'test/unit/services/console/monitor/monitor-switch.test.ts',
  'test/unit/services/lab/commands/experiments/search.test.ts',
  'test/unit/services/lab/runner/streaming.test.ts',
  'test/unit/services/web/data/simulation/experiment/experiment.test.ts',
  'test/unit/shared/teaching/assignments/algorithms.test.ts',
  'test/unit/shared/teaching/assignments/assignments.test.ts',
  'test/unit/shared/teaching/assignments/own-stages.test.ts',
  'test/unit/shared/simulation/exports/escaping.test.ts',
  'test/unit/shared/simulation/formats/limits.test.ts',
  'test/unit/shared/simulation/formats/released-files.test.ts',
];
