/**
 * Files that a release wrote open in this build. Never edit a fixture: a failure here means that users' files no longer
 * open. test/compatibility/released-results.slow.test.ts has their digests and verdicts.
 */

import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { describe, expect, it } from 'vitest';
import { readConfig } from '../../../../services/common/config/node-config.ts';
import { prepareExperiment } from '../../../../services/web/data/simulation/experiment/experiment.ts';
import { homeScenarios } from '../../../../services/web/data/simulation/experiment/home.ts';
import {
  compareWithRecorded,
  decodeSharedRun,
  encodeSharedRun,
  readSavedRun,
  writeSavedRun,
} from '../../../../services/web/data/simulation/experiment/shared-run.ts';
import { withParsedFile } from '../../../../services/web/data/simulation/scenario-file.ts';
import { parseUrlState } from '../../../../services/web/data/state/url-state.ts';
import { scenarios as catalogue } from '../../../../shared/scenarios/catalog/index.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { readReleased, readReleasedLines, releasedFiles, releasedPath } from '../../../helpers/released-files.ts';
import { expectFullyReadable } from '../../../helpers/released-history.ts';
import { commitsSince, releasesSince } from '../../../helpers/releases.ts';
import { lockstep, temporaryFolder } from '../../../helpers/run-command.ts';

const scenarios = [...homeScenarios, ...catalogue];

