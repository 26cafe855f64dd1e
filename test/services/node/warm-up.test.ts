import { expect, it } from 'vitest';
import { warmUp } from '../../../services/node/warm-up.ts';
import { averages } from '../../../shared/algorithms/clocks/berkeley/averaging-rules.ts';
import { defaults as berkeley } from '../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../../shared/algorithms/clocks/cristian/cristian.ts';
import { disciplineNames } from '../../../shared/algorithms/clocks/disciplines/index.ts';
import { electionDefaults } from '../../../shared/algorithms/elections/config.ts';

const member = { role: 'member', clock: 'berkeley', cristian, berkeley, election: electionDefaults };
const settings = [
  ...disciplineNames.map((discipline) => ({ discipline })),
  ...averages.map((average) => ({ average })),
  { probes: 1, gather: 10e3, period: 100e3 },
  { probes: 50, gather: 60e6, period: 3_600e6, settle: 60e6 },
];

it.each(settings)('corrects every clock in the first round, and ends there, with %j', (changed) => {
  const events = warmUp({ ...member, berkeley: { ...berkeley, ...changed } });
  const corrections = events.filter(({ kind }) => kind === 'berkeley.adjusted');
  expect(new Set(corrections.map(({ node }) => node))).toEqual(new Set([1, 2, 3]));
  expect(new Set(corrections.map(({ round }) => round))).toEqual(new Set([1]));
});

it("leaves out the user's election, whose program belongs to the real node", () => {
  const events = warmUp({ ...member, election: { ...electionDefaults, algorithm: 'program' } });
  expect(events.map(({ kind }) => kind)).toContain('berkeley.adjusted');
});

it.each([{ role: 'device' }, { role: 'ledger' }, { clock: 'cristian' }, { clock: 'program' }])(
  'does nothing for %j',
  (changed) => expect(warmUp({ ...member, ...changed })).toEqual([]),
);
