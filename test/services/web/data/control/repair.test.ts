import { expect, it } from 'vitest';
import { verdictLineOf } from '../../../../../services/web/data/analysis/summary-lines.ts';
import { findRepair } from '../../../../../services/web/data/control/repair.ts';
import { realLimits } from '../../../../helpers/unit/clock-limits.ts';

const far = { errorUs: 1_500e6, isRefusing: true };
const stateOf = (clocks) => ({
  leader: 'master',
  setup: { clock: 'berkeley' },
  clockLimits: realLimits,
  verdicts: [{ rule: 'clock.bound', verdict: 'holds', finding: '' }],
  nodes: ['kmc', 'mit', 'tapmi', 'sols', 'master'].map((name) => ({
    name,
    role: 'member',
    up: true,
    clock: { errorUs: 0, driftPpm: 0, status: 'synchronized', ...clocks[name] },
  })),
});
const listCommands = (command) => (command ? [`${command.verb} ${command.args}`, ...listCommands(command.next)] : []);

it.each([
  [{}, [], 'good'],
  [{ mit: { driftPpm: -1e6 } }, ['thaw mit'], 'warn'],
  [{ master: far }, ['restart master'], 'warn'],
  [{ sols: far, master: far }, ['kill sols', 'kill master', 'restart sols', 'restart master'], 'warn'],
])('repairs the clocks %j with %j, and the line of the verdicts is %s', (clocks, commands, tone) => {
  expect(listCommands(findRepair(stateOf(clocks), () => false)?.command)).toEqual(commands);
  expect(verdictLineOf(stateOf(clocks)).tone).toBe(tone);
});
