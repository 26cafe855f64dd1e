/** Files that a release wrote open in this build. Never edit a fixture: a failure here means that users' files no longer open. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { prepareExperiment } from '../../../../services/web/simulation/experiment/experiment.ts';
import { compareWithRecorded, decodeSharedRun, readSavedRun } from '../../../../services/web/simulation/experiment/shared-run.ts';
import { parseUrlState } from '../../../../services/web/state/url-state.ts';
import { scenarios } from '../../../../shared/scenario/catalog/index.ts';
import { expectFullyReadable, parseHistory } from '../../../released-history.ts';
import { lockstep } from '../../../run-command.ts';

const folder = join(import.meta.dirname, '../../../fixtures/released');
const textOf = (name) => readFileSync(join(folder, name), 'utf8');
const found = (pattern) => globSync(pattern, { cwd: folder }).sort();

describe('a released history', () => {
  it.each(found('*/history-*.jsonl'))('opens completely: %s', (name) => expectFullyReadable(join(folder, name)));

  it('has the version of its release', () => {
    expect(found('0913cc4/history-*').map((name) => parseHistory(textOf(name)).version)).toEqual([1, 1, 1]);
    expect(found('86be207/history-*').map((name) => parseHistory(textOf(name)).version)).toEqual([2, 2, 2, 2]);
  });

  it('is inconclusive if a verdict depends on the missing configuration, and decided with --of', async () => {
    const path = join(folder, '86be207/history-maekawa-deadlock.jsonl');
    const alone = await lockstep('replay', path);
    expect(alone.out).toMatch(/inconclusive +mutex.votes: .*does not record its configuration \(replay --of/);
    expect(alone.code).toBe(1);
    const given = await lockstep('replay', path, '--of', 'maekawa-deadlock');
    expect([given.code, given.out]).toEqual([0, expect.stringContaining('expected-violation mutex.votes')]);
  });

  it.each(['0913cc4/history-bully-10-crashed.jsonl', '0913cc4/history-mutual-exclusion.jsonl', '86be207/history-saved-by-page.jsonl'])(
    'passes if it has what the checkers need: %s',
    async (name) => expect((await lockstep('replay', join(folder, name))).code).toBe(0),
  );
});

it.each(found('*/scenario-*'))('a released scenario file meets its own expectations: %s', async (name) => {
  const { code, out } = await lockstep('run', join(folder, name), '--json');
  expect([code, JSON.parse(out).held]).toEqual([0, true]);
});

describe('a run shared by 0.1.0', () => {
  it('opens from its URL, and shows which version recorded it', async () => {
    const { shared } = await decodeSharedRun(parseUrlState(textOf('86be207/share-address.txt').trim()).run);
    expect(shared).toEqual({ scenario: { nodes: 3, spanS: 4 }, edits: ['2s kill tapmi'], recorded: { release: '0.1.0' } });
    expect(prepareExperiment(shared, scenarios).ok).toBe(true);
    expect(compareWithRecorded(shared.recorded, '12345678')).toEqual({ text: 'recorded with 0.1.0, run with this version', isWarning: false });
  });

  it('opens from its file', () => {
    const text = textOf('86be207/saved-run.json');
    const { scenario, edits } = JSON.parse(text);
    const { shared } = readSavedRun(text, 'run.json');
    expect(shared).toEqual({ scenario, edits, recorded: { release: '0.1.0' } });
    expect(prepareExperiment(shared, scenarios).edits).toHaveLength(edits.length);
  });

  // A URL omits default values, so the defaults are part of the format. Each line has a URL and the scenario that 0.1.0 derived from it.
  const urls = textOf('86be207/shared-urls.jsonl')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
  it.each(urls)('has the same scenario, seed and edits: $name', async ({ url, ...expected }) => {
    const { shared } = await decodeSharedRun(url);
    const { scenario, errors } = prepareExperiment(shared, scenarios);
    expect(errors).toBeUndefined();
    expect({
      name: scenario.name,
      seed: scenario.seed,
      spanUs: scenario.span,
      nodes: scenario.nodes.map(({ id, name, role, offset, drift }) => [id, name, role, offset, drift].join(' ')),
      clock: scenario.clock,
      election: scenario.election?.algorithm ?? null,
      mutex: scenario.mutex?.algorithm ?? null,
      edits: shared.edits,
    }).toEqual(expected);
  });
});