describe('a released history', () => {
  it.each(releasedFiles('*/history-*.jsonl'))('opens completely: %s', (name) =>
    expectFullyReadable(releasedPath(name)),
  );

  it('is inconclusive if a verdict depends on the missing configuration, and decided with --of', async () => {
    const path = releasedPath('86be207/history-maekawa-deadlock.jsonl');
    const alone = await lockstep('replay', path, '--transcript');
    expect(alone.out).toMatch(/inconclusive +mutex.votes: .*does not record its configuration \(replay --of/);
    expect(alone.code).toBe(1);
    const given = await lockstep('replay', path, '--of', 'maekawa-deadlock', '--transcript');
    expect([given.code, given.out]).toEqual([0, expect.stringContaining('expected-violation mutex.votes')]);
  });

  it.each(commitsSince('0.4.0').flatMap((commit) => releasedFiles(`${commit}/check/failures/*/history.jsonl`)))(
    'of a logical clock opens completely: %s',
    (name) => expectFullyReadable(releasedPath(name)),
  );

  it('is decided by its own run record from version 3 on', async () => {
    const { code, out } = await lockstep(
      'replay',
      releasedPath('6ff4177/history-maekawa-deadlock.jsonl'),
      '--transcript',
    );
    expect([code, out]).toEqual([0, expect.stringContaining('expected-violation mutex.votes')]);
  });
});

describe.each(commitsSince('0.10.0'))('a run of %s with two faults', (commit) => {
  const recorded = JSON.parse(readReleased(`${commit}/run-two-faults.json`));
  /** The wording of the causes may improve. */
  const outcomeOf = ({ rule, verdict, isViolated, atUs, possibleCauses }) => ({
    rule,
    verdict,
    isViolated,
    atUs,
    causes: possibleCauses?.map((cause) => `${cause.assumption} ${cause.nodes} ${cause.atUs}`).toSorted(),
  });

  it.each([
    ['run', 'scenario-version-5-two-faults.yaml'],
    ['replay', 'history-of-scenario-version-5-two-faults.jsonl'],
  ])('has the same verdicts and possible causes in %s', async (command, name) => {
    const result = JSON.parse((await lockstep(command, releasedPath(`${commit}/${name}`), '--json')).out);
    expect(result.verdicts.map(outcomeOf)).toEqual(recorded.verdicts.map(outcomeOf));
  });
});

describe('a run shared by 0.1.0', () => {
  it('opens from its URL, and shows which version recorded it', async () => {
    const { shared } = await decodeSharedRun(parseUrlState(readReleased('86be207/share-address.txt').trim()).run);
    expect(shared).toEqual({
      scenario: { nodes: 3, spanS: 4 },
      edits: ['2s kill tapmi'],
      recorded: { release: '0.1.0' },
    });
    expect(prepareExperiment(shared, scenarios).ok).toBe(true);
    expect(compareWithRecorded(shared.recorded, '12345678')).toEqual({
      text: 'recorded with 0.1.0, run with this version',
      isWarning: false,
    });
  });

  it('opens from its file', () => {
    const text = readReleased('86be207/saved-run.json');
    const { scenario, edits } = JSON.parse(text);
    const { shared } = readSavedRun(text, 'run.json');
    expect(shared).toEqual({ scenario, edits, recorded: { release: '0.1.0' } });
    expect(prepareExperiment(shared, scenarios).edits).toHaveLength(edits.length);
  });

  // A URL omits default values, so the defaults are part of the format. Each line has a URL and the scenario that 0.1.0
  // derived from it.
  const urls = readReleasedLines('86be207/shared-urls.jsonl');
  it.each(urls)('has the same scenario, seed and edits: $name', async ({ url, ...expected }) => {
    const { shared } = await withParsedFile(await decodeSharedRun(url));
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

describe.each(releasesSince('0.2.0'))('a run shared by $version', ({ version, commit }) => {
  const urls = readReleasedLines(`${commit}/shared-urls.jsonl`);

  it.each(urls.filter(({ holds }) => holds?.scenario))(
    'opens from its URL with all its content: $holds.recorded.digest',
    async ({ url, holds }) => {
      const decoded = await decodeSharedRun(parseUrlState(url).run);
      expect(decoded.shared).toEqual(holds);
      const { shared } = await withParsedFile(decoded);
      expect(prepareExperiment(shared, scenarios).edits).toHaveLength(holds.edits.length);
    },
  );

  it('opens at the same view and instant, and gives no warning if this version plays it differently', async () => {
    const state = parseUrlState(readReleased(`${commit}/share-address.txt`).trim());
    expect(state).toMatchObject({ view: 'lab', atUs: 3_900_000 });
    const { shared } = await decodeSharedRun(state.run);
    expect(compareWithRecorded(shared.recorded, '12345678')).toEqual({
      text: `recorded with ${version}, run with this version`,
      isWarning: false,
    });
  });
});

it.each(['6ff4177', ...commitsSince('0.5.0')])('a run that %s saved opens from its file', (commit) => {
  const text = readReleased(`${commit}/saved-run.json`);
  const { scenario, edits, recorded } = JSON.parse(text);
  const { shared } = readSavedRun(text, 'run.json');
  expect(shared).toEqual({ scenario, edits, recorded });
  expect(prepareExperiment(shared, scenarios).edits).toHaveLength(edits.length);
});

it.each(commitsSince('0.7.0'))(
  'a run of version 3 of %s opens from its URL and from its file, with all commands',
  async (commit) => {
    const text = readReleased(`${commit}/saved-run-version-3.json`);
    const { scenario, edits, recorded } = JSON.parse(text);
    const fromUrl = await decodeSharedRun(
      parseUrlState(readReleased(`${commit}/share-address-version-3.txt`).trim()).run,
    );
    for (const { shared } of [fromUrl, readSavedRun(text, 'run.json')]) {
      expect(shared).toEqual({ scenario, edits, recorded });
      expect(prepareExperiment(shared, scenarios).edits).toHaveLength(edits.length);
    }
  },
);

// Every release after 0.13.0 has these files.
it.each(commitsSince('0.13.0').slice(1))(
  'a run of version 4 of %s keeps its length in its URL and in its file',
  async (commit) => {
    const text = readReleased(`${commit}/saved-run-version-4.json`);
    const { scenario, spanS, edits, recorded } = JSON.parse(text);
    const fromUrl = await decodeSharedRun(
      parseUrlState(readReleased(`${commit}/share-address-version-4.txt`).trim()).run,
    );
    expect(spanS).toBeGreaterThan(scenario.spanS);
    for (const { shared } of [fromUrl, readSavedRun(text, 'run.json')])
      expect(shared).toEqual({ scenario, spanS, edits, recorded });
  },
);

async function exportAs(format: string, history = '6ff4177/history-lab-sheet-average.jsonl'): Promise<string> {
  const path = join(temporaryFolder(), 'exported');
  await lockstep('export', releasedPath(history), `--${format}`, '--to', path);
  return readFileSync(path, 'utf8');
}

/** In a log for ShiViz or TSViz, the words after an event's time are for people. */
const withoutWording = (log: string): string => log.replaceAll(/^([\d.]+) .*$/gm, '$1');

it('the exports of 0.1.0 as CSV and for ShiViz are written again from their history', async () => {
  const history = '86be207/history-saved-by-page.jsonl';
  expect(withoutWording(await exportAs('shiviz', history))).toBe(
    withoutWording(readReleased('86be207/export.shiviz.log')),
  );
  // 0.1.0 wrote two quotation marks into an empty cell.
  expect(await exportAs('csv', history)).toBe(readReleased('86be207/export.csv').replace(/,"{6},/, ',,'));
});

describe('an export of 0.2.0', () => {
  it.each([
    ['csv', 'export.csv'],
    ['mermaid', 'export.mmd'],
    ['shiviz', 'export.shiviz.log'],
    ['tsviz', 'export.tsviz.log'],
  ])('as %s, which other programs read, is written again from its history', async (format, name) => {
    expect(withoutWording(await exportAs(format))).toBe(withoutWording(readReleased(`6ff4177/${name}`)));
  });

  it('as SVG, whose look may change, is drawn again with the same messages', async () => {
    const messagesIn = (svg) => svg.match(/(?<=<title>)berkeley\.\w+/g);
    expect(messagesIn(readReleased('6ff4177/export.svg'))).toHaveLength(6);
    expect(messagesIn(await exportAs('svg'))).toEqual(messagesIn(readReleased('6ff4177/export.svg')));
  });
});

it('a node accepts the CLUSTER that 0.2.0 wrote', () => {
  const STATE_DIR = temporaryFolder();
  const KEY_FILE = join(STATE_DIR, 'cluster.key');
  writeFileSync(KEY_FILE, randomBytes(32), { mode: 0o600 });
  const { config } = readConfig({
    NODE_ID: '1',
    KEY_FILE,
    STATE_DIR,
    ...parseEnv(readReleased('6ff4177/cluster.env')),
  });
  expect(config.cluster.map(({ id, name, role }) => `${id} ${name} ${role}`)).toEqual([
    ...['1 kmc member', '2 mit member', '3 tapmi member'],
    ...['101 mobile device', '102 laptop device', '103 ledger ledger'],
  ]);
});

describe('a built-in scenario that has become longer', () => {
  const run = { scenario: 'majority-gate', edits: [] };
  const open = async (read) => prepareExperiment((await withParsedFile(read)).shared, scenarios).scenario;
  const today = scenarios.find(({ name }) => name === run.scenario);

  it('opens from a run of version 2 with its old length and the same events', async () => {
    const scenario = await open(readSavedRun(JSON.stringify({ format: 'lockstep-run', version: 2, ...run }), 'a.json'));
    expect(runScenario(scenario).history).toEqual(runScenario({ ...today, span: 5e6 }).history);
  });

  it('opens whole from a run that is shared or saved today', async () => {
    expect((await open(await decodeSharedRun(await encodeSharedRun(run)))).span).toBe(today.span);
    expect((await open(readSavedRun(writeSavedRun(run), 'a.json'))).span).toBe(today.span);
  });
});

describe('a scenario with duplicated messages', () => {
  const counted = '{ messages: { bully.coordinator: 4 }, verdicts: { election.counts: expected-violation } }';
  const leftOut = '{ messages: { bully.coordinator: 2 } }';
  function run(version, expected, ...options) {
    const path = join(temporaryFolder(), 'copies.yaml');
    writeFileSync(
      path,
      `lockstep: ${version}
name: copies
nodes: 3
election: { algorithm: bully, begins: manual }
delay: 10ms
span: 5s
timeline: [1s duplicate all 1 --message bully.coordinator, 2s elect 3]
expect: ${expected}`,
    );
    return lockstep('run', path, ...options);
  }

  it.each([
    [4, counted, 0],
    [4, leftOut, 0],
    [4, '{ messages: { bully.coordinator: 3 } }', 1],
    [5, counted, 1],
    [5, leftOut, 0],
  ])('of version %i that expects %s exits with %i', async (version, expected, code) =>
    expect((await run(version, expected)).code).toBe(code),
  );

  it.each([
    ['0.6.0', 0],
    ['0.7.0', 1],
  ])('whose history of %s expects a wrong count is replayed with exit code %i', async (release, code) => {
    const path = join(temporaryFolder(), 'copies.jsonl');
    await run(5, '{ verdicts: { election.counts: expected-violation } }', '--history', path);
    writeFileSync(path, readFileSync(path, 'utf8').replace(/"release":"[^"]*"/, `"release":"${release}"`));
    expect((await lockstep('replay', path)).code).toBe(code);
  });
});
