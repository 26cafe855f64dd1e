/**
 * Files that a release wrote open in this build. Never edit a fixture: a failure here means that users' files no longer
 * open.
 */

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
import { scenarios as catalogue } from '../../../../shared/simulation/scenario/catalog/index.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { askedCommands } from '../../../helpers/asked-commands.ts';
import { stableKeyPaths } from '../../../helpers/interface/key-paths.ts';
import { missingFrom } from '../../../helpers/interface/records.ts';
import { baseEnvironments } from '../../../helpers/interface/variables.ts';
import { copyReleasedFolder, readReleased, releasedFiles, releasedPath } from '../../../helpers/released-files.ts';
import { expectFullyReadable, parseHistory } from '../../../helpers/released-history.ts';
import { commitsSince, isSince, releases, releasesSince } from '../../../helpers/releases.ts';
import { lockstep, temporaryFolder } from '../../../helpers/run-command.ts';

const scenarios = [...homeScenarios, ...catalogue];
const jsonLinesOf = (name) =>
  readReleased(name)
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));

describe('a released history', () => {
  it.each(releasedFiles('*/history-*.jsonl'))('opens completely: %s', (name) =>
    expectFullyReadable(releasedPath(name)),
  );

  it.each(releases)('has the version that $commit wrote', ({ commit, historyVersions }) => {
    const versionOf = (name) =>
      (isSince(commit, '0.5.0') ? jsonLinesOf(name)[0] : parseHistory(readReleased(name))).version;
    expect(releasedFiles(`${commit}/history-*`).map(versionOf)).toEqual(historyVersions);
  });

  it('is inconclusive if a verdict depends on the missing configuration, and decided with --of', async () => {
    const path = releasedPath('86be207/history-maekawa-deadlock.jsonl');
    const alone = await lockstep('replay', path, '--transcript');
    expect(alone.out).toMatch(/inconclusive +mutex.votes: .*does not record its configuration \(replay --of/);
    expect(alone.code).toBe(1);
    const given = await lockstep('replay', path, '--of', 'maekawa-deadlock', '--transcript');
    expect([given.code, given.out]).toEqual([0, expect.stringContaining('expected-violation mutex.votes')]);
  });

  it.each([
    ['6ff4177/check/failures/bully-leader-dies', 1, 20, 'bug'],
    // The checkers of a replay know nothing of an assignment's limits, nor that its program must survive a partition.
    ['9d941c63/check/failures/lowest-few-messages', 0, 70, 'at-risk'],
    ['9d941c63/check/failures/lowest-split', 1, 46, 'expected-violation'],
  ])('of a program that failed its check has the same verdict: %s', async (name, exitCode, events, verdict) => {
    const { code, out } = await lockstep('replay', releasedPath(`${name}/history.jsonl`), '--json');
    const verdicts = expect.arrayContaining([expect.objectContaining({ rule: 'election.agreement', verdict })]);
    expect([code, JSON.parse(out)]).toMatchObject([exitCode, { events, verdicts }]);
  });

  it.each(commitsSince('0.4.0').flatMap((commit) => releasedFiles(`${commit}/check/failures/*/history.jsonl`)))(
    'of a logical clock opens completely: %s',
    (name) => expectFullyReadable(releasedPath(name)),
  );

  it.each(releasedFiles('*/warning/warned.json'))('that %s names ends without agreement', async (report) => {
    const [commit] = report.split('/');
    const [{ failure }] = JSON.parse(readReleased(report)).warnings;
    const name = `${commit}/warning/${failure.files.history}`;
    const { events, verdicts } = JSON.parse((await lockstep('replay', releasedPath(name), '--json')).out);
    expect(events).toBe(jsonLinesOf(name).length);
    expect(verdicts).toContainEqual(expect.objectContaining({ rule: failure.invariant, isViolated: true }));
  });

  it('is decided by its own run record from version 3 on', async () => {
    const { code, out } = await lockstep(
      'replay',
      releasedPath('6ff4177/history-maekawa-deadlock.jsonl'),
      '--transcript',
    );
    expect([code, out]).toEqual([0, expect.stringContaining('expected-violation mutex.votes')]);
  });

  it.each([
    '0913cc4/history-bully-10-crashed.jsonl',
    '0913cc4/history-mutual-exclusion.jsonl',
    '86be207/history-saved-by-page.jsonl',
    '6ff4177/history-saved-by-page.jsonl',
    '6ff4177/history-live-program.jsonl',
  ])('passes if it has what the checkers need: %s', async (name) =>
    expect((await lockstep('replay', releasedPath(name))).code).toBe(0),
  );
});

it.each(releasedFiles('*/scenario-*'))('a released scenario file meets its own expectations: %s', async (name) => {
  const programs = copyReleasedFolder('690dceca/programs/javascript', temporaryFolder());
  const vectorClock = `'${process.execPath}' '${join(programs, 'vector-clock.mjs')}'`;
  const options = readReleased(name).includes('logical: program') ? ['--program', vectorClock] : [];
  const { code, out } = await lockstep('run', releasedPath(name), ...options, '--json');
  expect([code, JSON.parse(out).held]).toEqual([0, true]);
});

describe.each(commitsSince('0.10.0'))('a run of %s with two faults', (commit) => {
  const recorded = JSON.parse(readReleased(`${commit}/run-two-faults.json`));
  /** The wording of the causes may improve, and so may the choice of the probable one. */
  const outcomeOf = ({ rule, verdict, isViolated, atUs, possibleCauses }) => ({
    rule,
    verdict,
    isViolated,
    atUs,
    causes: possibleCauses?.map((cause) => `${cause.assumption} ${cause.nodes} ${cause.atUs}`).toSorted(),
  });

  it.each([
    ['run', 'scenario-version-5-two-faults.yaml', recorded],
    ['replay', 'history-of-scenario-version-5-two-faults.jsonl', { verdicts: recorded.verdicts }],
  ])('has the same keys, verdicts and possible causes in %s', async (command, name, expected) => {
    const result = JSON.parse((await lockstep(command, releasedPath(`${commit}/${name}`), '--json')).out);
    expect(missingFrom(stableKeyPaths(result), stableKeyPaths(expected))).toEqual([]);
    expect(result.verdicts.map(outcomeOf)).toEqual(expected.verdicts.map(outcomeOf));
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
  const urls = jsonLinesOf('86be207/shared-urls.jsonl');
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
  const urls = jsonLinesOf(`${commit}/shared-urls.jsonl`);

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

it('the exports of 0.1.0 as CSV and for ShiViz are written again from their history', async () => {
  const history = '86be207/history-saved-by-page.jsonl';
  expect(await exportAs('shiviz', history)).toBe(readReleased('86be207/export.shiviz.log'));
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
    expect(await exportAs(format)).toBe(readReleased(`6ff4177/${name}`));
  });

  it('as SVG, whose look may change, is drawn again with the same messages', async () => {
    const messagesIn = (svg) => svg.match(/(?<=<title>)berkeley\.\w+/g);
    expect(messagesIn(readReleased('6ff4177/export.svg'))).toHaveLength(6);
    expect(messagesIn(await exportAs('svg'))).toEqual(messagesIn(readReleased('6ff4177/export.svg')));
  });
});

it.each(askedCommands)('says what to write instead of %s', async (line) =>
  expect(await lockstep(...line.split(' '))).toMatchObject({ code: 2, err: expect.stringContaining('write') }),
);

describe.each(commitsSince('0.2.0'))('an exercise of %s', (commit) => {
  const results = jsonLinesOf(`${commit}/exercise/results.jsonl`);
  const commands = readReleased(`${commit}/exercise/commands.txt`).trimEnd().split('\n');

  it.each(commands.map((line, i) => [line, results[i]]).filter(([line]) => !askedCommands.includes(line)))(
    'has the same result and lab sheet lines: %s',
    async (line, recorded) => {
      const { exercise, runtime, input, lines, result } = recorded;
      expect(JSON.parse((await lockstep(...line.split(' '), '--json')).out)).toMatchObject({
        exercise,
        runtime,
        input,
        lines,
        result,
      });
    },
  );

  /** The words of the command in a report, with their quotes. */
  const commandIn = (html: string): readonly string[] =>
    /<code>npx lockstep (.*?)<\/code><\/footer>/
      .exec(html)[1]
      .replace(/&#(\d+);/g, (_, code) => String.fromCodePoint(Number(code)))
      .match(/"[^"]*"|\S+/g);

  it.each(releasedFiles(`${commit}/exercise/*.html`))('can be repeated with the command in %s', async (name) => {
    const words = commandIn(readReleased(name));
    const report = join(temporaryFolder(), 'report.html');
    const { out } = await lockstep(...words.map((word) => word.replaceAll('"', '')), '--report', report);
    // The paragraphs are the lab sheet's lines, the working and the answer. A remark follows them.
    for (const paragraph of readReleased(name.replace('.html', '.txt')).split('\n\n').slice(0, 3))
      expect(out).toContain(paragraph);
    // The new report quotes a list, which PowerShell would split.
    expect(commandIn(readFileSync(report, 'utf8'))).toEqual(words.map((word) => word.replace(/^[^"]+,.+/, '"$&"')));
  });
});

it('a node accepts the CLUSTER that 0.2.0 wrote', () => {
  const [base] = baseEnvironments(temporaryFolder());
  const { config } = readConfig({ ...base, ...parseEnv(readReleased('6ff4177/cluster.env')) });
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

it('a run is shared as version 2 only if 0.6.0 has its scenario', async () => {
  const known = [...JSON.parse(readReleased('d0694a04/surface.json')).scenarios, 'default-cluster'];
  for (const { name } of scenarios.filter((each) => !known.includes(each.name)))
    expect(await encodeSharedRun({ scenario: name, edits: [] }), name).toMatch(/^3\./);
  expect.hasAssertions();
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
