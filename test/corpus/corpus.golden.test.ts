/**
 * A fixed set of runs. Each is simulated once, and then gets every oracle. A change of behaviour also appears as a change of
 * its facts in `test/golden/facts/`, or of a built-in scenario's transcript. Review the difference; if it is correct, update the
 * texts with `npx vitest run --project golden --update`.
 *
 * To keep a fault as a test, add its smallest scenario file to `scenarios/`, and a rule to an oracle.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { isFailure } from '../../shared/checkers/verdict.ts';
import { RunJournal } from '../../shared/monitor/journal/run-journal.ts';
import { factKinds } from '../../shared/monitor/sentences/facts.ts';
import { entryExplainer } from '../../shared/monitor/steps/lock/entry.ts';
import { scenarios } from '../../shared/scenarios/catalog/index.ts';
import { checkRun } from '../../shared/scenarios/scenario.ts';
import { digestOf } from '../../shared/simulation/simulator/digest.ts';
import { runScenario } from '../../shared/simulation/simulator/run-scenario.ts';
import {
  kindsOfFactsIn,
  ordinaryCorrectionsOf,
  ordinaryEntriesOf,
  width,
  writeFacts,
} from '../helpers/corpus/facts.ts';
import { expectOneModel } from '../helpers/corpus/models.ts';
import { formatRunReport } from '../helpers/run-report.ts';
import { checkCauses } from '../helpers/swarm/cause-oracle.ts';
import { readScenarioText } from '../helpers/swarm/chapter-scenario.ts';
import { expectTrueCorrection } from '../helpers/swarm/clock-oracle.ts';
import { scenarioRun } from '../helpers/swarm/journal-run.ts';
import { createLockOracle } from '../helpers/swarm/lock-oracle.ts';
import { expectTrueRecord, expectWholeReport, mixedRun } from '../helpers/swarm/record-oracle.ts';

const folder = join(import.meta.dirname, 'scenarios');
const runs = [
  ...scenarios.map((scenario) => ({ name: scenario.name, isBuiltIn: true, simulate: () => scenarioRun(scenario) })),
  ...readdirSync(folder).map((file) => ({
    name: basename(file, '.yaml'),
    simulate: () => scenarioRun(readScenarioText(readFileSync(join(folder, file), 'utf8'))),
  })),
  ...Array.from({ length: 20 }, (_, i) => ({ name: `mixed-${i + 1}`, simulate: () => mixedRun(i + 1) })),
];

/** Nobody can review a longer transcript, so it is stored as its summary and the digest of its history. */
const maxLines = 600;

function writeTranscript(run, result) {
  const whole = formatRunReport(run, result, { withTranscript: true }).join('\n');
  const digest = `${run.history.length} events, digest ${digestOf(run.history)}`;
  const summary = [...formatRunReport(run, result, { withTranscript: false }), '', digest].join('\n');
  return `${whole.split('\n').length > maxLines ? summary : whole}\n`;
}

const kindsByRun = new Map();

describe.each(runs)('$name', ({ name, isBuiltIn, simulate }) => {
  let run;
  let result;
  let ordinary;
  beforeAll(() => {
    run = simulate();
    result = checkRun(run.checked);
    ordinary = { corrections: ordinaryCorrectionsOf(run), entries: ordinaryEntriesOf(run) };
    kindsByRun.set(name, kindsOfFactsIn(run, ordinary));
  });
  afterAll(() => {
    run = undefined;
  });

  it('has no bug, and its violations have true causes', () => {
    expect(result.verdicts.filter(isFailure)).toEqual([]);
    if (isBuiltIn) expect(result.held).toBe(true);
    expect(checkCauses(run.checked, result.verdicts)).toEqual([]);
  });

  it('has true facts in its journal, its steps and its report', () => {
    expectTrueRecord(run);
    for (const correction of ordinary.corrections) expectTrueCorrection(run, correction);
    const expectTrueEntry = createLockOracle(run);
    for (const entry of ordinary.entries) expectTrueEntry(entryExplainer, entry, run.endUs, width);
    expectWholeReport(run);
  });

  it('has one state in the fold, in the bars and on the screen', () => expectOneModel(run));

  // A typed switch is in no timeline, so a history alone does not have that command.
  it.runIf(!name.startsWith('mixed'))('has the same facts when they are read from its history', () => {
    const journal = new RunJournal(run.checked);
    for (const event of run.history) journal.observe(event);
    expect(writeFacts({ ...run, journal: journal.finish(run.endUs) })).toBe(writeFacts(run));
  });

  it('matches its stored texts', async () => {
    await expect(writeFacts(run)).toMatchFileSnapshot(`../golden/facts/${name}.txt`);
    if (isBuiltIn)
      await expect(writeTranscript(run.checked, result)).toMatchFileSnapshot(`../golden/transcripts/${name}.txt`);
  });
});

it.each([
  ['split-classic', false],
  ['slew-forward', true],
])('gives %s the history of `run`, which depends on the seed only if delays are random', (name, isConstant) => {
  const scenario = scenarios.find((one) => one.name === name);
  const digest = digestOf(runScenario(scenario).history);
  expect(digestOf(scenarioRun(scenario).history)).toBe(digest);
  expect(digestOf(runScenario(scenario, scenario.seed + 1).history) === digest).toBe(isConstant);
});

/** No scenario produces these. The first three need a console or a page that has missed events, and the others a user's program. */
const unsimulatedKinds = [
  'messages-unknown',
  'election-partial',
  'all-reported',
  'program-title',
  'program-subject',
  'program-moved',
];

it('produces every kind of fact that a scenario can', ({ skip }) => {
  skip(kindsByRun.size < runs.length, 'only some runs were chosen');
  const produced = new Set([...kindsByRun.values()].flat());
  expect(factKinds.filter((kind) => !produced.has(kind))).toEqual(unsimulatedKinds);
});
