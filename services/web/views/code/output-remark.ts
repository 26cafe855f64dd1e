/** Looks for a program's old time in the runs that it has passed. */
import { nameOf } from '../../../../shared/teaching/assignments/text.ts';
import { remarkOnOldClock } from '../../../../shared/teaching/exercises/program/old-clock.ts';
import type { OutputRemark } from '../../../../shared/teaching/exercises/record.ts';
import type { Language, PassedRun } from '../../coursework/program-runner/messages.ts';

export function findOutputRemark(runs: readonly PassedRun[], language: Language): OutputRemark | undefined {
  const setting = { language, zoneUs: -new Date(0).getTimezoneOffset() * 60e6 };
  return runs
    .map(({ run, steps }) =>
      remarkOnOldClock(steps, new Map(run.scenario.nodes.map(({ id }) => [id, nameOf(id)])), setting),
    )
    .find((remark) => remark !== undefined);
}
