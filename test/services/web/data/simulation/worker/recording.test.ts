/** Tests a history that is opened in the Scenarios view and saved again. */
import { expect, it } from 'vitest';
import { writeHistorySpan } from '../../../../../../shared/histories/file/history.ts';
import { scenarioConfigOf } from '../../../../../../shared/histories/file/run-record.ts';
import { scenarios } from '../../../../../../shared/scenarios/catalog/index.ts';
import { runScenario } from '../../../../../../shared/simulation/simulator/run-scenario.ts';
import { parseHistory, playInWebUi } from '../../../../../helpers/released-history.ts';

it('keeps every switch from before its first event', () => {
  const { scenario, history, from } = runScenario(scenarios.find(({ name }) => name === 'berkeley-four'));
  const setup = { election: 'bully', mode: 'classic', clock: 'berkeley', discipline: 'offset', mutex: null };
  const switches = ['ring', 'chang-roberts', 'bully'].map((election, i) => ({
    ...setup,
    election,
    trueUs: from + i,
    number: i + 1,
    generation: 1,
  }));
  const run = { release: '0.2.0', runtime: 'processes', config: scenarioConfigOf(scenario), switches, caveats: [] };
  const events = history.filter(({ trueUs }) => trueUs > from + 1e6);
  const { recording } = playInWebUi(writeHistorySpan({ header: { run }, events, untilUs: from + scenario.span }));
  const saved = writeHistorySpan({
    header: recording.header,
    events: recording.between(0, recording.uptoUs),
    untilUs: recording.uptoUs,
  });
  expect(parseHistory(saved).run.switches).toEqual(switches.map((one) => ({ ...one, trueUs: 0 })));
});
