/** `lockstep status` of the default cluster, before, in and after faults. */
import { expect, it } from 'vitest';
import { formatPrintedStatus } from '../../../../services/lab/commands/cluster/status.ts';
import { simulateStates } from '../../../helpers/simulated-status.ts';

it('fits in 24 lines of 80 columns, and names every node and every violated invariant', () => {
  const stateAt = simulateStates([
    '6s partition kmc,mit,tapmi/sols,master',
    '14s step kmc 500ms',
    '15s pause mit --for 4s',
    '16s kill sols',
    '22s heal',
    '22s restart sols',
  ]);
  const texts = Array.from({ length: 30 }, (_, i) => {
    const state = stateAt(i + 1);
    const lines = formatPrintedStatus(state, 'processes, lockstep');
    const text = lines.join('\n');
    expect(lines.length, text).toBeLessThanOrEqual(24);
    expect(lines.filter(({ length }) => length > 80)).toEqual([]);
    for (const { name } of state.nodes) expect(text).toMatch(new RegExp(`^[ *] ${name} `, 'm'));
    for (const { rule } of state.verdicts.filter(({ isViolated }) => isViolated)) expect(text).toContain(rule);
    expect(lines.at(-1)).toContain('every verdict.');
    const details = formatPrintedStatus(state, '', true).join('\n');
    for (const { detail } of state.verdicts) expect(details).toContain(detail);
    return text;
  });
  expect(texts[4]).toMatch(/All \d+ invariants hold/);
  expect(texts[11]).toMatch(
    /6 s ago: partition kmc,mit,tapmi\/sols,master\n.*s ago: [^:]* started an election: tapmi\s+won\s.*Does not hold now .*election.one-leader.*\d+ other invariants hold/s,
  );
  expect(texts[17]).toMatch(
    /kmc is still [\d.]+ ms from the\s+clock\s+of\s+tapmi\.\s+The\s+correction\s+will\s+take\s+another\s+[\d.]+\s+s/,
  );
  expect(texts[29]).toMatch(/Violated earlier .*election.one-leader/s);
  expect(texts[29]).not.toMatch(/Does not hold now .*election.one-leader.*Violated earlier/s);
});

it('does not call a blocked lock free, and says who waits for what', () => {
  const stateAt = simulateStates(['2s switch mutex=ricart-agrawala', '4s kill kmc']);
  for (const details of [false, true]) {
    const text = formatPrintedStatus(stateAt(14), '', details).join(' ').replaceAll(/\s+/g, ' ');
    expect(text).toContain('(ricart-agrawala): nobody inside');
    expect(text).toMatch(
      /mit, tapmi, sols and master are waiting for REPLY from kmc, which is down\..* only when kmc restarts/,
    );
  }
});
